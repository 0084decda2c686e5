/** Who counts as present, and what a call means that leaves its options out. */
import { describe, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import { delegationIdOf } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { recountAfter } from "../support/recount.js";
import { useServer } from "../support/server.js";
import {
  attendedAt,
  backdateCheckIns,
  bringBack,
  openMeeting,
  presentAt,
  proposeText,
  split,
} from "../support/split.js";
import { buildStructure, change, outcomeOf, read } from "../support/structure.js";

const server = useServer();

async function meetOn(countries, input?) {
  const meeting = await openMeeting(server, countries, input);
  await change(meeting.chair, "takeUpAgendaItem", { agendaItemId: meeting.agendaItemId });
  return meeting;
}

it("no consensus is asked of delegations that could not object, and the refusal names them", async () => {
  const { chair, heads, conferenceId, roundTableId, ...meeting } = await meetOn("ZM KE NG GH SN");
  await change(heads.SN, "checkOut", { roundTableId });
  const pending = "UPDATE delegation SET credentials = 'PENDING' WHERE conference_id = $1 AND country_code <> 'SN'";
  await server.sql(pending, [conferenceId]);
  const asking = { recommendationId: await proposeText(heads.SN, meeting, "Ports"), mode: "CONSENSUS" };
  expect(await chair.mutate("openBallot", asking)).toMatchObject({
    code: "QUORUM_NOT_MET",
    message: expect.stringMatching(/0 of 5 .*Ghana, Kenya, Nigeria.* Zambia/),
  });
  const quorum = async () =>
    (await read(chair, "roundTable", roundTableId, "quorum { isMet presentCount withoutVoteCount baseCount }")).quorum;
  expect(await quorum()).toEqual({ isMet: false, presentCount: 0, withoutVoteCount: 4, baseCount: 5 });

  const delegationIds = await Promise.all(["ZM", "KE", "NG"].map((code) => delegationIdOf(heads[code])));
  await change(chair, "acceptCredentials", { delegationIds, reason: "The originals have come." });
  expect(await quorum()).toEqual({ isMet: true, presentCount: 3, withoutVoteCount: 1, baseCount: 5 });
  const ballotId = (await change(chair, "openBallot", asking, "ballot { id }")).ballot.id;
  for (const step of ["closeBallot", "declareDecision"]) await change(chair, step, { ballotId });
  expect(await read(chair, "ballot", ballotId, "decision { presentCountAtClose recount { isConsistent } }")).toEqual({
    decision: { presentCountAtClose: 3, recount: { isConsistent: true } },
  });

  // Release 0.6.0 opened such a ballot with Ghana among those present. The recount accepts that, but says so.
  const recountWith = (count) =>
    recountAfter(server, conferenceId, [
      `UPDATE ballot SET present_at_open = ${count} WHERE id = '${ballotId}'`,
      `UPDATE decision SET present_at_open = ${count}, proof_hash = NULL, roll_hash = NULL WHERE ballot_id = '${ballotId}'`,
    ]);
  const note = { ballotId, text: expect.stringMatching(/without a vote .* opening: 1\./) };
  expect((await recountWith(3)).notes).not.toContainEqual(note);
  expect(await recountWith(4)).toMatchObject({ findings: [], notes: expect.arrayContaining([note]) });
});

it("a deadline from before the start of the server, as in a backup, is dropped, and the others still vote", async () => {
  const { chair, heads, openBallot, decide } = await openMeeting(server, "ZM KE NG");
  const ballotId = await openBallot({ mode: "RECORDED", closesAt: new Date(Date.now() + 3_600_000).toISOString() });
  await change(heads.ZM, "castVote", { ballotId, choice: "FOR" });
  expect(await read(heads.ZM, "ballot", ballotId, "hasVoted")).toEqual({ hasVoted: true });
  await server.sql(`DO $$ BEGIN SET LOCAL session_replication_role = replica;
    UPDATE ballot SET opened_at = now() - interval '2 days', closes_at = now() - interval '1 day' WHERE id = '${ballotId}'; END $$`);
  await eventually(async () => (await read(chair, "ballot", ballotId, "closesAt")).closesAt === null);
  for (const code of ["KE", "NG"]) await change(heads[code], "castVote", { ballotId, choice: "AGAINST" });
  await decide(ballotId);
  expect((await read(chair, "ballot", ballotId, "decision { outcome }")).decision.outcome).toBe("NOT_ADOPTED");
});

describe("attendance", () => {
  it("begins anew when the sitting resumes on a later day, and the first day stays in the record", async () => {
    const { chair, heads, roundTableId } = await openMeeting(server, "ZM KE NG");
    await change(chair, "suspendRoundTable", { roundTableId });
    await backdateCheckIns(server, roundTableId, 1);
    await change(heads.KE, "checkIn", { roundTableId });
    await change(chair, "resumeRoundTable", { roundTableId });
    expect([await presentAt(chair, { roundTableId }), await attendedAt(chair, { roundTableId })]).toEqual([
      "KE",
      "KE NG ZM",
    ]);
  });

  it("carries no check-in of yesterday into a region or back, and a split keeps today's roll call", async () => {
    const { chair, heads, roundTableId, agendaItemId } = await openMeeting(server, "ZM KE NG");
    await backdateCheckIns(server, roundTableId, 1);
    const entries = [{ delegationId: await delegationIdOf(heads.ZM), isPresent: true }];
    await change(chair, "callAttendance", { roundTableId, entries });
    const { AFRICA: africa } = await split(chair, agendaItemId);
    expect(await presentAt(chair, africa)).toBe("ZM");

    for (const id of [roundTableId, africa.roundTableId]) await backdateCheckIns(server, id, 1);
    await change(heads.KE, "checkIn", { roundTableId: africa.roundTableId });
    await bringBack(chair, agendaItemId);
    expect(await presentAt(chair, { roundTableId })).toBe("KE");
  });

  it("gets whoever posts or supports, but not by a refused call, with hidden names or during a ballot", async () => {
    const meeting = await meetOn("ZM KE NG GH SN");
    const { chair, heads, roundTableId, agendaItemId } = meeting;
    const recommendationId = await proposeText(heads.ZM, meeting, "Ports");
    for (const code of ["KE", "NG", "GH", "SN"]) await change(heads[code], "checkOut", { roundTableId });
    const breakoutId = await openBreakout(chair, agendaItemId);
    const ideaId = await postIdea(heads.KE, breakoutId, "Our ports have no scanners.");
    await change(heads.NG, "supportIdea", { ideaId, isSupported: true });
    const support = { ideaId, isSupported: true };
    expect(await outcomeOf(heads.GH, "supportIdea", { ...support, expectedVersion: 2 })).toBe("STALE_VERSION");
    expect(await presentAt(chair, meeting)).toBe("KE NG ZM");

    const { agendaItem } = await change(chair, "addAgendaItem", { roundTableId, title: "Trust" }, "agendaItem { id }");
    const hiddenId = await openBreakout(chair, agendaItem.id, { hidesNames: true });
    const idea = { breakoutId: hiddenId, kind: "CHALLENGE", locale: "EN", body: "Our neighbour looks away." };
    const absent = { code: "NOT_PRESENT", message: expect.stringContaining("Call checkIn") };
    expect(await heads.GH.mutate("postIdea", idea)).toMatchObject(absent);
    await change(chair, "openBallot", { recommendationId });
    const comment = { recommendationId, body: "Too late?" };
    expect(await heads.SN.mutate("postComment", comment)).toMatchObject(absent);
    expect(await presentAt(chair, meeting)).toBe("KE NG ZM");
    await change(heads.GH, "checkIn", { roundTableId });
    await change(heads.GH, "postIdea", idea);
  });
});

it("words without a locale are English or in the first working language, and never clearly in another", async () => {
  const ARABIC = "يحث الدول الأعضاء على تفتيش السيارات في الموانئ.";
  const FRENCH = "Demande aux États membres de contrôler les voitures dans les ports et aux frontières.";
  for (const [workingLanguages, fitting, other, originalLocale] of [
    [["FR", "EN"], "Urges members to check cars at ports.", ARABIC, "EN"],
    [["FR", "AR"], FRENCH, "Urges the members to check all cars that arrive at the ports of the region.", "FR"],
    [["EN", "FR"], "INTERPOL I-24/7", FRENCH, "EN"],
  ]) {
    const { heads, agendaItemId } = await meetOn("ZM", { workingLanguages, titleLocale: workingLanguages[0] });
    const proposal = (text) => ({ agendaItemId, title: "Ports", text });
    expect(await outcomeOf(heads.ZM, "proposeRecommendation", proposal(other))).toBe("VALUE_MISSING locale");
    const fields = "recommendation { currentVersion { originalLocale } }";
    const { recommendation } = await change(heads.ZM, "proposeRecommendation", proposal(fitting), fields);
    expect(recommendation.currentVersion).toEqual({ originalLocale });
  }
});

it("a merge with 101 alternatives is refused for their number, and writes nothing", async () => {
  const { chair, heads, agendaItemId } = await meetOn("ZM");
  const texts = [];
  for (const unit of ["days", "weeks"]) {
    const paragraphs = Array.from({ length: 101 }, (_, n) => ({ kind: "OPERATIVE", text: `Waits ${n} ${unit};` }));
    const fields = "recommendation { id currentVersion { paragraphs { paragraphId } } }";
    texts.push(
      (await change(heads.ZM, "proposeRecommendation", { agendaItemId, title: unit, paragraphs }, fields))
        .recommendation,
    );
  }
  const [paragraphIds, others] = texts.map((one) =>
    one.currentVersion.paragraphs.map(({ paragraphId }) => paragraphId),
  );
  const alternatives = others.map((paragraphId, index) => ({ paragraphId, insteadOfId: paragraphIds[index] }));
  const input = {
    agendaItemId,
    title: "Waiting",
    recommendationIds: texts.map(({ id }) => id),
    paragraphIds,
    alternatives,
  };
  expect((await chair.mutate("mergeRecommendations", input)).message).toContain("100 different alternatives");
  expect(await read(chair, "recommendation", texts[0].id, "state")).toEqual({ state: "PROPOSED" });
});

it("a replaced translation is no change of the words that a sponsor has read", async () => {
  const meeting = await meetOn("ZM KE", { workingLanguages: ["EN", "FR"] });
  const recommendationId = await proposeText(meeting.heads.ZM, meeting, "Ports");
  const french = { recommendationId, expectedVersion: 1, locale: "FR" };
  await change(meeting.chair, "fileTranslation", { ...french, text: "Exorte.", isConformed: true });
  const replacement = { text: "Exhorte.", expectedText: "Exorte.", isConformed: false, replacesConformed: true };
  await change(meeting.chair, "fileTranslation", { ...french, ...replacement });
  expect(await outcomeOf(meeting.heads.KE, "sponsorRecommendation", { recommendationId })).toBe("OK");
});

it("a new access code lasts until after the conference, however far ahead that is", async () => {
  const { secretariat, conferenceId, delegations } = await buildStructure(server);
  const endsOn = new Date(Date.now() + 90 * 86_400_000).toISOString().slice(0, 10);
  await change(secretariat, "changeConference", { conferenceId, startsOn: endsOn, endsOn });
  const { participationId } = delegations.get("ke").delegates.get("head");
  for (const mutation of ["issueAccessCode", "reissueAccessCode"]) {
    const { expiresAt } = await change(secretariat, mutation, { participationId }, "expiresAt");
    expect((Date.parse(expiresAt) - Date.parse(endsOn)) / 86_400_000).toBeCloseTo(14.5, -0.5);
  }
});
