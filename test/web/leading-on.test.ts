// Covers: features/wall/ features/region-step/ pages/delegate/region/ pages/delegate/text-tab pages/facilitator/ballot/ pages/facilitator/endorsement/ pages/facilitator/meeting/early-check-ins features/breakout/board/priorities-aloud pages/secretariat/texts/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import { openBreakout } from "../support/breakout.js";
import { agree, delegationIdOf } from "../support/drafting.js";
import { startRoundTable } from "../support/joining.js";
import { decideText } from "../support/report-back.js";
import { meetAndReturn } from "../support/returned-texts.js";
import { backdateCheckIns, openMeeting, proposeText, rank, split } from "../support/split.js";
import { change, read } from "../support/structure.js";
import { named, takeStep } from "./chair-page.js";
import { describeInBrowser, expectAccessible, expectCount, expectText, openEnvironment } from "./environment.js";

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 740 };
const BILINGUAL = { workingLanguages: ["EN", "FR"] };
const CITING = "1. Creates a desk.\n\n2. Requests a report on paragraph 1.";

const press = (within, name) => within.getByRole("button", named(name)).first().click();

async function firstParagraphOf(client, recommendationId) {
  const fields = "currentVersion { paragraphs { paragraphId } }";
  return (await read(client, "recommendation", recommendationId, fields)).currentVersion.paragraphs[0].paragraphId;
}

/** The room deletes the paragraph that the other one cites. */
async function breakReference(chair, head, recommendationId) {
  const paragraphId = await firstParagraphOf(chair, recommendationId);
  const deletion = { recommendationId, expectedVersion: 1, kind: "DELETE", paragraphId };
  await agree(chair, (await change(head, "proposeAmendment", deletion, "amendment { id }")).amendment.id);
}

async function keepReference(within) {
  await within.getByLabel("Correction").selectOption({ label: "Keep 1" });
  await press(within, "Correct the numbers");
}

