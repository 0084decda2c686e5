import { afterAll, beforeAll, expect, it } from "@jest/globals";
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
});
