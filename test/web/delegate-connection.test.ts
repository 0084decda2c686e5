// Covers: live/ features/delegation/ pages/delegate/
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
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const PHONE = { width: 360, height: 640 };
const LOCKED = {
  en: /Not recorded\. The vote closed at \d\d:\d\d:\d\d; nothing was recorded after that\./,
  fr: /Non enregistré\. Le vote a été clos à \d\d:\d\d:\d\d\s; rien n’a été enregistré ensuite\./,
  es: /No registrado\. La votación se cerró a las \d\d:\d\d:\d\d; después no se registró nada\./,
  ar: /لم يُسجَّل\. أُقفل التصويت في الساعة .?\d\d:\d\d:\d\d.?، ولم يُسجَّل شيء بعد ذلك\./,
} as const;

describeInBrowser("the delegate page: voting when the connection fails", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let ballotId: string | null = null;
  const screens: BrowserSession[] = [];
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
  });
  afterAll(() => environment?.close());
  afterEach(async () => {
    environment.network.restore();
    for (const { context } of screens.splice(0)) await context.close();
    if (ballotId) await roundTable.cancelBallot(ballotId).catch(() => undefined);
    ballotId = null;
  });
  const openBallot = async (terms: object = {}): Promise<string> => (ballotId = await roundTable.openBallot(terms));
  const visit = async (country: string, language: "en" | "fr" | "es" | "ar" = "en"): Promise<BrowserSession> => {
    const screen = await environment.visit(`demo-delegate-${country}`, roundTable.path, { ...PHONE, language });
    screens.push(screen);
    await screen.page.locator(".choice").first().waitFor();
    return screen;
  };

  it("says that a vote was not sent without a connection, and does not send it later", async () => {
    const id = await openBallot();
    const { page } = await visit("zm");
    await choose(page, "FOR");
    environment.network.disconnect();
    await page.locator(".connection[data-phase=behind]").waitFor({ timeout: 20_000 });
    await send(page);
    await page.locator("[data-press=notSent]").waitFor();
    expect(await page.locator("[data-press=notSent]").innerText()).toMatch(
      /^Not sent: no connection; nothing was counted/,
    );
    await expectValue(() => page.locator("#say-now").textContent(), expect.stringContaining("Not sent"));
    environment.network.restore();
    await page.locator(".connection[data-phase=live]").waitFor({ timeout: 30_000 });
    // Once the page shows this vote, it is up to date. Its own vote would have arrived before.
    await roundTable.castVote("ke", id, "AGAINST");
    await page.waitForTimeout(2_000);
    expect(await voteOf(roundTable, id)).toBeNull();
    await expectCount(page.locator(".recorded"), 0);
    await send(page);
    await waitForRecordedVote(page, "FOR");
    expect(await voteOf(roundTable, id)).toBe("FOR");
  });

  it("checks what the server has recorded when there was no response, before it says that nothing was", async () => {
    const id = await openBallot();
    const { page } = await visit("zm");
    await choose(page, "AGAINST");
    environment.network.disconnect();
    await send(page);
    await page.locator("[data-press=asking]").waitFor();
    environment.network.restore();
    await page.locator("[data-press=lost]").waitFor({ timeout: 20_000 });
    await expectText(page.locator("[data-press=lost]"), /^Not recorded\. At \d\d:\d\d:\d\d the server/);
    expect(await voteOf(roundTable, id)).toBeNull();
    await expectValue(() => page.locator(".choice[data-mark=AGAINST] input").isChecked(), true);
    await roundTable.castVote("zm", id, "AGAINST");
    await waitForRecordedVote(page, "AGAINST");
    await expectCount(page.locator("[data-press]"), 0);
  });

  it("finds a recorded vote when only the response was lost, and counts it once", async () => {
    const id = await openBallot();
    const { page } = await visit("zm");
    // The server executes the mutation, but the response is lost.
    await page.route("**/graphql", async (route) => {
      if (!route.request().postData()?.includes("DelegateCastVote")) return route.continue();
      await route.fetch();
      await route.abort("connectionreset");
    });
    await choose(page, "FOR");
    await send(page);
    await waitForRecordedVote(page, "FOR");
    await expectCount(page.locator(".press"), 0);
    expect((await roundTable.ballot(id)).turnout.voted).toBe(1);
  });

  it("says that a vote was refused although the text of the reason does not arrive", async () => {
    const id = await openBallot();
    const { page } = await visit("zm");
    let isTextMissing = false;
    await page.route("**/*.refusals.en.json", () => {
      isTextMissing = true;
    });
    await choose(page, "FOR");
    environment.network.stall();
    await send(page);
    await roundTable.cancelBallot(id);
    environment.network.restore();
    await page.locator("[data-press=refused]").waitFor({ timeout: 20_000 });
    expect(isTextMissing).toBe(true);
  });

  it("says in four languages that a vote arrived after the ballot was locked", async () => {
    const id = await openBallot();
    const voters = await Promise.all(
      (["en", "fr", "es", "ar"] as const).map(async (language, place) => {
        const { page } = await visit(["zm", "ke", "ng", "gh"][place]!, language);
        return { language, page };
      }),
    );
    for (const { page } of voters) await choose(page, "FOR");
    environment.network.stall();
    for (const { page } of voters) await send(page);
    await roundTable.closeBallot(id);
    environment.network.restore();
    for (const { page, language } of voters) {
      await page.locator("[data-press=refused]").waitFor({ timeout: 20_000 });
      await expectText(page.locator("[data-press=refused]"), LOCKED[language]);
      await expectCount(page.locator(".recorded"), 0);
    }
    expect((await roundTable.ballot(id)).turnout.voted).toBe(0);
    ballotId = null;
  });
});