describeInBrowser("each screen leads on from what holds up a step", () => {
  let environment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  const visit = async (code, path, size = LAPTOP) => (await environment.visit(code, path, size)).page;
  const admit = async (meeting, country) => {
    const request = await meeting.ask(country);
    await meeting.admit([request], { checkInAt: meeting.roundTableId });
    return { code: request.secret, client: await environment.server.signIn(request.secret) };
  };

  it("the wall and the lead's phone: a proposal in another language, and a broken reference", async () => {
    const meeting = await openMeeting(environment.server, "ZM FR", BILINGUAL);
    const { chair, heads, agendaItemId, roundTableId } = meeting;
    const lead = await admit(meeting, "KE");
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    const { data } = await lead.client.send("{ viewer { participations { id } } }");
    const appointment = { participationId: data.viewer.participations[0].id, role: "VICE_CHAIR" };
    await change(chair, "appoint", { roundTableId: africa.roundTableId, ...appointment });
    const citing = { agendaItemId: africa.agendaItemId, title: "A desk", text: CITING };
    const { recommendation } = await change(heads.ZM, "proposeRecommendation", citing, "recommendation { id }");
    await breakReference(chair, lead.client, recommendation.id);
    const recommendationId = await proposeText(heads.FR, europe, "Ports");
    const paragraphId = await firstParagraphOf(chair, recommendationId);
    const own = { recommendationId, expectedVersion: 1, paragraphId, locale: "FR", text: "Exige des contrôles." };
    await change(heads.FR, "proposeInOwnLanguage", own);

    const wall = await visit(meeting.accessCode, `/table/${roundTableId}`);
    await wall.getByRole("link", { name: "Check the references" }).waitFor();
    await expectAccessible(wall, "the wall");
    await wall.getByRole("link", { name: "Word or decline" }).click();
    await press(wall, "Decline …");
    await press(wall.getByRole("dialog"), /^Decline/);
    await expectCount(wall.getByText("proposes a change in French"), 0);
    await decideText(chair, recommendationId);

    const phone = await visit(lead.code, `/table/${africa.roundTableId}`, PHONE);
    await phone.getByRole("button", named("Check the references")).waitFor();
    await press(phone, "Check the references");
    await phone.getByLabel("Correction").waitFor();
    const [box, choice] = await Promise.all(
      [phone.locator(".references"), phone.getByLabel("Correction")].map((one) => one.boundingBox()),
    );
    expect(choice.x + choice.width).toBeLessThanOrEqual(box.x + box.width);
    await keepReference(phone);
    await expectCount(phone.getByLabel("Correction"), 0);
    await change(chair, "openBallot", { recommendationId: recommendation.id, expectedVersion: 3 });
  });

  it("the endorsing together, the merge and the publication", async () => {
    const meeting = await meetAndReturn(environment.server, BILINGUAL, [
      ["KE", "A desk", CITING],
      ["FR", "One channel", "Decides that a case travels through one channel only."],
      ["JP", "Scam centres", "Calls for a joint operation against scam centres."],
    ]);
    const { chair, heads, conferenceId, roundTableId } = meeting;
    const [desk, scams, channel] = await meeting.texts();
    await breakReference(chair, heads.FR, desk.id);
    const page = await visit(meeting.accessCode, `/table/${roundTableId}`);
    await page.getByLabel("Correction").waitFor();
    await keepReference(page.getByRole("region", named("A desk")));
    await expectText(page.locator(".next-step"), /Endorse 3 texts/);

    const own = { recommendationId: channel.id, expectedVersion: 1, locale: "FR", text: "Un seul canal" };
    await change(heads.FR, "proposeInOwnLanguage", own);
    const desktop = await visit(meeting.accessCode, `/conference/${conferenceId}/texts/merge`);
    for (const title of ["One channel", "Scam centres"]) await desktop.getByRole("checkbox", { name: title }).check();
    await desktop.getByText("Settle the open changes of this text first").getByRole("link").waitFor();

    await takeStep(page, "Settle the open changes");
    await page.getByRole("button", named("Decline …")).waitFor();

    const recommendationIds = [scams.id];
    await decideText(chair, scams.id);
    await change(chair, "arrangeConclusions", { conferenceId, expectedVersion: 0, recommendationIds, preamble: [] });
    await desktop.goto(desktop.url().replace(/merge$/, "conclusions"));
    await press(desktop, "Publish the conclusions …");
    await expectText(desktop.getByRole("dialog"), /One channel/);
    await press(desktop.getByRole("dialog"), "Publish without these 2 texts");
    await desktop.getByRole("link", { name: "Open the conclusions" }).waitFor();
  });

  it("priorities that a vice-chair corrects, for another delegation and for its own", async () => {
    const meeting = await openMeeting(environment.server, "ZM FR");
    const { chair, heads, agendaItemId, roundTableId } = meeting;
    const lead = await admit(meeting, "KE");
    const { data } = await lead.client.send("{ viewer { participations { id } } }");
    await change(chair, "appoint", {
      roundTableId,
      participationId: data.viewer.participations[0].id,
      role: "VICE_CHAIR",
    });
    await change(chair, "takeUpAgendaItem", { agendaItemId });
    const { rankingId } = await rank(chair, heads.FR, { breakoutId: await openBreakout(chair, agendaItemId) }, [
      "Ports",
      "Data",
    ]);

    const page = await visit(lead.code, `/table/${roundTableId}`);
    const dialog = page.getByRole("dialog");
    for (const country of ["Zambia", "Kenya"])
      for (const topic of ["Ports", "Data"]) {
        await press(page, "Enter priorities said aloud …");
        await dialog.getByLabel("Delegation").fill(country);
        await dialog.getByLabel(topic).check();
        await press(dialog, "Enter it");
        await dialog.waitFor({ state: "hidden" });
      }
    const { ranking } = await change(chair, "closeRanking", { rankingId }, "ranking { result { count } }");
    expect(ranking.result).toEqual([{ count: 2 }, { count: 1 }]);
  });

  it("an opening that needs a quorum, after a check-in from home", async () => {
    const meeting = await startRoundTable(environment.server);
    const { chair, conferenceId, roundTableId } = meeting;
    await change(chair, "changeRules", { conferenceId, quorum: { at: ["OPEN_SITTING"] } });
    await meeting.join("KE");
    await backdateCheckIns(environment.server, roundTableId);
    await meeting.join("ZM", "FR");

    const page = await visit(meeting.accessCode, `/table/${roundTableId}`);
    await expectText(page.locator(".step-note"), /Checked in before today.*Kenya \(/);
    await takeStep(page, "Clear earlier check-ins");
    await expectText(page.locator("#delegations-title"), /^2 present/);
  });

  it("an absent delegation during a ballot, and a deadline that an outage has dropped", async () => {
    const meeting = await openMeeting(environment.server, "ZM FR");
    const { chair, roundTableId } = meeting;
    const late = await admit(meeting, "KE");
    const entries = [{ delegationId: await delegationIdOf(late.client), isPresent: false }];
    await change(chair, "callAttendance", { roundTableId, entries });
    const closesAt = new Date(Date.now() + 600_000).toISOString();
    const ballotId = await meeting.openBallot({ mode: "RECORDED", closesAt });

    const phone = await visit(late.code, `/table/${roundTableId}`, PHONE);
    await press(phone, "Read the text");
    const notice = phone.locator(".notice").filter({ hasText: "Check in first" });
    await notice.waitFor();
    await press(phone, "Check in");
    await expectCount(notice, 0);

    const moveDeadline = (time) =>
      environment.server.sql(`DO $$ BEGIN SET LOCAL session_replication_role = replica;
        UPDATE ballot SET opened_at = now() - interval '2 days', closes_at = ${time} WHERE id = '${ballotId}'; END $$`);
    const page = await visit(meeting.accessCode, `/table/${roundTableId}`);
    await page.locator(".timing .clock").waitFor();
    await page.clock.install();
    await page.clock.fastForward("10:00");
    await expectCount(page.locator(".timing .clock"), 0);
    await moveDeadline("now() - interval '1 day'");
    await expectText(page.locator(".timing"), /The server was down at the deadline/);
  });
});
