// Covers: live/ features/hall/ pages/hall/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { type Plenary, openSitting, expectText, loadPlenary, screenText } from "./hall-plenary.js";
import { describeInBrowser, openEnvironment, type BrowserSession, type TestEnvironment } from "./environment.js";

describeInBrowser("the hall screen with a bad connection", () => {
  let environment: TestEnvironment;
  let plenary: Plenary;
  let hall: BrowserSession;
  let ballotId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    plenary = await loadPlenary(environment);
    await openSitting(plenary);
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[1]!.id });
    ballotId = await plenary.openBallot(plenary.items[1]!.texts[0]!, { mode: "RECORDED", tallyVisibility: "TURNOUT" });
    hall = await environment.visit("demo-observer", `/hall/${plenary.id}`, { width: 1920, height: 1080 });
    await expectText(hall.page, /0 of 194 have voted/);
  });
  afterAll(() => environment?.close());

  it("is up to date at once after a short interruption, without a message", async () => {
    environment.network.cut();
    await plenary.castVotes(ballotId, { AD: "FOR" });
    await expectText(hall.page, /1 of 194 have voted/);
    expect(await screenText(hall.page)).not.toMatch(/Figures/);
  });

  it("shows the time of its figures during an interruption, then that they are paused, and catches up", async () => {
    const { page } = hall;
    environment.network.stall();
    await plenary.castVotes(ballotId, { AE: "FOR", AF: "AGAINST" });
    await expectText(page, /Figures as of \d\d:\d\d:\d\d[^]*1 of 194 have voted/);
    await expect(
      (async () => {
        for (const end = Date.now() + 40_000; Date.now() < end; await new Promise((next) => setTimeout(next, 500)))
          if (/Figures paused/.test(await screenText(page))) return "paused";
        return "not paused";
      })(),
    ).resolves.toBe("paused");
    environment.network.restore();
    await expectText(page, /^(?![^]*Figures)[^]*3 of 194 have voted/);
  });

  it("shows the current state after a reload, with everything that happened meanwhile", async () => {
    const { page } = hall;
    environment.network.disconnect();
    await plenary.castVotes(ballotId, { AG: "ABSTAIN" });
    await plenary.mutateAsChair("closeBallot", { ballotId });
    await plenary.mutateAsChair("declareDecision", { ballotId });
    environment.network.restore();
    await expectText(page, /Adopted/);
    await page.reload();
    await expectText(page, /Adopted[^]*Yes/);
    expect(environment.errors).toEqual([]);
  });

  it("downloads its languages again by itself after a failure", async () => {
    const { page } = hall;
    await page.route("**/assets/hall-*.fr.json", (route) => route.abort(), { times: 1 });
    await Promise.all([
      page.waitForEvent("requestfailed", (request) => request.url().includes(".fr.json")),
      page.reload(),
    ]);
    await expectText(page, /Adopted[^]*Yes/);
    expect(environment.errors).toEqual([]);
  });
});
