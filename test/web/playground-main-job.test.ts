// Covers: clients/playground/ schema/operations/ data/demo/rehearsal-1.json
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import type { Browser, Locator, Page } from "playwright-core";
import { useServer } from "../support/server.js";
import { describeInBrowser, launchBrowser } from "./environment.js";
import { PlaygroundPage } from "./playground-page.js";

const PATIENCE = 300_000;
const COMMENT = "comments: Could the text name who keeps the data?";

/** Nobody acts through the API in these tests: all that happens comes from the tabs. */
describeInBrowser("the roles Facilitator and Delegate on a fresh demo", () => {
  let browser: Browser;
  const errors: string[] = [];
  beforeAll(async () => void (browser = await launchBrowser()));
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(() => browser?.close());

  async function takeRole(url: string, role: string, viewport = { width: 1440, height: 900 }) {
    const page = await browser.newPage({ viewport });
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
    await page.goto(`${url}#role=${role}`);
    await page.getByText("tabs are ready").waitFor();
    return { page, ide: new PlaygroundPage(page, new URL(url).origin) };
  }

  /** Runs the tabs from `first` to `last`, by default all. Returns the last response. */
  async function runTabs(ide: PlaygroundPage, first?: string, last?: string): Promise<string> {
    const tabs = await ide.tabs();
    let response = "";
    for (const tab of tabs.slice(first ? tabs.indexOf(first) : 0, last ? tabs.indexOf(last) + 1 : undefined))
      response = await ide.succeed(tab);
    expect(await ide.change("That failed").count()).toBe(0);
    return response;
  }

  async function expectInSight(page: Page, lines: Locator): Promise<void> {
    const { x, y, width, height } = (await lines.first().boundingBox())!;
    const viewport = page.viewportSize()!;
    expect(Math.min(x, y, viewport.width - x - width, viewport.height - y - height)).toBeGreaterThanOrEqual(0);
    // Nothing lies over the line.
    const onTop = `document.elementFromPoint(${x + width / 2}, ${y + height / 2}).closest("#changes") !== null`;
    expect(await page.evaluate(onTop)).toBe(true);
  }

  async function playDelegate({ page, ide }: { page: Page; ide: PlaygroundPage }): Promise<string> {
    const before = await ide.change("+ myVotes: FOR").count();
    await runTabs(ide, "RoundTables", "ProposeRecommendation");
    // Changes that come close together would arrive as one line.
    await ide.change("recommendations: Early warning").nth(before).waitFor();
    await runTabs(ide, "PostComment", "PostComment");
    await ide.change(COMMENT).nth(before).waitFor();
    await runTabs(ide, "CastVote", "CastVote");
    await ide.change("+ myVotes: FOR").nth(before).waitFor();
    const result = await runTabs(ide, "BallotResult");
    expect(result).toMatch(/"DECLARED".*"FOR".*"ADOPTED"/s);
    await ide
      .change(/→ ADOPTED/)
      .nth(before)
      .waitFor();
    for (const text of [COMMENT, "+ myVotes: FOR"]) await expectInSight(page, ide.change(text));
    expect(await ide.running()).toEqual(["LiveMyRoundTable"]);
    return result;
  }

  async function playFacilitator({ ide }: { ide: PlaygroundPage }): Promise<string> {
    const result = await runTabs(ide);
    expect(result).toMatch(/"DECLARED".*"ADOPTED".*"for": 2/s);
    await ide.change("Mexico can connect two posts").first().waitFor();
    await ide.change("tally: for 2, against 0, abstain 0").first().waitFor();
    expect(await ide.running()).toEqual(["LiveRoundTable", "LiveVotes"]);
    return result;
  }

  describe("with the delegate first", () => {
    const server = useServer({ DEMO: "on" });

    it(
      "each leads alone to a decision, and to another one at the second run",
      async () => {
        const delegate = await takeRole(server.url, "delegate");
        expect(await playDelegate(delegate)).not.toBe(await playDelegate(delegate));
        await delegate.page.close();
        const facilitator = await takeRole(server.url, "facilitator");
        expect(await playFacilitator(facilitator)).not.toBe(await playFacilitator(facilitator));
      },
      PATIENCE,
    );

    it(
      "fit a phone, and begin again after a reload that leaves a ballot open",
      async () => {
        const { page, ide } = await takeRole(server.url, "delegate", { width: 390, height: 800 });
        await runTabs(ide, "RoundTables", "CastVote");
        await page.reload();
        await page.locator(".graphiql-query-editor .view-line").first().waitFor();
        await runTabs(ide, "RoundTables", "CastVote");
        await expectInSight(page, ide.change("+ myVotes: FOR"));
        expect(await runTabs(ide, "BallotResult")).toContain('"ADOPTED"');
        expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
      },
      PATIENCE,
    );
  });

  describe("with the facilitator first", () => {
    const server = useServer({ DEMO: "on" });

    it(
      "each leads alone to a decision",
      async () => {
        const facilitator = await takeRole(server.url, "facilitator");
        await playFacilitator(facilitator);
        await facilitator.page.close();
        await playDelegate(await takeRole(server.url, "delegate"));
      },
      PATIENCE,
    );
  });

  describe("in two windows", () => {
    const server = useServer({ DEMO: "on" });

    it(
      "the delegate votes in the facilitator's ballot, which only the facilitator closes",
      async () => {
        const [{ ide: chair }, { ide: delegate }] = await Promise.all([
          takeRole(server.url, "facilitator"),
          takeRole(server.url, "delegate"),
        ]);
        await runTabs(chair, "RoundTables", "LiveVotes");
        expect(await runTabs(delegate)).toMatch(/Connecting the border posts.*"OPEN".*"FOR".*"decision": null/s);
        await chair.change("Could the text name who keeps the data?").waitFor();
        await chair.change("eligibleDelegation: Canada").waitFor();
        expect(await runTabs(chair, "CloseBallot")).toMatch(/"ADOPTED".*"for": 3/s);
        await delegate.change(/→ ADOPTED/).waitFor();
        expect(await runTabs(delegate, "BallotResult")).toContain('"ADOPTED"');
      },
      PATIENCE,
    );

    it(
      "both succeed if the delegate is quicker",
      async () => {
        const { ide: chair } = await takeRole(server.url, "facilitator");
        const { ide: delegate } = await takeRole(server.url, "delegate");
        await runTabs(delegate, "RoundTables", "CastVote");
        await runTabs(chair, "RoundTables", "OpenBallot");
        await delegate.change(/^\+ roundTable.openBallots: .*Connecting the border posts/).waitFor();
        expect(await runTabs(delegate, "BallotResult")).toMatch(/Early warning.*"DECLARED".*"FOR"/s);
        expect(await runTabs(chair, "LiveVotes")).toMatch(/"ADOPTED".*"for": 2/s);
      },
      PATIENCE,
    );
  });
});
