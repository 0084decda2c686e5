// Covers: domain/ballot/ features/chair/ pages/facilitator/ pages/result-sheet/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { buildConference } from "../support/conference.js";
import { openMotion, proposeStructuredText, voteAndDeclare } from "../support/motions.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { rulesWith } from "../support/rules.js";
import { step } from "../support/step.js";
import { structured } from "../support/structured-text.js";
import { recommendationOf } from "../support/texts.js";
import { chooseAction, showStep, takeStep } from "./chair-page.js";
import { choose, send, waitForRecordedVote } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("motions", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("are put by the chair, voted on by delegates and shown in the hall, never as a decision on the text", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 4 });
    const roundTable = await openRoundTable(conference);
    const { id } = await proposeStructuredText(roundTable);
    const visit = async (ref: string, path: string, width: number): Promise<Page> =>
      (await environment.visit(conference.codes.get(ref)!, path, { width })).page;
    const chair = await visit("facilitator-africa", `/table/${roundTable.id}/text/${id}`, 1024);
    const phone = await visit("head-zm", `/table/${roundTable.id}`, 360);
    const hall = await visit("observer-africa", `/hall/${roundTable.id}`, 1920);
    const home = await visit("head-ke", "/", 360);
    const dialog = chair.getByRole("dialog");
    const lastBallot = async (): Promise<string> =>
      (await recommendationOf(roundTable.chair, id, "motions { ballot { id } }")).motions.at(-1).ballot.id;

    await step("a tie in a separate vote removes a paragraph with its sub-paragraphs", async () => {
      await showStep(chair, "Vote");
      await chooseAction(chair, "Vote", "Vote on a part alone …");
      await dialog.getByRole("checkbox", { name: "Asks members" }).check();
      await expectCount(dialog.locator("input[type=checkbox]:checked"), 3);
      await expectText(dialog, "Yes keeps the chosen paragraphs.");
      await dialog.getByLabel("Moved by").selectOption({ label: "Kenya" });
      await expectAccessible(chair);
      await dialog.getByRole("button", { name: "Open the vote", exact: true }).click();
      for (const page of [chair, phone, hall]) {
        await expectText(page.locator("body"), "Keep this in the text?");
        await expectText(page.locator("body"), "(b) To share their rosters;");
      }
      await expectText(home.locator("main"), "Vote open");
      await choose(phone, "FOR");
      await send(phone);
      await waitForRecordedVote(phone, "FOR");
      const ballotId = await lastBallot();
      await expectSuccess(roundTable.heads.get("head-ke")!.mutate("castVote", { ballotId, choice: "AGAINST" }));
      await expectText(hall.locator(".hall-count"), "2 of 4");
      const last = [...roundTable.heads.values()].at(-1)!;
      await expectSuccess(last.mutate("checkOut", { roundTableId: roundTable.id }));
      await expectSuccess(roundTable.chair.mutate("closeBallot", { ballotId }));
      await expectCount(home.getByText("Vote open"), 0);
      await expectText(chair.locator(".verdict"), "Not retained");
      await chair.getByRole("button", { name: "Announce the result" }).click();
      for (const page of [phone, hall]) await expectText(page.locator("body"), "Not retained");
      await expectText(chair.locator(".resolution"), /^(?![^]*Asks members)[^]*Decides to return/);
      const sheet = await visit("head-ke", `/ballot/${ballotId}`, 1024);
      await expectText(
        sheet.locator("main"),
        /Shall paragraph 1 of \S+ be retained\?[^]*Yes keeps this part[^]*Not retained/,
      );
      await expectText(sheet.locator("main"), /MOTION\.1[^]*Moved by\s+Kenya[^]*Not voted \(1\)[^]*Absent \(1\)/);
    });

    await step("the proposer can still withdraw the text", async () => {
      const own = await visit("head-zm", `/table/${roundTable.id}/text/${id}`, 360);
      await own.getByRole("button", { name: /^Withdraw/ }).waitFor();
    });

    await step("the dialog of the ballot says what Yes does to a question in the chair's own words", async () => {
      await showStep(chair, "Vote");
      await chooseAction(chair, "Vote", "Vote on the text …");
      await dialog.getByRole("button", { name: "Decide in another way …" }).click();
      await dialog.getByRole("textbox", { name: "Question in your own words" }).fill("Shall no action be taken?");
      await expectText(dialog.locator(".notice"), "Yes adopts the whole text.");
      await dialog.getByRole("button", { name: "Cancel" }).click();
    });

    await step("a motion to take no action sets the text aside", async () => {
      await chooseAction(chair, "Vote", "Vote on setting it aside …");
      await expectText(dialog, "Yes sets the text aside without a vote on it.");
      await expectText(dialog, "Yes needs: Simple majority.");
      await dialog.getByRole("button", { name: "Open the vote", exact: true }).click();
      for (const page of [chair, phone, hall]) await expectText(page.locator("body"), "Set this text aside?");
      await voteAndDeclare(roundTable, await lastBallot(), ["FOR", "FOR", "AGAINST"]);
      for (const page of [chair, phone, hall]) {
        await expectText(page.locator("body"), "Set aside");
        expect(await page.locator("body").innerText()).not.toContain("Adopted");
      }
    });
    expect(environment.errors).toEqual([]);
  }, 180_000);

  it("can be long, and can follow each other on one text", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 3 });
    const roundTable = await openRoundTable(conference);
    const measures = [..."123456"].map(
      (one) => `- To act ${"with the competent regional bodies ".repeat(8)}END${one};`,
    );
    const paragraphs = structured("Asks members:", ...measures, "Urges speed;", "Urges care.");
    const { id, paragraphIds } = await proposeStructuredText(roundTable, paragraphs);
    const visit = async (ref: string, path = `/table/${roundTable.id}/text/${id}`, width = 1280): Promise<Page> =>
      (await environment.visit(conference.codes.get(ref)!, path, { width, height: (width * 9) / 16 })).page;
    const NO = ["AGAINST", "AGAINST", "AGAINST"];

    await step("the hall turns the pages of long paragraphs", async () => {
      const { ballotId } = await openMotion(roundTable, id, [paragraphIds[0]!]);
      const hall = await visit("observer-africa", `/hall/${roundTable.id}`, 1920);
      await hall.clock.install();
      await hall.reload();
      await hall.getByText("Page 1 of 3").waitFor();
      for (const page of [2, 3]) {
        await hall.clock.fastForward(15_000);
        await hall.getByText(`Page ${page} of 3`).waitFor();
      }
      await hall.evaluate('document.fonts.dispatchEvent(new Event("loadingdone"))'); // must not turn back
      await hall.clock.runFor(100);
      expect(await hall.locator(".hall-page").innerText()).toBe("Page 3 of 3");
      const hidden = await hall
        .locator(".hall-passage > div")
        .evaluate((box) => box.scrollWidth - box.scrollLeft - box.clientWidth);
      expect(hidden).toBeLessThan(2);
      await voteAndDeclare(roundTable, ballotId, NO);
    });

    let second: string;
    await step("an amendment that is being written says that its paragraph is gone", async () => {
      const page = await visit("head-ke");
      await page.getByRole("button", { name: "Propose a change", exact: true }).click();
      await page.getByRole("button", { name: "Change this paragraph" }).last().click();
      await page.getByText("Change more in the same vote").click();
      await page.locator(".further-part select").selectOption(paragraphIds[7]!);
      await page.getByRole("button", { name: "Include it" }).click();
      const { ballotId } = await openMotion(roundTable, id, [paragraphIds[7]!]);
      await voteAndDeclare(roundTable, ballotId, NO);
      await page.getByText("This paragraph is no longer in the text.").waitFor();
      second = ballotId;
    });

    await step("the chair annuls the earlier vote after the later one", async () => {
      const chair = await visit("facilitator-africa");
      const earlier = chair.locator("details", { has: chair.locator("summary", { hasText: /^Shall paragraph 1 of/ }) });
      await earlier.locator("> summary").click();
      await earlier.getByRole("button", { name: /annul/i }).click();
      const dialog = chair.getByRole("dialog");
      await dialog.getByRole("textbox").fill("A delegation was left out.");
      const send = () => dialog.getByRole("button", { name: "Send the request" }).click();
      await send();
      await expectText(dialog, /Later decisions rest on this vote[^]*Shall paragraph 1 of/);
      await expectSuccess(roundTable.chair.mutate("proposeAnnulment", { ballotId: second, reason: "Likewise" }));
      await expectSuccess((await conference.as("secretariat")).mutate("confirmAnnulment", { ballotId: second }));
      await send();
      await expectText(earlier, "A delegation was left out.");
    });

    await step("no amendment is the current question after a motion to take no action has carried", async () => {
      const { currentVersion } = await recommendationOf(roundTable.chair, id, "currentVersion { number }");
      const change = { recommendationId: id, expectedVersion: currentVersion.number, title: "Ports by day" };
      await expectSuccess(roundTable.heads.get("head-ke")!.mutate("proposeAmendment", change));
      const chair = await visit("facilitator-africa");
      await expectCount(chair.locator(".change[data-next]"), 1);
      await voteAndDeclare(roundTable, (await openMotion(roundTable, id)).ballotId, ["FOR", "FOR", "FOR"]);
      await chair.getByRole("link", { name: "Result sheet" }).waitFor();
      await showStep(chair, "Text");
      await expectText(chair.locator(".text-panel"), "Set aside");
      await expectCount(chair.locator(".change[data-next]"), 0);
    });
    expect(environment.errors).toEqual([]);
  }, 120_000);

  it("and votes are offered only once some credentials are accepted, and name those that are pending", async () => {
    const rules = rulesWith({ code: "ONE", quorum: { number: 1 } });
    const conference = await buildConference(environment.server, { africanDelegations: 2, rules });
    const { id } = await openRoundTable(conference);
    const pending = await environment.server.sql(
      "UPDATE delegation SET credentials = 'PENDING' WHERE conference_id = $1 RETURNING id, country_code",
      [conference.id],
    );
    const code = conference.codes.get("facilitator-africa")!;
    const { page } = await environment.visit(code, `/table/${id}`, { width: 1440 });
    await showStep(page, "Vote");
    const dialog = page.getByRole("dialog", { name: "No delegation may vote" });
    await expectText(page.locator(".steps"), "No delegation may vote.");
    expect(await page.locator(".steps button").allInnerTexts()).toEqual(["What is missing?"]);
    await page.getByRole("button", { name: "What is missing?" }).click();
    await expectText(dialog, "Credentials are pending for Kenya and Zambia.");
    await expectAccessible(page, "no delegation may vote");

    expect(await dialog.getByRole("link").count()).toBe(0);
    const { page: desk } = await environment.visit(conference.codes.get("secretariat")!, `/table/${id}`, {
      width: 1440,
    });
    await showStep(desk, "Vote");
    await desk.getByRole("button", { name: "What is missing?" }).click();
    await desk.getByRole("dialog").getByRole("link", { name: "Delegations" }).click();
    await desk.getByRole("button", { name: "Accept credentials" }).first().waitFor();

    const secretariat = await conference.as("secretariat");
    const kenya = pending.find((one) => one.country_code === "KE");
    await secretariat.mutate("acceptCredentials", { delegationIds: [kenya!.id], reason: "In order." });
    await page.keyboard.press("Escape");
    const warning = /cannot vote until the secretariat accepts their credentials: .?Zambia.?\./;
    await expectText(page.getByRole("tabpanel"), warning);
    await takeStep(page, "Vote on the text");
    await expectText(page.getByRole("dialog"), warning);
    await page.getByRole("button", { name: "Open the vote", exact: true }).click();
    await page.locator(".timing .countdown").waitFor();
  });
});