describeInBrowser("the delegate page: interrupted and stalled connections during a ballot", () => {
  let environment: TestEnvironment;
  beforeAll(async () => {
    environment = await openEnvironment();
  });
  afterAll(() => environment?.close());

  it("shows the correct result on every phone afterwards", async () => {
    const roundTable = await openDelegateRoundTable(environment);
    const id = await roundTable.openBallot();
    const phones = await Promise.all(
      ["zm", "ke", "ng"].map(async (country) => {
        const { page } = await environment.visit(`demo-delegate-${country}`, roundTable.path, PHONE);
        await page.locator(".choice").first().waitFor();
        return page;
      }),
    );
    const others = ["gh", "za", "tz", "et", "sn", "ml", "bf", "ci", "cm", "ug", "rw", "bj"];
    for (let turn = 0; turn < 16; turn += 1) {
      if (turn % 3 === 0) environment.network.cut();
      else if (turn % 3 === 1) environment.network.stall();
      else environment.network.restore();
      const country = others[turn];
      if (country) await roundTable.castVote(country, id, turn % 2 === 0 ? "FOR" : "AGAINST");
      if (turn === 5) for (const page of phones) await choose(page, "FOR").then(() => send(page));
      await new Promise((resolve) => setTimeout(resolve, 1_200));
    }
    environment.network.restore();
    for (const page of phones) {
      // Each phone shows whether its vote was recorded. If it was not, it is sent again.
      await eventually(
        "the submission is finished",
        async () => (await page.locator(".recorded, [data-press=lost], [data-press=notSent]").count()) > 0,
        40_000,
      );
      if ((await page.locator(".recorded").count()) === 0) await send(page);
      await waitForRecordedVote(page, "FOR");
    }
    await roundTable.closeBallot(id);
    await phones[0]!.getByText("Voting is closed. The chair announces the result.").waitFor();
    await expectCount(phones[0]!.locator(".result-sentence"), 0);
    await roundTable.chair.mutate("declareDecision", { ballotId: id });
    const { turnout, tally } = await roundTable.ballot(id);
    expect(turnout.voted).toBe(others.length + phones.length);
    for (const page of phones) {
      await page.locator(".result-sentence").waitFor({ timeout: 20_000 });
      await expectText(page.locator(".result-sentence"), `${tally.for} for, ${tally.against} against`);
      await page.reload();
      await page.locator(".result-sentence").waitFor({ timeout: 20_000 });
      await waitForRecordedVote(page, "FOR");
    }
    expect(environment.errors).toEqual([]);
  });
});
