// Covers: schema/schema.graphql domain/audit-trail/ domain/joining/ domain/structure/ domain/translation-desk/
// Covers: clients/playground/inputs.mjs
import { expect, it } from "@jest/globals";
import pg from "pg";
import { createTopic, openBreakout, openRanking, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openConsultation } from "../support/consultation.js";
import { proposeCorrigendum } from "../support/corrigenda.js";
import { delegationsOf } from "../support/delegations.js";
import { eventually } from "../support/eventually.js";
import { downloadRows } from "../support/files.js";
import { voteAndDeclare } from "../support/motions.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { adopt, propose } from "../support/plenary.js";
import { ask, expectSuccess, openPoll, openPresentation } from "../support/presentation.js";
import { rootFields } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";
import { taskFor } from "../support/translation-desk.js";
import { validInput } from "../support/valid-input.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
const names = (text: string): string[] => text.trim().split(/\s+/);

/** Sent last and in this order, because they take away what the others need. */
const ENDINGS = names(`
  cancelRoundTable closeConsultation withdrawQuestion withdrawComment withdrawIdea eraseText eraseName
  endAppointment handOverHead withdrawDelegate anonymisePerson closeRoundTable`);

/** Once the audit trail is closed, every other mutation in `buildScene()` is refused with the reason TRAIL_CLOSED. */
const EXCEPTIONS = {
  /** Some only because they find nothing to change. */
  accepted: names(`
    acceptCredentials addDelegate answerPoll appoint appointCredentialsOfficer arrangeBilateralMeetings
    changeDelegateFunction checkIn correctName createApiToken createCalendar createPrivateDraft
    deleteCalendar discardPrivateDraft dismissCredentialsOfficer endFocus enrolDelegates hideQuestion
    issueAccessCode issueAccessCodes markCommentsRead markIdeasRead markQuestionAnswered moveIdea
    openConsultation openHallScreen openPoll openQuestions preparePoll reissueAccessCode
    removeEmblem removeSlides reopenAgendaItem reopenAnswer reopenComment reopenQuestion requestBilateralMeeting
    requestTranslation restoreVotingRights revisePrivateDraft revokeAccessCodes revokeEarlierAccessCodes
    saveAnswerPart saveSummaryNote setContact setExternalId setMachineTranslation setOrganisationName
    setQuestionAside setReadingLanguage sponsorRecommendation stopBreakoutTimer submitAnswer takeTranslationTask
    takeUpAgendaItem unlinkIdentity withdrawBilateralRequest withdrawSponsorship`).concat(ENDINGS),
  /** Another check refuses them first, such as that for an open ballot. If you can, give a new one what it needs instead. */
  notReached: names(`
    acceptAmendment admitToBallot answerBilateralRequest askToJoin callChair callNextDelegation cancelBallot castSecretVote
    castVote changeAction changeVote closeBallot closeConference confirmReadIn continueAsSecretariat
    correctReferences createWebhook deletePoll deletePriorityRow deleteWebhook disownAmendment disownRecommendation
    endSpeech extendBallot extendBreakoutTimer extendTime fileThemes linkIdentities lockBallot markNoticesRead
    mergeQuestion mergeRecommendations objectToConsensus openConference openRanking pauseSpeaker placeReportedTopic
    planAction proposeReadIn publishThemes redeliverWebhook rejectReadIn removeAgendaItem renamePriorityRow
    reportPriorities reportProgress requestMailLink resumeRoundTable resumeSpeaker returnFromDraftingGroup
    revokeApiToken ruleOnAlternatives ruleOnContradiction ruleOnPointOfOrder sendInvitations sendReminders
    showPollResults showPriorityTable showQuestion startSpeaking stopCountdown supportQuestion takeChair
    takeUpRecommendation undoAgreement undoRoundTableOpening withdrawAnnouncement withdrawQuestionSupport`),
  notSent: names(
    "createConference removeStarterSecret importConference refreshSession signIn signOut startRehearsal startRoundTable stopRehearsal",
  ),
};

