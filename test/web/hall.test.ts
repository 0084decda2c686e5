// Covers: features/hall/ pages/hall/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { BrowserContext } from "playwright-core";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { type Plenary, openSitting, expectText, loadPlenary, screenText } from "./hall-plenary.js";
import { qrOn } from "./qr-reader.js";
import {
  type BrowserSession,
  describeInBrowser,
  expectCount,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

/** Collects all GraphQL responses that a browser context receives from now on. */
function answersTo(context: BrowserContext): string[] {
  const answers: string[] = [];
  context.on("response", (response) => {
    if (response.url().endsWith("/graphql"))
      void response.text().then(
        (text) => answers.push(text),
        () => undefined,
      );
  });
  return answers;
}

/** Matches counts and choices in API responses. */
const SPOILER = /"tally":\{|"choice":"|"outcome":"/;

describeInBrowser("the hall screen", () => {
  let environment: TestEnvironment;
  let plenary: Plenary;
  let hall: BrowserSession;
  beforeAll(async () => {
    environment = await openEnvironment();
    plenary = await loadPlenary(environment);
    hall = await environment.visit("demo-observer", `/hall/${plenary.id}`, { width: 1920, height: 1080 });
  });
  afterAll(() => environment?.close());

  it("follows the sitting: welcome, agenda item, text in its language, speaker and suspension", async () => {
    const { page } = hall;
    await expectText(page, /Welcome\s+مرحباً بكم\s+Bienvenue\s+Bienvenidos/);
    await expectText(page, /Please scan and check in[^]*127\.0\.0\.1[^]*No delegation is present yet/);
    expect(await qrOn(page)).toBe(new URL("/", page.url()).href);
    const french = await environment.visit("demo-observer", `/hall/${plenary.id}`, { language: "fr" });
    await expectText(french.page, /^[^]*Bienvenue/);
    await openSitting(plenary);
    // In the demo, this item shows the priorities of the regions.
    await plenary.mutateAsChair("showPriorityTable", { agendaItemId: plenary.items[0]!.id, isShown: false });
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[0]!.id });
    await expectText(page, new RegExp(`Agenda item ${plenary.items[0]!.position}[^]*${plenary.items[0]!.title}`));
    await plenary.mutateAsChair("closeAgendaItem", { agendaItemId: plenary.items[0]!.id });
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[1]!.id });
    await expectText(page, /Recommend that each member country increase the use/);
    await expectText(french.page, /Recommandent à chaque pays membre/);
    await french.context.close();
    await plenary.mutateAsChair("openSpeakersList", { agendaItemId: plenary.items[1]!.id, seconds: 90 });
    const zambia = await plenary.delegate("ZM");
    await zambia.mutate("requestFloor", { agendaItemId: plenary.items[1]!.id, kind: "STATEMENT" });
    await expectText(page, /Recommend that each member country[^]*Next\s+Zambia/);
    const { intervention } = await plenary.mutateAsChair(
      "callSpeaker",
      { agendaItemId: plenary.items[1]!.id },
      "intervention { id }",
    );
    await plenary.mutateAsChair("startSpeaking", { interventionId: intervention.id });
    await expectText(page, /Has the floor[^]*Zambia[^]*01:(2\d|30)/);
    const clock = await page.locator(".hall-clock").boundingBox();
    expect(clock!.x + clock!.width).toBeLessThanOrEqual(1920);
    await plenary.mutateAsChair("endSpeech", { interventionId: intervention.id });
    await plenary.mutateAsChair("suspendRoundTable", { roundTableId: plenary.id });
    await expectText(page, /\d\d:\d\d:\d\d[^]*The meeting is paused[^]*Still to come/);
    await plenary.mutateAsChair("resumeRoundTable", { roundTableId: plenary.id });
    await expectText(page, /Recommend that each member country/);
  });

  it("does not receive or show a hidden tally before the chair declares the result", async () => {
    const { page, context, frames } = hall;
    const answers = answersTo(context);
    frames.length = 0;
    const ballotId = await plenary.openBallot(plenary.items[1]!.texts[0]!, {
      mode: "RECORDED",
      tallyVisibility: "HIDDEN",
    });
    await expectText(page, /Vote on the whole text[^]*0 of 194 have voted\s+Nobody is absent\s+Voting is open/);
    await plenary.castVotes(ballotId, { AD: "FOR", AE: "FOR", AF: "AGAINST", AG: "FOR", AL: "ABSTAIN" });
    await expectText(page, /5 of 194 have voted/);
    await page.reload();
    await expectText(page, /5 of 194 have voted/);
    await plenary.mutateAsChair("closeBallot", { ballotId });
    await expectText(page, /Voting is closed[^]*The chair will announce the result/);
    await page.reload();
    await expectText(page, /Voting is closed/);
    expect(await screenText(page)).not.toMatch(/\bYes\b|Adopted/);
    expect(answers.join("\n")).toMatch(/"turnout":\{"voted":5/);
    expect(frames.join("\n")).toMatch(/"voted":5/);
    expect([...answers, ...frames].filter((one) => SPOILER.test(one))).toEqual([]);
    await plenary.mutateAsChair("declareDecision", { ballotId });
    await expectText(page, /Adopted\s+اعتُمد[^]*Yes\s+3\s+No\s+1\s+Abstain\s+1/);
    await page.reload();
    await expectText(page, /Adopted[^]*Yes/);
    await expectCount(page.locator(".hall-ring > [data-mark=FOR]"), 3);
    await expectCount(page.locator(".hall-ring > i"), 194);
    await plenary.mutateAsChair("closeAgendaItem", { agendaItemId: plenary.items[1]!.id });
  });

  it("shows the tally of a live ballot without moving or empty content", async () => {
    const { page } = hall;
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[2]!.id });
    await expectText(page, new RegExp(plenary.items[2]!.title));
    await page.locator(".hall-text-columns").waitFor();
    const watched = (await page.evaluateHandle(`(() => {
      const seen = { blanks: 0, shifts: 0 };
      new PerformanceObserver((list) => { for (const entry of list.getEntries()) seen.shifts += entry.value; }).observe({ type: "layout-shift" });
      new MutationObserver(() => { if (!document.querySelector(".hall-stage")?.innerText.trim()) seen.blanks += 1; })
        .observe(document.body, { childList: true, subtree: true, characterData: true });
      return seen;
    })()`)) as unknown as { jsonValue(): Promise<{ blanks: number; shifts: number }> };
    const ballotId = await plenary.openBallot(plenary.items[2]!.texts[0]!, {
      mode: "RECORDED",
      tallyVisibility: "LIVE",
    });
    await expectText(page, /0 of 194 have voted[^]*Yes/);
    await plenary.castVotes(ballotId, { AD: "FOR", AE: "AGAINST", AF: "AGAINST" });
    await expectText(page, /3 of 194 have voted\s+Nobody is absent\s+Yes\s+1\s+No\s+2/);
    expect((await watched.jsonValue()).shifts).toBeLessThan(0.01);
    await plenary.mutateAsChair("lockBallot", { ballotId, seconds: 5 });
    await expectText(page, /00:0\d[^]*Voting closes/);
    await expectText(page, /Voting is closed/);
    await plenary.mutateAsChair("declareDecision", { ballotId });
    await expectText(page, /Not adopted/);
    expect((await watched.jsonValue()).blanks).toBe(0);
    await plenary.mutateAsChair("closeAgendaItem", { agendaItemId: plenary.items[2]!.id });
  });

  it("shows the turnout of a secret ballot only in words and in steps", async () => {
    const { page, frames } = hall;
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items[3]!.id });
    frames.length = 0;
    const ballotId = await plenary.openBallot(plenary.items[3]!.texts[0]!, { mode: "SECRET" });
    await expectText(page, /Secret ballot[^]*The ballot box is open/);
    const options = await optionsOf(await plenary.delegate("AD"), ballotId);
    for (const country of ["AD", "AE", "AF", "AG", "AL", "AM"])
      await castSecretVote(await plenary.delegate(country), ballotId, options.FOR);
    await expectText(page, /At least 5 of 194/);
    await expectCount(page.locator(".hall-bar, .hall .mark"), 0);
    expect(frames.filter((one) => SPOILER.test(one))).toEqual([]);
    await plenary.mutateAsChair("cancelBallot", { ballotId, reason: "tried" });
    await expectText(page, /^(?![^]*Secret ballot)/);
  });

  it("names the delegations that have not voted once they fit on the screen, unless an observer sees the tally live", async () => {
    const { page } = hall;
    const voters = ["CA", "FR", "ZM"];
    const record = (isPresent: boolean): Promise<void> => {
      const others = Object.entries(plenary.delegations).filter(([country]) => !voters.includes(country));
      const entries = others.map(([, delegationId]) => ({ delegationId, isPresent }));
      return plenary.mutateAsChair("callAttendance", { roundTableId: plenary.id, entries });
    };
    for (const tallyVisibility of ["TURNOUT", "LIVE"]) {
      const ballotId = await plenary.openBallot(plenary.items[3]!.texts[0]!, { mode: "RECORDED", tallyVisibility });
      await expectText(page, /0 of 194 have voted/);
      await record(false);
      if (tallyVisibility === "TURNOUT") await expectText(page, /Not voted yet\s+Canada\s+France\s+Zambia/);
      await plenary.castVotes(ballotId, { FR: "FOR" });
      await expectText(page, tallyVisibility === "TURNOUT" ? /Not voted yet\s+Canada\s+Zambia/ : /1 of 3 [^]*Yes\s+1/);
      if (tallyVisibility === "LIVE") expect(await screenText(page)).not.toContain("Canada");
      await plenary.mutateAsChair("cancelBallot", { ballotId, reason: "tried" });
      await record(true);
    }
  });

  it("shows the called delegation in a roll-call vote, and objections to a consensus", async () => {
    const { page } = hall;
    const text = plenary.items[3]!.texts[0]!;
    const rollCall = await plenary.openBallot(text, { mode: "ROLL_CALL", firstCalledId: plenary.delegations["FR"] });
    await expectText(page, /The roll call is about to begin/);
    await plenary.mutateAsChair("callNextDelegation", { ballotId: rollCall, lastCall: 0 });
    await expectText(page, /Called: 1 of 194[^]*France/);
    // Gabon comes next, but is absent.
    const gabon = { delegationId: plenary.delegations["GA"], isPresent: false };
    await plenary.mutateAsChair("callAttendance", { roundTableId: plenary.id, entries: [gabon] });
    await plenary.mutateAsChair("callNextDelegation", { ballotId: rollCall, lastCall: 1 });
    await expectText(page, /Called: 2 of 194 · Absent: Gabon/);
    await plenary.mutateAsChair("cancelBallot", { ballotId: rollCall, reason: "tried" });
    const consensus = await plenary.openBallot(text, { mode: "CONSENSUS", majority: "CONSENSUS" });
    await expectText(page, /Is there an objection\?\s+هل من اعتراض؟/);
    await (await plenary.delegate("CA")).mutate("objectToConsensus", { ballotId: consensus });
    await expectText(page, /No consensus yet.*Canada/);
  });

  it("is readable from the back of the hall: figures at least 1/25 of the height, everything else at least 1/40", async () => {
    const { page } = hall;
    const sizes = (await page.evaluate(`[...document.querySelectorAll(".hall *")]
      .filter((one) => [...one.childNodes].some((node) => node.nodeType === 3 && node.data.trim()) && !one.closest(".unseen"))
      .map((one) => [parseFloat(getComputedStyle(one).fontSize) / innerHeight, one.textContent])`)) as [
      number,
      string,
    ][];
    expect(sizes.length).toBeGreaterThan(5);
    expect(sizes.filter(([size]) => size < 1 / 40)).toEqual([]);
    const large = (await page.evaluate(
      `[...document.querySelectorAll(".hall-huge, .hall-headline, .hall-count, .hall-clock")].map((one) => parseFloat(getComputedStyle(one).fontSize) / innerHeight)`,
    )) as number[];
    expect(Math.min(...large)).toBeGreaterThanOrEqual(1 / 25);
    expect(await page.evaluate(`getComputedStyle(document.querySelector(".hall")).cursor`)).toBe("none");
    await expectCount(page.locator("main :is(a, button, input, [tabindex])"), 0);
  });
});
