// Covers: domain/recommendation/ features/amendments/ features/delegation/place.ts pages/facilitator/amendments/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { paragraphTextsOf, recommendationOf } from "../support/texts.js";
import { showStep, takeStep } from "./chair-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  expectValue,
  openEnvironment,
} from "./environment.js";

const TEXT = [
  "Creates a working group;",
  "Creates a panel; asks it to meet every year;",
  "Funds the panel in paragraph 2 above and the group in paragraph 1.",
  "Names a new group.",
];

describeInBrowser("an amendment with several changes", () => {
  let environment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("is written on a phone, shows the chair its references, and can be annulled", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 3 });
    const roundTable = await openRoundTable(conference);
    const input = { agendaItemId: roundTable.agendaItemId, title: "Two bodies", text: TEXT.join("\n\n") };
    const kenya = roundTable.heads.get("head-ke");
    const { id } = (await kenya.mutate("proposeRecommendation", input, "recommendation { id }")).recommendation;
    const visit = async (ref, width) =>
      (await environment.visit(conference.codes.get(ref), `/table/${roundTable.id}/text/${id}`, { width })).page;
    const [phone, chair] = [await visit("head-zm", 360), await visit("facilitator-africa", 1366)];
    const click = (page, name) => page.getByRole("button", { name, exact: true }).click();
    const dialog = chair.getByRole("dialog");
    const choice = chair.getByLabel("Correction").last();
    const correct = chair.getByRole("button", { name: "Correct the numbers" });
    const acceptChange = async (index, change) => {
      const { currentVersion } = await recommendationOf(
        kenya,
        id,
        "currentVersion { number paragraphs { paragraphId } }",
      );
      const { paragraphId } = currentVersion.paragraphs[index];
      const proposal = { recommendationId: id, expectedVersion: currentVersion.number, paragraphId, ...change };
      const { amendment } = await kenya.mutate("proposeAmendment", proposal, "amendment { id }");
      await expectSuccess(roundTable.chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true }));
      await expectSuccess(kenya.mutateAsRead("acceptAmendment", { amendmentId: amendment.id }));
    };
    let ballotId;

    await step("a delegate deletes one paragraph, splits another and changes the title", async () => {
      await click(phone, "Propose a change");
      await phone.getByRole("button", { name: "Change this paragraph" }).first().click();
      await click(phone, "Delete the paragraph");
      await phone.getByText("Change more in the same vote").click();
      await click(phone, "Include it");
      await phone.getByRole("region", { name: "Change the title" }).getByLabel("Your wording").fill("One body");
      await click(phone, "Include it");
      await phone.getByRole("region", { name: "Change paragraph 2" }).getByLabel("Your wording").fill("A pa-\nnel");
      await phone.getByText("“pa-nel” was joined without its hyphen.").waitFor();
      const split = "Creates a panel;\n\nAsks it to meet every year;";
      await phone.getByRole("region", { name: "Change paragraph 2" }).getByLabel("Your wording").fill(split);
      await expectAccessible(phone);
      await phone.reload();
      await expectCount(phone.locator(".amendment-part"), 3);
      await click(phone, "Propose the change");
      await expectText(phone.locator(".amendment"), "changes the title, deletes paragraph 1");
      await expectText(phone.locator(".amendment"), "splits paragraph 2");
    });

    await step("the chair sees before the vote which references it shifts and breaks", async () => {
      await expectText(chair.locator(".change .references"), "2 should read 1.");
      await expectText(chair.locator(".change .references"), "The part cited as 1 is no longer there.");
      await expectAccessible(chair);
      await showStep(chair, "Vote");
      await takeStep(chair, "Vote on amendment A.1");
      await expectText(dialog, "2 should read 1.");
      await click(dialog, "Open the vote");
      await expectText(chair.locator("body"), "Shall all these changes be made?");
      for (const words of ["deletes paragraph 1", "One body", "Creates a working group;", "Asks"])
        await expectText(phone.locator("body"), words);
      ballotId = (await recommendationOf(kenya, id, "ballots { id }")).ballots[0].id;
      await expectSuccess(kenya.mutate("castVote", { ballotId, choice: "FOR" }));
      await expectSuccess(roundTable.chair.mutate("closeBallot", { ballotId }));
      await click(chair, "Announce the result");
    });

    await step("the annulment brings the text back", async () => {
      await expectText(chair.locator("#text-title"), "One body");
      await expectCount(chair.getByLabel("Correction"), 2);
      const secretariat = await conference.as("secretariat");
      await expectSuccess(roundTable.chair.mutate("proposeAnnulment", { ballotId, reason: "Wrong text." }));
      await expectSuccess(secretariat.mutate("confirmAnnulment", { ballotId }));
      await expectText(chair.locator("#text-title"), "Two bodies");
      await expectText(chair.locator(".change[data-next]"), "splits paragraph 2");
      await expectText(chair.locator(".resolution"), "1. Creates a working group;");
      await expectCount(chair.getByLabel("Correction"), 0);
      expect(await paragraphTextsOf(kenya, id)).toEqual(TEXT);
      const { page: sheet, context } = await environment.visit(conference.codes.get("head-ke")!, `/ballot/${ballotId}`);
      await expectText(sheet.locator(".sheet-verdict"), "Annulled. The result that no longer counts: 1 for");
      await expectText(sheet.locator(".notice"), /Annulled: .?Wrong text/);
      await context.close();
    });

    await step("after another adoption, the chair chooses a paragraph for the broken reference", async () => {
      const [amendment] = (await recommendationOf(kenya, id, "amendments { id }")).amendments;
      await expectSuccess(kenya.mutateAsRead("acceptAmendment", { amendmentId: amendment.id }));
      await expectCount(chair.getByLabel("Correction"), 2);
      await choice.selectOption({ label: "Write 2 · Asks it to meet every year; …" });
      await expectAccessible(chair);
    });

    await step("the choice outlasts a new version, and is dropped when its paragraph is deleted", async () => {
      // While `held` is pending, the page gets the new text but not its references.
      let held = Promise.resolve();
      await chair.route("**/graphql", async (route) => {
        if (!route.request().postData()?.includes("query TextReferences")) return route.continue();
        const response = await route.fetch();
        await held;
        await route.fulfill({ response });
      });
      await acceptChange(1, { kind: "REPLACE", text: "Asks it to meet every month;" });
      await expectText(chair.locator(".resolution"), "every month");
      await expectValue(() => correct.isEnabled(), true);
      await expectText(choice.locator("option:checked"), "Write 2 · Asks it to meet every month;");
      let release;
      held = new Promise((resolve) => (release = resolve));
      await acceptChange(1, { kind: "DELETE" });
      await expectText(choice.locator("option:checked"), "Decide later");
      expect(await correct.isDisabled()).toBe(true); // The references are still those of the earlier version.
      release();
      await chair.getByText(/your choice for “.*paragraph 1.*” no longer applies/).waitFor();
    });

    await step("the chair corrects the numbers", async () => {
      await choice.selectOption({ label: "Write 3 · Names a new group. …" });
      await correct.click();
      await expectText(chair.locator(".resolution"), "the panel in paragraph 1 above and the group in paragraph 3.");
      await expectCount(chair.locator(".references"), 0);
      await chair.unrouteAll({ behavior: "ignoreErrors" });
    });
  });
});
