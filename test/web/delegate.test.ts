// Covers: features/delegation/ pages/delegate/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import {
  choose,
  openDelegateRoundTable,
  waitForRecordedVote,
  type DelegateRoundTable,
  send,
  voteOf,
} from "./delegate-round-table.js";
import {
  type BrowserSession,
  describeInBrowser,
  eventually,
  expectCount,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const PHONE = { width: 360, height: 640 };

describeInBrowser("the delegate page: voting", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let zambia: BrowserSession;
  let ballotId: string | null = null;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    zambia = await environment.visit("demo-delegate-zm", roundTable.path, PHONE);
    await zambia.page.getByText("As soon as a vote opens, it appears here.").waitFor();
  });
  afterAll(() => environment?.close());
  afterEach(async () => {
    environment.network.restore();
    if (ballotId) await roundTable.cancelBallot(ballotId);
    ballotId = null;
  });
  const openBallot = async (terms: object = {}): Promise<string> => (ballotId = await roundTable.openBallot(terms));

  it("votes in two steps, shows the recorded vote with its time and keeps the focus", async () => {
    const { page } = zambia;
    const id = await openBallot();
    await page.getByRole("heading", { name: "Adopt this text?" }).waitFor();
    await expectValue(() => page.evaluate("document.activeElement.tagName"), "H2");
    await choose(page, "AGAINST");
    await expectValue(() => page.getByText("Not sent yet").isVisible(), true);
    await page.getByRole("button", { name: "Send vote: NO" }).click();
    await waitForRecordedVote(page, "AGAINST");
    await expectValue(() => page.getByText(/By the server at \d\d:\d\d:\d\d/).isVisible(), true);
    await expectValue(() => page.evaluate("document.activeElement.className"), "recorded-word");
    await expectValue(() => page.locator("#say-now").textContent(), expect.stringContaining("Recorded: NO"));
    expect(await voteOf(roundTable, id)).toBe("AGAINST");
  });

  it.each([
    ["at 200 % zoom", { width: 683, height: 384 }],
    ["on a turned phone", { width: 780, height: 340 }],
  ])("covers neither the question nor the text %s", async (_where, size) => {
    const { page, context } = await environment.visit("demo-delegate-zm", roundTable.path, size);
    await openBallot();
    await page.locator(".slip").waitFor();
    const bottomOf = (selector: string) =>
      page
        .locator(selector)
        .boundingBox()
        .then((box) => box!.y + box!.height);
    expect(await bottomOf(".ballot h2")).toBeLessThan(size.height);
    expect(await bottomOf(".ballot > :has(+ .slip)")).toBeLessThanOrEqual(
      (await page.locator(".slip").boundingBox())!.y,
    );
    await choose(page, "FOR");
    await send(page);
    await waitForRecordedVote(page, "FOR");

    await roundTable.cancelBallot(ballotId!);
    await openBallot({ mode: "CONSENSUS" });
    await page.locator(".consensus-answer > .button").waitFor();
    await page.evaluate("scrollTo(0, 0)");
    expect(await bottomOf(".consensus-answer > .button")).toBeLessThan(
      (await page.locator(".seat-tabs").boundingBox())!.y,
    );
    await context.close();
  });

  it("says that a vote is recorded only after the server has confirmed it", async () => {
    const { page } = zambia;
    const id = await openBallot();
    await choose(page, "FOR");
    environment.network.stall();
    await send(page);
    await page.locator("[data-press=sending]").waitFor();
    await page.getByText("Still trying", { exact: false }).waitFor();
    await expectCount(page.locator(".recorded"), 0);
    expect(await page.locator("#say-now").textContent()).not.toContain("Recorded: YES");
    expect(await voteOf(roundTable, id)).toBeNull();
    environment.network.restore();
    await waitForRecordedVote(page, "FOR");
    expect(await voteOf(roundTable, id)).toBe("FOR");
  });

  it("sends one vote for a double click, and shows it again after a reload", async () => {
    const { page } = zambia;
    const id = await openBallot();
    const sent: string[] = [];
    page.on("request", (request) => {
      if (request.postData()?.includes("DelegateCastVote")) sent.push(request.postData()!);
    });
    await choose(page, "ABSTAIN");
    await page.locator(".slip-send button[type=submit]").dblclick();
    await waitForRecordedVote(page, "ABSTAIN");
    expect(sent.length).toBe(1);
    expect((JSON.parse(sent[0]!) as any).variables.input.expectedMode).toBe("RECORDED");
    await page.reload();
    await waitForRecordedVote(page, "ABSTAIN");
    expect((await roundTable.ballot(id)).turnout.voted).toBe(1);
  });

  it("keeps an unsent choice during other votes, after reading the text and in another language", async () => {
    const { page } = zambia;
    const id = await openBallot();
    await choose(page, "ABSTAIN");
    for (const country of ["ke", "ng", "gh"]) await roundTable.castVote(country, id, "FOR");
    const isKept = async (): Promise<boolean> => page.locator(".choice[data-mark=ABSTAIN] input").isChecked();
    await page.waitForTimeout(600);
    expect(await isKept()).toBe(true);
    await page.getByRole("button", { name: "Read the text" }).click();
    await page.locator(".paragraphs p").first().waitFor();
    await page.locator(".open-bar").click();
    expect(await isKept()).toBe(true);
    await page.locator(".strip .menu summary").click();
    await page.getByRole("link", { name: "Français" }).click();
    await eventually("the page is French", async () => (await page.locator("html").getAttribute("lang")) === "fr");
    await page.locator(".choice").first().waitFor();
    expect(await isKept()).toBe(true);
    await expectCount(page.locator(".recorded"), 0);
    expect(await voteOf(roundTable, id)).toBeNull();
    await page.goBack();
    await eventually("the page is English", async () => (await page.locator("html").getAttribute("lang")) === "en");
  });

  it("changes a vote if the rules allow it, and shows a change by a colleague", async () => {
    const { page } = zambia;
    const id = await openBallot();
    await choose(page, "FOR");
    await send(page);
    await waitForRecordedVote(page, "FOR");
    await page.getByRole("button", { name: "Change my vote" }).click();
    await choose(page, "AGAINST");
    await page.getByRole("button", { name: "Change vote to: NO" }).click();
    await waitForRecordedVote(page, "AGAINST");
    expect(await voteOf(roundTable, id)).toBe("AGAINST");
    const again = await (
      await environment.client("demo-delegate-zm")
    ).mutate("changeVote", { ballotId: id, choice: "ABSTAIN" });
    expect(again.__typename).toBe("ChangeVoteSuccess");
    await waitForRecordedVote(page, "ABSTAIN");
  });

  it("shows the vote of a colleague, and offers an alternate no change of the head's vote", async () => {
    const id = await openBallot();
    const alternate = await environment.visit("demo-alternate-zm", roundTable.path, PHONE);
    await alternate.page.locator(".choice").first().waitFor();
    const client = await environment.client("demo-alternate-zm");
    await client.mutate("checkIn", { roundTableId: roundTable.id });
    await client.mutate("castVote", { ballotId: id, choice: "AGAINST" });
    const change = alternate.page.getByRole("button", { name: "Change my vote" });
    await change.waitFor();
    await (await environment.client("demo-delegate-zm")).mutate("changeVote", { ballotId: id, choice: "FOR" });
    await waitForRecordedVote(alternate.page, "FOR");
    await expectCount(change, 0);
    await client.mutate("checkOut", { roundTableId: roundTable.id });
    await alternate.context.close();
  });

  it("announces a new ballot to a user who is writing, without changing the tab or the focus", async () => {
    const { page } = zambia;
    await page.getByRole("button", { name: "Read the text" }).click();
    await page.locator(".paragraphs p").first().waitFor();
    await page.locator("textarea").fill("A remark that is being written");
    await openBallot();
    await page.locator(".open-bar").waitFor();
    await expectValue(() => page.title(), expect.stringMatching(/^\(1\) /));
    await expectValue(() => page.evaluate("document.activeElement.tagName"), "TEXTAREA");
    await expectValue(() => page.locator("#say-now").textContent(), expect.stringContaining("A vote is open"));
    await page.locator(".open-bar").click();
    await eventually(
      "the heading of the ballot has the focus",
      async () => (await page.evaluate("document.activeElement.tagName")) === "H2",
    );
  });

  it("explains why the user cannot vote, and checks in", async () => {
    const { page } = zambia;
    await roundTable.recordPresence("ZM", false);
    await openBallot();
    await page.getByText("Your delegation is not checked in.", { exact: false }).waitFor();
    await expectCount(page.locator(".choice"), 0);
    await page.getByRole("button", { name: "Check in" }).click();
    await page.locator(".choice").first().waitFor();
    const adviser = await environment.visit("demo-adviser-zm", roundTable.path, PHONE);
    await adviser.page.getByText("Advisers do not vote.", { exact: false }).first().waitFor();
    await expectCount(adviser.page.locator(".choice"), 0);
    await adviser.context.close();
  });
});
