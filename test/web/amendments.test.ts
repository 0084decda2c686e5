// Covers: domain/recommendation/ features/amendments/ features/delegation/ features/corrections/ pages/delegate/
// Covers: pages/facilitator/amendments/ pages/facilitator/text/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { paragraphTextsOf } from "../support/texts.js";
import { chooseAction, openTexts, takeStep } from "./chair-page.js";
import { AFRICAN_COUNTRIES, DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const REPLY = "Invites National Central Bureaus to reply within six months and to report to the conference every year.";
const PRESENT = AFRICAN_COUNTRIES.slice(0, 30);

describeInBrowser("amendments to one paragraph on the facilitator page", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let itemId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    ({ itemId } = await roundTable.start(PRESENT));
  });
  afterEach(() => roundTable.closeAllBallots());
  afterAll(() => environment?.close());

  /** Kenya proposes a text of one paragraph, Ghana the first amendment and Nigeria the others. The chair rules them in order. */
  const propose = async (title: string, text: string, ...amended: string[]) => {
    const kenya = await roundTable.delegate("ke");
    const input = { agendaItemId: itemId, title, text };
    const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
    const { recommendation } = await kenya.mutate("proposeRecommendation", input, fields);
    const { paragraphId } = recommendation.currentVersion.paragraphs[0];
    const amendmentIds: string[] = [];
    for (const one of amended) {
      const change = { kind: "REPLACE", paragraphId, text: one };
      const proposer = await roundTable.delegate(amendmentIds.length === 0 ? "gh" : "ng");
      const { amendment } = await proposer.mutate(
        "proposeAmendment",
        { recommendationId: recommendation.id, expectedVersion: 1, ...change },
        "amendment { id }",
      );
      await roundTable.chair.mutate("ruleOnAmendment", { amendmentId: amendment.id, isInOrder: true });
      amendmentIds.push(amendment.id);
    }
    return { id: recommendation.id as string, amendmentIds };
  };
  const accept = async (amendmentId: string): Promise<void> => {
    const answer = await (await roundTable.delegate("ke")).mutateAsRead("acceptAmendment", { amendmentId });
    expect(answer.__typename).toBe("AcceptAmendmentSuccess");
  };
  /** Opens the facilitator page with this text. */
  const show = async (title: string): Promise<Page> => {
    const { page } = await environment.visit("demo-facilitator-africa", `/table/${roundTable.id}`);
    await (await openTexts(page)).getByRole("button", { name: new RegExp(title) }).click();
    await page.locator("#text-title").getByText(title).waitFor();
    return page;
  };
  /** Returns an amendment on the page, with its words in view. */
  const unfold = async (page: Page, number: number): Promise<Locator> => {
    const row = page.locator(".change").filter({ has: page.locator(".rank", { hasText: `A.${number}` }) });
    await row.waitFor();
    if ((await row.getAttribute("open")) === null) await row.locator("> summary").click();
    return row;
  };

  it("all apply: the sponsors accept one, and the round table adopts the other", async () => {
    const { id, amendmentIds } = await propose(
      "Replies",
      REPLY,
      REPLY.replace("six months", "three months"),
      REPLY.replace("every year", "every two years"),
    );
    const page = await show("Replies");
    await expectTexts((await unfold(page, 1)).locator("ins"), ["three"]);
    await accept(amendmentIds[0]!);
    const merged = REPLY.replace("six months", "three months").replace("every year", "every two years");
    const second = await unfold(page, 2);
    await second.getByText("within three months").waitFor();
    await expectCount(second.locator(".effects"), 0);
    await chooseAction(page, "A.2 (Nigeria)", "Vote …");
    const dialog = page.getByRole("dialog");
    await expectTexts(dialog.locator("ins"), ["two years"]);
    await dialog.getByRole("button", { name: "Open the vote", exact: true }).click();
    await page.locator("main .countdown").waitFor();
    // The question is in words, although the record names the amendment by its symbol.
    await page.getByRole("heading", { name: "Shall paragraph 1 be changed like this?" }).waitFor();
    const { data } = await roundTable.chair.send(`query($id: ID!) { recommendation(id: $id) { ballots { id } } }`, {
      id,
    });
    await roundTable.castVotes(data.recommendation.ballots[0].id, PRESENT.slice(0, 3));
    await roundTable.closeBallot(data.recommendation.ballots[0].id);
    await page.getByRole("button", { name: "Announce the result" }).click();
    await page.locator(".resolution").getByText(merged).first().waitFor();
    // The sponsors accepted the other amendment without a vote.
    await page.locator(".text-more > details:has(.change) > summary").click();
    await expectText((await unfold(page, 1)).locator(".change-foot"), "accepted by the sponsors");
    await expectText((await unfold(page, 2)).locator(".change-foot"), "adopted");
    expect(await paragraphTextsOf(roundTable.chair, id)).toEqual([merged]);
    const ballotId = await roundTable.openBallot(id);
    await roundTable.castVotes(ballotId, PRESENT.slice(0, 3));
    await roundTable.closeBallot(ballotId);
    await takeStep(page, "Announce the result");
    await expectText((await openTexts(page)).getByRole("button", { name: "Replies" }), "Adopted");
  });

  it("that contradict each other are left to the chair, who can put the rest to the vote", async () => {
    const { id, amendmentIds } = await propose(
      "Deadlines",
      REPLY,
      REPLY.replace("six months", "three months"),
      REPLY.replace("six months", "six weeks").replace("every year", "every two years"),
    );
    const page = await show("Deadlines");
    const second = await unfold(page, 2);
    expect(await second.locator(".effects").innerText()).toBe(
      "A.1 (Ghana) replaces “six months” by “three months”; this one has “six weeks” there.",
    );
    await accept(amendmentIds[0]!);
    await page.locator(".change[data-next] .rank", { hasText: "A.2" }).waitFor();
    await chooseAction(page, "A.2 (Nigeria)", "Decide what happens to it …");
    const dialog = page.getByRole("dialog");
    await expectText(dialog, "The round table has not decided on the other words, so it should vote.");
    await expectValue(
      () => dialog.getByRole("radio", { name: "Put it to the vote with its own words" }).isChecked(),
      true,
    );
    await expectAccessible(page, "the decision on a contradicted amendment");
    await dialog.getByRole("radio", { name: "Put only the rest to the vote" }).check();
    await dialog.getByRole("button", { name: "Put to the vote …" }).click();
    await dialog.getByRole("button", { name: "Open the vote", exact: true }).waitFor();
    await dialog.getByText("within three months").waitFor();
    await expectTexts(dialog.locator("ins"), ["two years"]);
    await dialog.getByRole("button", { name: "Cancel" }).click();
    expect(await paragraphTextsOf(roundTable.chair, id)).toEqual([REPLY.replace("six months", "three months")]);
  });

  it("that insert words at one place both apply, unless the chair rules that only one can", async () => {
    const text = "Invites States to reply in writing.";
    await propose(
      "Limits",
      text,
      text.replace("reply", "reply within a month"),
      text.replace("reply", "reply within a year"),
    );
    const page = await show("Limits");
    const line = (await unfold(page, 1)).locator(".effects");
    await line
      .getByText("Read aloud how it sounds with A.2 (Nigeria): “reply within a month within a year in”")
      .waitFor();
    await line.getByRole("button", { name: "Allow only one of them" }).click();
    await line.getByText("A.2 (Nigeria) inserts “within a year”; this one has “within a month” there.").waitFor();
    await expectText(line, "The chair ruled that only one of them can apply.");
    await expectAccessible(page, "the facilitator page with amendments");
    await line.getByRole("button", { name: "Allow both" }).click();
    await line.getByText("Read aloud").waitFor();
  });

  it("leave an outdated translation, which delegates see with what has changed in the original", async () => {
    const { id, amendmentIds } = await propose("Languages", REPLY, REPLY.replace("six months", "three months"));
    const secretariat = await environment.client("demo-secretariat");
    const { data } = await secretariat.send(
      `query($id: ID!) { recommendation(id: $id) { currentVersion { paragraphs { paragraphId } } } }`,
      { id },
    );
    const { paragraphId } = data.recommendation.currentVersion.paragraphs[0];
    const french = "Invite les Bureaux centraux nationaux à répondre dans un délai de six mois et à faire rapport.";
    const paragraphs = [{ paragraphId, text: french }];
    const input = { recommendationId: id, expectedVersion: 1, locale: "FR", paragraphs, isConformed: true };
    expect((await secretariat.mutateAsRead("fileTranslation", input)).__typename).toBe("FileTranslationSuccess");
    await accept(amendmentIds[0]!);
    const { page } = await environment.visit("demo-delegate-ke", `/table/${roundTable.id}`, { language: "fr" });
    await page.getByRole("button", { name: "Ordre du jour", exact: true }).click();
    await page.getByRole("button", { name: /Languages/ }).click();
    const paragraph = page.locator(".paragraphs > div");
    await paragraph.getByText("traduction non actualisée").waitFor();
    await expectText(paragraph, french);
    await expectTexts(paragraph.locator("del, ins"), ["six", "three"]);
    // The amendment is shown as the words that it changes, not as a new paragraph.
    await expectTexts(page.locator(".amendment ins"), ["three"]);
    await expectAccessible(page, "an outdated translation");
  });
});