it("no mutation makes a closed audit trail fail, or changes a result", async () => {
  const { conference, senders, ids, changes } = await buildScene();
  await closeUnfinished(conference, ids.consultationId);
  const result = await downloadRows(senders[0]!, "ballot-result", ids.ballotId);
  const outcomeOf = async (name: string): Promise<keyof typeof EXCEPTIONS | "refused"> => {
    if (EXCEPTIONS.notSent.includes(name)) return "notSent";
    for (const sender of senders) {
      const { __typename, reason } = await sender.mutate(name, { ...validInput(name, ids), ...changes[name] });
      if (__typename.endsWith("Success")) return "accepted";
      if (reason === "TRAIL_CLOSED") return "refused";
    }
    return "notReached";
  };
  const found: typeof EXCEPTIONS = { accepted: [], notReached: [], notSent: [] };
  const mutations = rootFields().filter(({ kind }) => kind === "mutation");
  for (const { name } of mutations.sort((a, b) => ENDINGS.indexOf(a.name) - ENDINGS.indexOf(b.name))) {
    const outcome = await outcomeOf(name);
    if (outcome !== "refused") found[outcome].push(name);
  }
  expect(await verifiedTrail(server, conference.id)).toMatchObject({ closed: true, findings: [] });
  expect(await downloadRows(senders[0]!, "ballot-result", ids.ballotId)).toEqual(result);
  const sorted = (lists: typeof found) => Object.entries(lists).map(([key, list]) => [key, list.toSorted()]);
  expect(sorted(found)).toEqual(sorted(EXCEPTIONS));
});

it("the audit trail is not closed during a ballot, and its close stops a mutation that has begun", async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const table = await openRoundTable(conference);
  const ballotId = await openBallot(table);
  expect(await closeTrail(conference)).toMatchObject({ code: 1, err: expect.stringContaining("A ballot is open") });
  await expectSuccess(table.chair.mutate("cancelBallot", { ballotId, reason: "Too late" }));
  const closing = new pg.Client({ connectionString: server.databaseUrl });
  await closing.connect();
  try {
    await closing.query("BEGIN");
    await closing.query("UPDATE live_topic SET is_trail_closed = true WHERE scope_id = $1", [conference.id]);
    const answer = table.chair.mutate("postComment", { recommendationId: table.recommendationId, body: "Wait!" });
    const { pid } = (await closing.query("SELECT pg_backend_pid() AS pid")).rows[0];
    const waiting =
      "SELECT FROM pg_stat_activity WHERE datname = current_database() AND $1 = ANY(pg_blocking_pids(pid))";
    await eventually(async () => (await server.sql(waiting, [pid])).length > 0, 10_000, "a waiting mutation");
    await closing.query("COMMIT");
    expect(await answer).toMatchObject({ code: "NOT_ENTITLED", reason: "TRAIL_CLOSED" });
  } finally {
    await closing.end();
  }
}, 120_000);

