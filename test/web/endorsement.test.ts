// Covers: pages/facilitator/endorsement/ pages/facilitator/ballot/ pages/hall/scenes/list-scene pages/delegate/voting/ballot-list parts/ballot/ features/chair/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { temporaryFolder, endMeetings } from "../support/meeting.js";
import { recountAfter } from "../support/recount.js";
import { meetAndReturn } from "../support/returned-texts.js";
import { freePort, startServer } from "../support/server-process.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { filledButton, named, openSettings, showStep, takeStep, undo } from "./chair-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { operationOf } from "./requests.js";
import { translateAtDesk } from "./translator.js";

type Meeting = Awaited<ReturnType<typeof meetAndReturn>>;

const rowOf = (page: Page, title: string): Locator => page.getByRole("region", named(title));
const confirm = (page: Page, name: string): Promise<void> =>
  page.getByRole("dialog").getByRole("button", named(name)).click();
const statesIn = async ({ texts }: Meeting): Promise<string[]> =>
  (await texts()).map(({ state, ballots }) => [state, ...ballots.map((ballot: any) => ballot.state)].join(" "));

async function inspect(pages: Record<string, Page>, when: string): Promise<void> {
  for (const [where, page] of Object.entries(pages)) {
    await expectAccessible(page, `${where}, ${when}`);
    await expectNoSidewaysScroll(page, `${where}, ${when}`);
  }
}

