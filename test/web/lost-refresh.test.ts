// Covers: api/ live/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { BrowserContext, Page } from "playwright-core";
import {
  choose,
  type DelegateRoundTable,
  openDelegateRoundTable,
  send,
  voteOf,
  waitForRecordedVote,
} from "./delegate-round-table.js";
import { describeInBrowser, eventually, openEnvironment, type TestEnvironment } from "./environment.js";

/** How long the network is away, in seconds. */
const AWAY = 33;

describeInBrowser("a delegate whose access token expires during a ballot, while the network fails", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let ballotId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
  });
  afterAll(() => environment?.close());
  afterEach(() => roundTable.cancelBallot(ballotId));

  const visit = async (): Promise<{ page: Page; context: BrowserContext }> => {
    ballotId = await roundTable.openBallot();
    const { page, context } = await environment.visit("demo-delegate-zm", roundTable.path);
    await page.locator(".choice").first().waitFor();
    return { page, context };
  };
  /**
   * From now on, the access token does not work, and the responses to refreshes are lost: the server executes them, but the
   * browser does not receive the new tokens. The network returns after `AWAY` seconds.
   */
  const interrupt = async (context: BrowserContext, cause: () => Promise<unknown>): Promise<void> => {
    let lost = 0;
    await context.route("**/graphql", async (route) => {
      const isRefresh = route.request().postData()?.includes("refreshSession");
      if (!isRefresh)
        return route.continue({ headers: { ...route.request().headers(), authorization: "Bearer expired" } });
      const isReceived = await route.fetch().then(
        () => true,
        () => false,
      );
      if (isReceived) lost += 1;
      // The client may try again while the network disconnects and this handler is removed.
      await route.abort("connectionreset").catch(() => undefined);
    });
    await cause();
    await eventually("a response is lost", async () => lost > 0);
    environment.network.disconnect();
    await context.unroute("**/graphql");
    await environment.server.advanceClock(AWAY);
    environment.network.restore();
  };

  /** Waits for the error, because a page whose scripts are interrupted does not try to renew its tokens. */
  const reload = async (page: Page): Promise<void> => {
    await page.reload();
    await page.getByRole("button", { name: "Try again" }).waitFor();
  };
  const tryAgainIfAsked = async (page: Page): Promise<void> => {
    const tryAgain = page.getByRole("button", { name: "Try again" });
    await tryAgain.or(page.locator(".choice")).first().waitFor();
    if (await tryAgain.isVisible()) await tryAgain.click({ timeout: 3_000 }).catch(() => undefined);
  };

  it("stays signed in and can vote", async () => {
    const { page, context } = await visit();
    await choose(page, "FOR");
    await interrupt(context, () => send(page));
    await page.locator("[data-press=lost]").waitFor({ timeout: 20_000 });
    await send(page);
    await waitForRecordedVote(page, "FOR");
    expect(await voteOf(roundTable, ballotId)).toBe("FOR");
    await context.close();
  });

  it("stays signed in after reloading the page", async () => {
    const { page, context } = await visit();
    await interrupt(context, () => reload(page));
    // The page may try again by itself when the network is back.
    await tryAgainIfAsked(page);
    await choose(page, "ABSTAIN");
    await send(page);
    await waitForRecordedVote(page, "ABSTAIN");
    await context.close();
  });

  it("stays signed in with two tabs that have the same tokens", async () => {
    const { page, context } = await visit();
    const [second] = await Promise.all([context.waitForEvent("page"), page.evaluate("void open(location.href)")]);
    await second.locator(".choice").first().waitFor();
    await interrupt(context, () => Promise.all([page, second].map(reload)));
    // A tab sends its new tokens to the other one, which may continue with them before anybody presses the button.
    for (const tab of [page, second]) await tryAgainIfAsked(tab);
    for (const tab of [page, second]) await tab.locator(".choice").first().waitFor();
    await choose(second, "AGAINST");
    await send(second);
    for (const tab of [page, second]) await waitForRecordedVote(tab, "AGAINST");
    await context.close();
  });
});
