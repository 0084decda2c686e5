// Covers: features/structure/ pages/secretariat/set-up/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { downloadRows } from "../support/files.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { step } from "../support/step.js";
import { change } from "../support/structure.js";
import {
  type BrowserSession,
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { SetUpPage } from "./set-up-page.js";

describeInBrowser("changing the structure of a conference", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(() => environment?.close());

  const openPhone = ({ codes }: TestConference, ref: string, path: string): Promise<BrowserSession> =>
    environment.visit(codes.get(ref)!, path, { width: 390 });

  it("keeps the first ballot as it was while countries, days, round tables and rules change", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 5 });
    const secretariat = await conference.as("secretariat");
    const africa = await openRoundTable(conference);
    const ballotId = await openBallot(africa);
    const desk = await SetUpPage.open(environment, conference.codes.get("secretariat")!, conference.id);
    const kenya = (await openPhone(conference, "head-ke", `/table/${africa.id}`)).page.locator("main");
    const ghana = (await openPhone(conference, "head-gh", "/")).page.locator("main");
    const nigeria = await openPhone(conference, "head-ng", `/table/${africa.id}`);

    await step("a slip is refused at its field, and a ballot by the name of its round table", async () => {
      await desk.press("Add a delegation");
      await desk.field("Country").selectOption("Rwanda");
      await desk.press("See what changes");
      await desk.expectRefusal("Region", "Choose a region");
      await desk.field("Region").selectOption("Africa");
      await desk.press("See what changes");
      await expectText(desk.dialog, "A vote is open in Africa.");
      expect(await desk.field("Country").inputValue()).toBe("RW");
    });

    for (const [ref, head] of africa.heads)
      await change(head, "castVote", { ballotId, choice: ref === "head-ng" ? "AGAINST" : "FOR" });
    for (const name of ["closeBallot", "declareDecision"]) await change(africa.chair, name, { ballotId });
    const first = await readBallot(secretariat, ballotId);
    expect(first.api.decision).toMatchObject({ memberCount: 5, tally: { for: 4, against: 1 } });
    expect(first.sentences.join(" ")).toContain("4 for, 1 against");
    expect(JSON.stringify(first.file)).toContain("Nigeria");

    await step("a country joins", async () => {
      await desk.press("See what changes");
      const quorum = "The quorum in Africa goes from 3 to 4";
      await desk.confirm("Add the delegation", "Rwanda gets a seat in Plenary", quorum, "1 earlier vote stays");
      await expectText(desk.row("Rwanda"), "Africa · Plenary");
      await expectText(kenya, "Delegations present: 5 of 6");
    });

    await step("another changes its region", async () => {
      await desk.choose("Ghana", "Move to", "Americas");
      await desk.confirm("Move Ghana", "Ghana loses its seat in Africa", "Ghana gets a seat in Americas");
      await expectText(desk.row("Ghana"), "Americas · Plenary");
      await expectText(kenya, "Delegations present: 4 of 5");
      await expectText(ghana, "Americas");
      expect(await ghana.innerText()).not.toContain("Africa");
    });

    await step("a third leaves", async () => {
      await desk.choose("Nigeria", "More for", "Withdraw from the conference");
      await desk.confirm("Withdraw Nigeria", "Nigeria loses its seat in Plenary", "1 person loses access");
      await expectCount(desk.row("Nigeria"), 0);
      await expectText(kenya, "Delegations present: 3 of 4");
      await expectText(nigeria.page.locator("body"), /sign-in has ended|no longer have a seat|Access code/);
    });
    const framesBefore = nigeria.frames.length;
    expect(nigeria.frames.some((frame) => frame.includes('"next"'))).toBe(true);

    await step("the dates move", async () => {
      await desk.press("Edit the details");
      await desk.field("First day").fill("2019-04-16");
      await desk.press("See what changes");
      await desk.expectRefusal("First day", "The last day cannot be before the first.");
      await desk.field("Last day").fill("2019-04-18");
      await desk.press("See what changes");
      await desk.confirm("Save the changes", "4 sittings move", "7 days later");
      await expectText(desk.page.locator("main"), /16\s?–\s?18 April 2019/);
      await expectText(ghana, /16\s?–\s?18 April 2019/);
    });

    await step("a round table is added", async () => {
      await desk.press("Add a round table");
      await desk.field("Title").fill("Cybercrime");
      await desk.dialog.getByText("Delegations with a seat: 7").click();
      await desk.dialog.getByRole("checkbox", { name: "Canada" }).uncheck();
      await desk.confirm("Add the round table", "Delegations with a seat: 6");
      await expectText(desk.page.locator("main"), /Cybercrime\s+6 seats, quorum 4/);
      await expectText(ghana, "Cybercrime");
    });

    await step("the majority changes, but not in the plenary", async () => {
      await desk.press("Change the rules");
      await desk.field("Applies to").selectOption("Regional round table");
      await desk.field("Majority").selectOption("Two-thirds majority");
      await desk.press("See what changes");
      await desk.confirm("Change the rules", "Majority: Two-thirds majority", "1 earlier vote stays");
      await expectText(desk.page.locator(".rules"), /Regional round table: .*Two-thirds majority/);
      await expectText(desk.page.locator(".rules"), /Plenary: .*Simple majority/);
    });

    await step("a closed sitting is reopened", async () => {
      await change(africa.chair, "closeRoundTable", { roundTableId: africa.id });
      await expectCount(kenya.getByText("Your delegation is checked in"), 0);
      await desk.press(/^Africa .*Closed/);
      await desk.press(/^Reopen/);
      await desk.press("Reopen");
      await desk.expectRefusal("Reason", "Please fill this in.");
      await desk.field("Reason").fill("Closed by mistake.");
      await desk.confirm("Reopen");
      await desk.page.getByRole("button", { name: /^Africa .*Paused/ }).click();
      await expectText(desk.dialog, "Reason: Closed by mistake.");
      await desk.page.keyboard.press("Escape");
      await expectText(kenya, "Your delegation is checked in");
    });

    await step("the first ballot is as it was, and the country that left has received nothing more", async () => {
      expect(await readBallot(secretariat, ballotId)).toEqual(first);
      expect(nigeria.frames.slice(framesBefore).filter((frame) => frame.includes('"next"'))).toEqual([]);
      await expectAccessible(desk.page, "the set-up");
    });
  }, 300_000);
});

const BALLOT = `query($id: ID!) { ballot(id: $id) {
  majority
  eligibleDelegations { delegation { country { code } } vote { choice } }
  decision { outcome memberCount eligibleCount quorum quorumBase threshold explanation tally { for against abstain } }
  roundTable { attendanceRecord { memberCount attendedCount } summaryRecord { sections { sentences { text source { id } } } } }
} }`;

/** Returns what the API, the summary record and the file of the result say about a ballot. */
async function readBallot(client: Client, id: string): Promise<{ api: any; sentences: string[]; file: unknown }> {
  const { roundTable, ...api } = (await client.send(BALLOT, { id })).data.ballot;
  const all = roundTable.summaryRecord.sections.flatMap(({ sentences }: any) => sentences);
  const sentences = all.flatMap(({ source, text }: any) => (source.id === id ? text : []));
  return {
    api: { ...api, attendance: roundTable.attendanceRecord },
    sentences,
    file: await downloadRows(client, "ballot-result", id),
  };
}