describeInBrowser("the plenary endorses the texts of its regions", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(async () => {
    await environment?.close();
    await endMeetings();
  });

  const openChair = async ({ accessCode, roundTableId }: Meeting): Promise<Page> =>
    (await environment.visit(accessCode, `/table/${roundTableId}`, { width: 1366, height: 768 })).page;
  async function openScreens(meeting: Meeting) {
    const { roundTableId: id, hallCode } = meeting;
    const hall = await environment.visit(hallCode, `/hall/${id}`, { width: 1920, height: 1080 });
    const phone = await environment.visit(await meeting.phoneOf("PE"), `/table/${id}`, { width: 360, height: 740 });
    return { chair: await openChair(meeting), hall: hall.page, phone: phone.page };
  }
  const close = (pages: Record<string, Page>) =>
    Promise.all(Object.values(pages).map((page) => page.context().close()));

  it("by consensus: one is taken out, changed and asked again", async () => {
    const meeting = await meetAndReturn(environment.server);
    const screens = await openScreens(meeting);
    const { chair, hall, phone } = screens;

    await step("one press asks about all, and can be undone", async () => {
      await expectText(rowOf(chair, "Faster replies"), /Africa[^]*within 48 hours/);
      await takeStep(chair, "Endorse 4 texts");
      await undo(chair);
      await expectValue(() => statesIn(meeting), Array(4).fill("UNDER_CONSIDERATION CANCELLED"));
      await takeStep(chair, "Endorse 4 texts");
      await expectText(hall.locator(".hall-list"), /Faster replies\s*Africa[^]*48 hours[^]*One channel\s*Europe/);
      await expectText(phone.locator(".ballot-list"), /do nothing[^]*Faster replies\s*Africa[^]*Europe[^]*next year/);
      await inspect(screens, "asked");
    });

    await step("a delegation takes one out, and is named everywhere", async () => {
      const row = rowOf(phone, "One channel");
      await row.getByRole("button", { name: "Take this one out" }).click();
      await expectText(row, /will name your delegation/);
      await row.getByRole("textbox").fill("Two channels are safer.");
      await row.getByRole("button", { name: "Take it out now" }).click();
      for (const page of [chair, hall, phone]) await expectText(page.locator(".standing"), /No consensus yet.*Peru/);
      await expectCount(phone.getByRole("button", { name: "Take this one out" }), 3);
      await inspect(screens, "out");
    });

    await step("one confirmation adopts the rest", async () => {
      await takeStep(chair, "Adopt 3 texts …");
      await expectText(chair.getByRole("dialog"), /One channel\s*Taken out/);
      const sent: unknown[] = [];
      phone.on("request", (request) => sent.push(operationOf(request)?.name));
      await confirm(chair, "Adopt 3 texts");
      for (const page of [chair, hall, phone]) await expectCount(page.locator(".standing[data-outcome=ADOPTED]"), 3);
      await inspect(screens, "adopted");
      expect(sent).not.toContain("DelegateBallot");
    });

    await step("the chair changes the text, and asks again", async () => {
      await takeStep(chair, "Change the text …");
      await expectText(chair.getByRole("dialog"), /Peru.*Two channels are safer/);
      await chair
        .getByRole("dialog")
        .getByRole("button", { name: /one channel only/ })
        .click();
      await chair.getByRole("dialog").locator("textarea").fill("Decides that a case travels through two channels.");
      await chair.getByRole("dialog").locator("[type=submit]").click();
      await takeStep(chair, /^Ask for consensus on/);
      await takeStep(chair, "No objection: adopt …");
      await confirm(chair, "No objection: adopt");
      await takeStep(chair, "Announce the result");
      await takeStep(chair, "Ask for consensus");
      await expectText(hall.locator(".hall-list"), /One channel\s*Europe[^]*two channels/);
      await expectText(phone.locator(".ballot"), /Europe[^]*two channels[^]*I object/);
      await inspect(screens, "again");
      await takeStep(chair, "No objection: adopt …");
      await confirm(chair, "No objection: adopt");
      await takeStep(chair, "Announce the result");
      await expectText(hall.locator(".hall-result"), /One channel\s*Europe\s*Adopted/);
      await expectText(phone.locator(".ballot"), /Result[^]*Adopted/);
      await filledButton(chair, /^End the meeting/).waitFor();
      await inspect(screens, "last");
    });
    expect((await meeting.texts()).map(({ state }) => state)).toEqual(Array(4).fill("ENDORSED"));
    await close(screens);
  }, 240_000);

  it("by recorded votes, and tries again after a tie", async () => {
    const meeting = await meetAndReturn(environment.server, { decisionMethod: "SIMPLE_MAJORITY" });
    const screens = await openScreens(meeting);
    const { chair, hall, phone } = screens;
    await showStep(chair, "Vote");
    await expectCount((await openSettings(chair)).getByRole("option"), 2);
    await takeStep(chair, "Endorse 4 texts");
    await expectCount(phone.locator(".slip"), 4);
    await rowOf(phone, "Scam centres").getByRole("radio", { name: "No" }).check();
    await inspect({ phone }, "voting");
    await rowOf(phone, "Scam centres").locator("[type=submit]").click();
    for (const { ballots } of await meeting.texts())
      await change(meeting.heads["KE"]!, "castVote", { ballotId: ballots[0].id, choice: "FOR" });
    await expectText(hall.locator(".hall-list"), /1\D+of\D+6[^]*Scam centres[^]*2\D+of\D+6/);
    await inspect(screens, "voted");
    await change(meeting.heads["JP"]!, "checkOut", { roundTableId: meeting.roundTableId });
    await expectText(hall.locator(".hall-list"), /1\D+of\D+5[^]*Scam centres[^]*2\D+of\D+5/);
    await takeStep(chair, "Close 4 votes …");
    await expectText(chair.getByRole("dialog"), /Scam centres\s*3 present delegations have not voted/);
    await confirm(chair, "Close 4 votes");
    await expectText(rowOf(phone, "Scam centres"), /Not adopted. Yes 1, no 1/);
    await expectText(rowOf(chair, "Scam centres"), /The votes are tied/);
    await inspect(screens, "tie");
    await chair.getByRole("button", named("Revise and try again …")).click();
    const words = chair.getByRole("dialog").locator("textarea").last();
    await expectValue(() => words.inputValue(), expect.stringContaining("every six months"));
    await words.fill("Calls for a joint operation against scam centres every year.");
    await chair.getByRole("dialog").locator("[type=submit]").click();
    await filledButton(chair, /^Discuss/).waitFor();
    await showStep(chair, "Vote");
    await filledButton(chair, "Vote on the text").waitFor();
    const adopted = "ENDORSED DECLARED";
    expect(await statesIn(meeting)).toEqual([adopted, adopted, "NOT_ADOPTED DECLARED", adopted, "PROPOSED"]);
    await close(screens);
  }, 240_000);

  it("behind a language gate, only what is translated", async () => {
    const meeting = await meetAndReturn(environment.server, { workingLanguages: ["EN", "FR"] });
    const { chair: staff, conferenceId } = meeting;
    await change(staff, "changeRules", { conferenceId, bodies: [{ kind: "PLENARY", hasLanguageGate: true }] });
    const chair = await openChair(meeting);
    const translate = async ({ id }: any, text: string) => {
      const input = { recommendationId: id, expectedVersion: 1, locale: "FR", title: "Titre", text, isConformed: true };
      await change(staff, "fileTranslation", input);
    };
    const texts = await meeting.texts();
    await expectText(rowOf(chair, "Scam centres"), /waits for checked translations: \W*French/);
    await filledButton(chair, "Translations").waitFor();
    await translate(texts[1], "Recommande que chaque région forme ses formateurs.");
    await translate(texts[2], "Demande une opération conjointe tous les six mois.");
    await takeStep(chair, "Endorse 2 texts");
    await takeStep(chair, "Adopt 2 texts …");
    await confirm(chair, "Adopt 2 texts");
    await filledButton(chair, "Translations").waitFor();
    expect(await statesIn(meeting)).toEqual(["PROPOSED", "ENDORSED DECLARED", "ENDORSED DECLARED", "PROPOSED"]);
    await close({ chair });
  }, 120_000);

  it("behind a language gate, after a merge, by translating at the desk", async () => {
    const within = (hours: number): string => `Urges bureaus to answer preservation requests within ${hours} hours.`;
    const meeting = await meetAndReturn(environment.server, { workingLanguages: ["EN", "FR"] }, [
      ["KE", "Faster replies", within(48)],
      ["BR", "Quick answers", within(72)],
    ]);
    const { chair: staff, conferenceId, heads, roundTableId } = meeting;
    await change(staff, "changeRules", { conferenceId, bodies: [{ kind: "PLENARY", hasLanguageGate: true }] });
    const chair = await openChair(meeting);
    for (const label of ["Compare similar texts", "Merge", "Let the room choose"]) await takeStep(chair, label);
    await filledButton(chair, /^Close/).waitFor();
    const [{ id: ballotId }] = (await read(staff, "roundTable", roundTableId, "openBallots { id }")).openBallots;
    for (const head of Object.values(heads)) await change(head, "castVote", { ballotId, choice: "FOR" });
    for (const label of ["Close and announce", "Take off all screens"]) await takeStep(chair, label);
    await expectText(rowOf(chair, "Faster replies"), /waits for checked translations: \W*French/);
    const [desk] = await Promise.all([chair.waitForEvent("popup"), takeStep(chair, "Translations")]);
    await translateAtDesk(desk, "Faster replies", "fr", "Des réponses plus rapides");
    await translateAtDesk(desk, within(72), "fr", "Exhorte les bureaux à répondre aux demandes dans les 72 heures.");
    await expectText(rowOf(chair, "Faster replies"), /until the secretariat has checked the translations: \W*French/);
    await takeStep(chair, "Check the translation");
    for (const name of ["File the translation …", "Yes, it is checked"])
      await desk.getByRole("button", { name }).click();
    await takeStep(chair, "Endorse 1 text");
    await takeStep(chair, "No objection: adopt …");
    await confirm(chair, "No objection: adopt");
    await takeStep(chair, "Announce the result");
    await expectValue(async () => (await meeting.texts()).at(-1).state, "ENDORSED");
    await close({ chair });
  }, 120_000);

  it("finishes with the same button after a cut, a reload and a killed node, and decides nothing twice", async () => {
    const { server, network } = environment;
    const meeting = await meetAndReturn(server);
    const PORT = String(await freePort());
    const node = await startServer({
      DATABASE_URL: server.databaseUrl,
      KEY_DIR: server.keyDir,
      DATA_DIR: temporaryFolder(),
      DEMO: "off",
      PORT,
    });
    const chair = await openChair(meeting);
    /** Lets the server execute a mutation for the nth time, and then takes its response away. */
    const interrupt = (name: string, nth: number, fault: () => unknown) => {
      let count = 0;
      return chair.route("**/graphql", async (route) => {
        if (operationOf(route.request())?.name !== name || ++count !== nth) return route.fallback();
        await route.fetch();
        await fault();
        await route.abort();
      });
    };
    try {
      await interrupt("FacilitatorOpenBallot", 1, () => network.cut());
      await takeStep(chair, "Endorse 4 texts");
      await chair.locator(".last-change [role=alert]").waitFor();
      network.setTarget(Number(PORT));
      network.cut();
      await chair.reload();
      await takeStep(chair, "Endorse 3 more texts");
      await interrupt("StepCloseBallot", 2, async () => {
        node.signal("SIGKILL");
        await node.exited;
        network.setTarget(Number(new URL(server.url).port));
      });
      await takeStep(chair, "Adopt 4 texts …");
      await confirm(chair, "Adopt 4 texts");
      await chair.getByRole("dialog").getByRole("alert").waitFor();
      expect((await meeting.texts()).map(({ ballots }) => ballots[0].state)).toEqual([
        "DECLARED",
        "CLOSED",
        "OPEN",
        "OPEN",
      ]);
      await confirm(chair, "Adopt 2 texts");
      await expectValue(() => statesIn(meeting), Array(4).fill("ENDORSED DECLARED"));
      expect(await recountAfter(server, meeting.conferenceId)).toMatchObject({ decisions: 8, findings: [] });
    } finally {
      node.signal("SIGKILL");
      network.setTarget(Number(new URL(server.url).port));
      await close({ chair });
    }
  }, 180_000);
});
