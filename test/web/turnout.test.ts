// Covers: domain/ballot/ features/chair/ pages/facilitator/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { takeStep } from "./chair-page.js";
import { AFRICAN_COUNTRIES, DemoRoundTable } from "./demo-round-table.js";
import { describeInBrowser, eventually, expectCount, openEnvironment, type TestEnvironment } from "./environment.js";
import { expectText, screenText } from "./hall-plenary.js";
import { operationOf } from "./requests.js";

/** With Zambia and Angola, whose credentials are pending, 30 of 49 are present. */
const VOTERS = AFRICAN_COUNTRIES.slice(1, 29);

describeInBrowser("the turnout on the pages of the chair, the hall and a delegate", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let itemId: string;
  let chair: Page;
  let hall: Page;
  let phone: Page;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    ({ itemId } = await roundTable.start(["ao", "zm", ...VOTERS]));
    await environment.server.sql("UPDATE delegation SET credentials = 'PENDING' WHERE country_code = 'AO'");
    const { id } = roundTable;
    const { accessCode } = await roundTable.chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    chair = (await environment.visit("demo-facilitator-africa", `/table/${id}`)).page;
    hall = (await environment.visit(accessCode, `/hall/${id}`)).page;
    phone = (await environment.visit("demo-delegate-zm", `/table/${id}`, { width: 360 })).page;
  });
  afterEach(async () => {
    await roundTable.closeAllBallots();
    expect(environment.errors).toEqual([]);
  });
  afterAll(() => environment?.close());

  const openBallot = async (terms: object): Promise<string> =>
    roundTable.openBallot(await roundTable.propose(itemId, "ke", JSON.stringify(terms)), terms);
  const move = async (country: string, mutation: "checkIn" | "checkOut"): Promise<void> =>
    (await roundTable.delegate(country)).mutate(mutation, { roundTableId: roundTable.id });
  const expectHeading = (text: string): Promise<void> =>
    chair.locator("#delegations-title").filter({ hasText: text }).waitFor();

  it("tells absent delegations and those that may not vote from those that have not voted", async () => {
    const ballotId = await openBallot({ tallyVisibility: "LIVE" });
    await roundTable.castVotes(ballotId, ["zm", "ke"]);
    for (const page of [hall, phone]) await expectText(page, /2 of 29 have voted\s+Absent: 19 · May not vote: 1/);
    await expectText(chair, /Not voted\s+27\s+Absent: 19 · May not vote: 1/);
    await expectHeading("2 of 29 have voted");
    for (const page of [chair, hall]) await expectCount(page.locator("li svg[data-mark=none]"), 27);

    await move("zw", "checkIn");
    for (const page of [hall, phone]) await expectText(page, /2 of 30 have voted\s+Absent: 18/);
    await move("ke", "checkOut");
    await move("zw", "checkOut");
    await expectText(hall, /29 of 49 present[^]*2 of 29 have voted\s+Absent: 19/);
    await expectText(phone, /2 of 29 have voted\s+Absent: 19/);
    await roundTable.closeBallot(ballotId);
    await roundTable.declareDecision(ballotId);
    await expectText(phone, /27 not voting, 19 absent\.[^]*Not voted\s+27/);
    await move("ke", "checkIn");
  });

  it("says that the turnout of a secret ballot rises in steps", async () => {
    const ballotId = await openBallot({ mode: "SECRET" });
    const { FOR } = await optionsOf(await roundTable.delegate("zm"), ballotId);
    await phone.locator(".choice[data-mark=FOR]").click();
    await phone.locator(".slip-send button[type=submit]").click();
    await expectText(phone, /Recorded[^]*29 can vote/);
    await expectHeading("29 can vote");
    for (const page of [chair, hall, phone]) {
      await expectText(page, /the turnout rises in steps of five/);
      expect(await screenText(page)).not.toMatch(/\b0 of 29/);
    }
    for (const country of VOTERS.slice(0, 5)) await castSecretVote(await roundTable.delegate(country), ballotId, FOR);
    for (const page of [hall, phone]) await expectText(page, /At least 5 of 29/);
    await takeStep(chair, "Close the vote");
    const dialog = chair.getByRole("dialog");
    await dialog.getByText(/^24 have not voted\..*Up to four more may have voted\.$/).waitFor();
    await dialog.getByRole("button", { name: "Keep open" }).click();
  });

  it.each([
    ["LIVE", /The room has followed the votes\./],
    ["TURNOUT", /Only you see this result\./],
  ])("tells the chair who knows the result with the visibility %s", async (tallyVisibility, words) => {
    const ballotId = await openBallot({ tallyVisibility, question: "Who knows it?" });
    await roundTable.castVotes(ballotId, ["zm"]);
    await roundTable.closeBallot(ballotId);
    await expectText(chair, words);
  });

  it("shows the chair the result of a ballot that closes while the page loads it and its text", async () => {
    const held: string[] = [];
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await chair.route("**/graphql", async (route) => {
      const name = operationOf(route.request())?.name ?? "";
      if (!/^Facilitator(Ballot|Text)$/.test(name)) return route.continue();
      const response = await route.fetch();
      held.push(name);
      await released;
      await route.fulfill({ response });
    });
    const ballotId = await openBallot({ tallyVisibility: "LIVE", question: "Was it too fast?" });
    await eventually("the query of the ballot", async () => held.includes("FacilitatorBallot"));
    await roundTable.castVotes(ballotId, ["zm"]);
    await roundTable.closeBallot(ballotId);
    await phone.locator(".ballot[data-state=CLOSED]").waitFor();
    release();
    await expectText(chair, /The room has followed the votes\./);
    await chair.unrouteAll({ behavior: "wait" });
  });
});