it("a closed conference takes nothing at a round table that never opened, and no change of voting rights", async () => {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const [secretariat, head] = [await conference.as("secretariat"), await conference.as("head-zm")];
  const roundTableId = conference.roundTableIds.get("africa")!;
  const [item] = (await head.run("Room", { roundTableId })).data.roundTable.agendaItems;
  const recommendationId: string = item.recommendations[0].id;
  const commentId = await create(head, "postComment", { recommendationId, body: "Early" }, "comment");
  const breakoutId = await openBreakout(secretariat, item.id);
  const ideaId = await postIdea(head, breakoutId, "Early");
  const delegationId = (await delegationsOf(secretariat, conference)).get("zm")!.id;
  await expectSuccess(secretariat.mutate("closeConference", { conferenceId: conference.id }));
  const ids = { recommendationId, agendaItemId: item.id, roundTableId, commentId, breakoutId, ideaId };
  for (const name of names("postComment editComment postIdea editIdea draftRecommendation checkIn"))
    expect([name, (await head.mutate(name, validInput(name, ids))).reason]).toEqual([name, "CONFERENCE_STATE"]);
  const suspension = await secretariat.mutate("suspendVotingRights", { delegationId, reason: "Arrears" });
  expect(suspension.reason).toBe("CONFERENCE_STATE");
  await expectSuccess(secretariat.mutate("eraseText", { textId: ideaId }));
  await expectSuccess(secretariat.mutate("cancelRoundTable", { roundTableId, reason: "Never met" }));
  await expectSuccess(secretariat.mutate("eraseText", { textId: commentId }));
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

/** Up to 0.6.0, a trail could close with an open consultation and unpublished conclusions. Both are hidden from the command. */
async function closeUnfinished(conference: TestConference, consultationId: string) {
  const set = (shift: string, published: string) =>
    server.sql(`DO $$ BEGIN SET LOCAL session_replication_role = replica;
      UPDATE consultation SET opened_at = opened_at + '${shift}', closes_at = closes_at + '${shift}' WHERE id = '${consultationId}';
      UPDATE conclusions SET (published_at, published_by_id, hash) = (${published}) WHERE conference_id = '${conference.id}'; END $$`);
  await set("-9 days", "now(), arranged_by_id, repeat('0', 64)");
  expect(await closeTrail(conference)).toMatchObject({ code: 0 });
  await set("9 days", "NULL, NULL, NULL");
}

async function closeTrail({ id, series }: TestConference) {
  const [{ number }] = await server.sql("SELECT number FROM conference WHERE id = $1", [id]);
  return runCommand(server, "admin", ["close-trail", "--conference", `${series}/${number}`]);
}

async function create(client: Client, mutation: string, input: object, field: string): Promise<string> {
  return (await expectSuccess(client.mutate(mutation, input, `${field} { id }`)))[field].id;
}

/** A round table in the middle of its work, where as few mutations as possible have another reason to fail. */
async function buildScene() {
  const conference = await buildConference(server, {
    africanDelegations: 3,
    credentialsOfficer: true,
    furtherDelegates: ["ALTERNATE"],
  });
  const table = await openRoundTable(conference);
  const { id: roundTableId, agendaItemId, chair } = table;
  const [secretariat, head, other] = [
    await conference.as("secretariat"),
    table.heads.get("head-zm")!,
    table.heads.get("head-ke")!,
  ];
  const ballotId = await openBallot(table);
  await voteAndDeclare(table, ballotId, ["FOR"]);
  const { id: recommendationId, paragraphIds } = await proposeText(head, agendaItemId);
  const plain = { recommendationId: (await proposeText(head, agendaItemId)).id };
  const delegations = await delegationsOf(secretariat, conference);
  const { id: delegationId, delegates } = delegations.get("ng")!;
  const otherItem = (await chair.run("Room", { roundTableId })).data.roundTable.agendaItems[1];
  const presentationId = await openPresentation(chair, agendaItemId);
  const breakoutId = await openBreakout(chair, agendaItemId);
  const ideaId = await postIdea(head, breakoutId, "An idea");
  const topicId = await createTopic(chair, breakoutId, "First", { ideaIds: [ideaId] });
  const otherTopicId = await createTopic(chair, breakoutId, "Second");
  await expectSuccess(chair.mutate("openSpeakersList", { agendaItemId }));
  const request = { agendaItemId, kind: "QUESTION" };
  const skipped = { interventionId: await create(other, "requestFloor", request, "intervention") };
  await expectSuccess(chair.mutate("skipSpeaker", skipped));
  const commentId = await create(head, "postComment", { recommendationId, body: "A comment" }, "comment");
  const amendment = { recommendationId, expectedVersion: 1, kind: "ADD", text: "Adds." };
  const draft = { agendaItemId, title: "Draft", text: "Urges." };
  const person = delegates.get("alternate")!;
  const ids = {
    conferenceId: conference.id,
    roundTableId,
    agendaItemId,
    recommendationId,
    ballotId,
    delegationId,
    presentationId,
    breakoutId,
    ideaId,
    topicId,
    otherTopicId,
    commentId,
    ...person,
    alternateId: person.delegateId,
    otherDelegationId: delegations.get("zm")!.id,
    paragraphId: paragraphIds.at(-1),
    amendmentId: await create(other, "proposeAmendment", amendment, "amendment"),
    draftId: await create(head, "createPrivateDraft", draft, "draft"),
    interventionId: await create(head, "requestFloor", { agendaItemId, kind: "STATEMENT" }, "intervention"),
    strawPollId: await create(chair, "openStrawPoll", { agendaItemId }, "strawPoll"),
    appointmentId: await create(
      secretariat,
      "appoint",
      { roundTableId, participationId: person.participationId, role: "VICE_CHAIR" },
      "appointment",
    ),
    questionId: await ask(head, presentationId, "Why?"),
    pollId: await openPoll(chair, presentationId),
    rankingId: await openRanking(chair, breakoutId, 1),
    consultationId: await openConsultation(secretariat, conference.id),
  };
  const unopened = { roundTableId: conference.roundTableIds.get("americas") };
  const plenary = await openRoundTable(conference, "plenary", ["head-zm", "head-ng", "head-ca", "head-us"]);
  const translation = {
    recommendationId: plenary.recommendationId,
    expectedVersion: 1,
    text: "Text.",
    isConformed: true,
  };
  for (const locale of ["AR", "FR", "ES"])
    await expectSuccess(secretariat.mutate("fileTranslation", { ...translation, locale }));
  await adopt(plenary);
  const arrangement = {
    conferenceId: conference.id,
    expectedVersion: 0,
    preamble: [{ locale: "EN", text: "We met." }],
    recommendationIds: [plenary.recommendationId],
  };
  await expectSuccess(secretariat.mutate("arrangeConclusions", arrangement));
  const disputed = {
    ballotId: await openBallot({ ...table, recommendationId: await propose(table, "head-zm", draft) }),
  };
  await expectSuccess(chair.mutate("closeBallot", disputed));
  await expectSuccess(chair.mutate("proposeAnnulment", { ...disputed, reason: "Misheard" }));
  const corrigendumId = await proposeCorrigendum(plenary.chair, plenary.recommendationId);
  const corrected = { recommendationId: await propose(table, "head-ke", draft) };
  await expectSuccess(chair.mutate("correctText", { ...corrected, expectedVersion: 1, title: "Corrected" }));
  const { wordingHash } = await taskFor(chair, roundTableId, "An idea");
  const inFrench = { ...corrected, expectedVersion: 2, locale: "FR", text: "Davantage." };
  const proposalId = await create(head, "proposeInOwnLanguage", inFrench, "proposal");
  /** Where the example input does not fit this scene. */
  const changes: Record<string, object> = {
    appoint: { role: "RAPPORTEUR" },
    arrangeConclusions: { ...arrangement, expectedVersion: 1, preamble: [{ locale: "EN", text: "We parted." }] },
    cancelRoundTable: unopened,
    confirmAnnulment: disputed,
    createPriorityRow: { roundTableId: plenary.id },
    createTopicFromIdea: { fromTopicId: topicId },
    createWebhook: { url: server.url },
    declareDecision: disputed,
    discardPrivateDraft: { draftId: await create(head, "createPrivateDraft", draft, "draft") },
    fileTranslation: { text: "Text.", recommendationId: await propose(table, "head-zm", draft) },
    forwardRecommendation: { recommendationId: table.recommendationId, agendaItemId: plenary.agendaItemId },
    publishConclusions: { leftOutIds: [table.recommendationId, ids.recommendationId] },
    markParagraph: { expectedVersion: 1 },
    moveRecommendation: { ...plain, agendaItemId: otherItem.id },
    openBallot: { amendmentId: ids.amendmentId },
    openBreakout: { agendaItemId: plenary.agendaItemId },
    openRoundTable: unopened,
    openSpeakersList: { agendaItemId: plenary.agendaItemId },
    proposeCorrigendum: { recommendationId: plenary.recommendationId, locale: "FR" },
    proposeDraft: { recommendationId: await create(head, "draftRecommendation", draft, "recommendation") },
    proposePrivateDraft: { draftId: await create(head, "createPrivateDraft", draft, "draft"), expectedVersion: 1 },
    restoreIntervention: skipped,
    reviseRecommendation: plain,
    saveTranslation: { wordingHash },
    setAgendaItemSources: { themeIds: [] },
    setPresentation: { expectedVersion: 1 },
    undoTextCorrection: corrected,
    withdrawAnnulment: disputed,
    withdrawQuestion: { questionId: await ask(head, presentationId, "When?") },
  };
  const senders = [secretariat, head, other, await conference.as("officer")];
  return { conference, senders, ids: { ...ids, corrigendumId, proposalId }, changes };
}
