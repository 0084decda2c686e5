// Covers: clients/sdk/ api/ live/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { choose, openDelegateRoundTable, send, voteOf, waitForRecordedVote } from "./delegate-round-table.js";
import { describeInBrowser, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("the delegate page in a network that blocks WebSockets", () => {
  let environment: TestEnvironment;
  beforeAll(async () => {
    environment = await openEnvironment();
  });
  afterAll(() => environment?.close());

  it("shows the ballot, votes, and says when the stream is silent", async () => {
    const { network } = environment;
    const roundTable = await openDelegateRoundTable(environment);
    network.blockWebSockets("hang");
    const { page, frames } = await environment.visit("demo-delegate-zm", roundTable.path, { width: 360, height: 640 });
    await page.locator(".connection[data-phase=live]").waitFor();
    const id = await roundTable.openBallot();
    await choose(page, "FOR");
    await send(page);
    await waitForRecordedVote(page, "FOR");
    expect(await voteOf(roundTable, id)).toBe("FOR");

    network.stall();
    await roundTable.closeBallot(id);
    await page.locator(".connection[data-phase=behind]").waitFor();
    network.restore();
    network.blockWebSockets("strip");
    network.cut();
    await page.getByText("Voting is closed. The chair announces the result.").waitFor();
    await page.locator(".connection[data-phase=live]").waitFor();
    expect([frames, environment.errors]).toEqual([[], []]);
  });

  it("votes beside other visible windows, each of which holds one stream", async () => {
    const roundTable = await openDelegateRoundTable(environment, "PLEN", "demo-facilitator-plenary");
    environment.network.blockWebSockets("strip");
    const { page: first, context } = await environment.visit("demo-delegate-zm", roundTable.path, { width: 360 });
    for (let windows = 1; windows < 4; windows += 1) {
      const page = await context.newPage();
      await page.goto(`${environment.origin}/en${roundTable.path}#code=demo-delegate-zm`);
      await page.locator(".connection[data-phase=live]").waitFor();
    }
    const id = await roundTable.openBallot();
    await choose(first, "AGAINST");
    await send(first);
    for (const page of context.pages()) await waitForRecordedVote(page, "AGAINST");
    expect(await voteOf(roundTable, id)).toBe("AGAINST");
    await context.close();
  });

  it("votes in a sixth tab, and brings a hidden tab up to date when it is shown again", async () => {
    const roundTable = await openDelegateRoundTable(environment, "EUR", "demo-facilitator-europe");
    environment.network.blockWebSockets("strip");
    const { page: first, context } = await environment.visit("demo-delegate-fr", roundTable.path, { width: 360 });
    // A headless browser shows all its pages.
    const setHidden = (page: Page, value: boolean) =>
      page.evaluate((hidden) => {
        Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));
      }, value);
    let page = first;
    for (let tabs = 1; tabs < 6; tabs += 1) {
      await page.locator(".connection[data-phase=live]").waitFor();
      await setHidden(page, true);
      page = await context.newPage();
      await page.goto(`${environment.origin}/en${roundTable.path}#code=demo-delegate-fr`);
    }
    await page.locator(".connection[data-phase=live]").waitFor();
    await roundTable.openBallot();
    await choose(page, "AGAINST");
    await send(page);
    await waitForRecordedVote(page, "AGAINST");
    await setHidden(page, true);
    await setHidden(first, false);
    await waitForRecordedVote(first, "AGAINST");
  });
});
