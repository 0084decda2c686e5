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
import { minimalOperation, rootFields } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";
import { taskFor } from "../support/translation-desk.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
const names = (text: string): string[] => text.trim().split(/\s+/);

/** Sent last and in this order, because they take away what the others need. */
const ENDINGS = names(`
  cancelRoundTable closeConsultation withdrawQuestion withdrawComment withdrawIdea eraseText endAppointment
  handOverHead withdrawDelegate anonymisePerson closeRoundTable`);

/** What each mutation does in `buildScene()` once the audit trail is closed. */
const AFTER_TRAIL = {
  /** Some only because they find nothing to change. */
  accepted: names(`
    acceptCredentials addDelegate appoint appointCredentialsOfficer arrangeBilateralMeetings changeBreakout
    changeDelegateFunction checkIn correctName createApiToken createCalendar createPrivateDraft deleteCalendar
    discardPrivateDraft dismissCredentialsOfficer endFocus hideQuestion issueAccessCode issueAccessCodes
    markCommentsRead markIdeasRead markQuestionAnswered moveIdea openBreakout openConsultation openHallScreen
    openPoll openQuestions openSpeakersList reissueAccessCode removeEmblem reopenAgendaItem reopenAnswer
    reopenComment reopenQuestion requestBilateralMeeting restoreVotingRights revisePrivateDraft revokeAccessCodes
    saveSummaryNote setContact setExternalId setOrganisationName setQuestionAside sponsorRecommendation takeUpAgendaItem
    requestTranslation setMachineTranslation setReadingLanguage stopBreakoutTimer takeTranslationTask
    revokeEarlierAccessCodes unlinkIdentity withdrawBilateralRequest withdrawSponsorship`).concat(ENDINGS),
  /** With the reason TRAIL_CLOSED. */
  refused: names(`
    addAgendaItem addDelegations addStaff changeAgendaItem changeConference changeDelegation changeRegion changeRoundTable
    changeRules changeSeats changeStaff createRegion createRoundTable removeRegion removeRoundTable removeStaff
    reopenConference reopenRoundTable withdrawDelegation
    admitJoinRequests closeJoining openJoining refuseJoinRequests undoJoinAdmissions
    assignTranslator moveRecommendation restoreIntervention saveTranslation
    declineProposal proposeInOwnLanguage withdrawProposal
    confirmCorrigendum proposeCorrigendum withdrawCorrigendum
    agreeAmendment answerStrawPoll arrangeConclusions askQuestion callAttendance callSpeaker callTheRoll checkOut
    closeAgendaItem closeBreakout closePoll closeQuestions closeRanking closeSpeakersList closeStrawPoll
    correctAmendment correctText undoTextCorrection
    correctStrawPoll discardStrawPoll setBreakoutTimer showInBreakout
    confirmAnnulment createIdeaTopic decideCredentials declareDecision deferAgendaItem deleteIdeaTopic
    draftRecommendation editComment editIdea extendConsultation fileAmendmentTranslation fileTranslation
    focusParagraph formDraftingGroup forwardRecommendation handOverChair makeAnnouncement markParagraph
    mergeIdeaTopics namePriorities openBallot openMotion openRoundTable openStrawPoll postComment postIdea
    proposeAmendment proposeAnnulment proposeDraft proposePrivateDraft proposeRecommendation publishConclusions
    recordVoteIntention removeRecommendation renameIdeaTopic requestFloor resolveComment reviseRecommendation
    ruleOnAmendment setAgendaItemSources setPresentation skipSpeaker supportComment supportIdea suspendAgendaItem
    suspendRoundTable suspendVotingRights takePosition withdrawAmendment withdrawAnnulment withdrawRecommendation
    withdrawRequest`),
  /** Another check refuses them first, such as that for an open ballot. If you can, give a new one what it needs instead. */
  notReached: names(`
    askToJoin extendBreakoutTimer removeAgendaItem
    acceptAmendment admitToBallot answerBilateralRequest answerPoll callNextDelegation cancelBallot castSecretVote
    castVote changeAction changeAgenda changeProgramme changeVote closeBallot closeConference confirmReadIn
    continueAsSecretariat correctReferences createPriorityRow createWebhook deletePoll deletePriorityRow
    deleteWebhook disownAmendment disownRecommendation endSpeech enrolDelegates extendBallot extendTime fileThemes
    linkIdentities lockBallot markNoticesRead mergeQuestion mergeRecommendations objectToConsensus openConference
    openRanking pauseSpeaker placeReportedTopic planAction prepareConsultation preparePoll proposeReadIn
    publishThemes redeliverWebhook rejectReadIn renamePriorityRow reportPriorities reportProgress requestMailLink
    resumeRoundTable resumeSpeaker returnFromDraftingGroup revokeApiToken ruleOnAlternatives ruleOnContradiction
    ruleOnPointOfOrder saveAnswerPart sendInvitations sendReminders showPollResults showPriorityTable showQuestion
    startSpeaking stopCountdown submitAnswer supportQuestion takeChair takeUpRecommendation undoAgreement
    undoRoundTableOpening withdrawAnnouncement withdrawQuestionSupport`),
  notSent: names(
    "createConference importConference refreshSession signIn signOut startRehearsal startRoundTable stopRehearsal",
  ),
};

it("no mutation makes a closed audit trail fail, or changes a result", async () => {
  const { conference, senders, values, special } = await buildScene();
  expect(await closeTrail(conference)).toMatchObject({ code: 0 });
  const result = await downloadRows(senders[0]!, "ballot-result", values.ballotId);
  const found: Record<keyof typeof AFTER_TRAIL, string[]> = { accepted: [], refused: [], notReached: [], notSent: [] };
  const mutations = rootFields().filter(({ kind }) => kind === "mutation");
  for (const root of mutations.sort((a, b) => ENDINGS.indexOf(a.name) - ENDINGS.indexOf(b.name))) {
    const { query, variables } = minimalOperation(root, { ...values, ...special[root.name] });
    let outcome: keyof typeof found = AFTER_TRAIL.notSent.includes(root.name) ? "notSent" : "notReached";
    for (const sender of senders) {
      if (outcome !== "notReached") break;
      const { data, errors } = await sender.send(
        query.replace("__typename", "__typename ... on DomainError { reason }"),
        variables,
      );
      expect([root.name, errors]).toEqual([root.name, undefined]);
      if (data[root.name].__typename.endsWith("Success")) outcome = "accepted";
      if (data[root.name].reason === "TRAIL_CLOSED") outcome = "refused";
    }
    found[outcome].push(root.name);
  }
  expect(await verifiedTrail(server, conference.id)).toMatchObject({ closed: true, findings: [] });
  expect(await downloadRows(senders[0]!, "ballot-result", values.ballotId)).toEqual(result);
  const sorted = (lists: typeof found) => Object.entries(lists).map(([key, list]) => [key, list.toSorted()]);
  expect(sorted(found)).toEqual(sorted(AFTER_TRAIL));
}, 120_000);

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
  const comment = { recommendationId: item.recommendations[0].id, body: "Early" };
  const commentId = await create(head, "postComment", comment, "comment");
  const breakoutId = await openBreakout(secretariat, item.id);
  const ideaId = await postIdea(head, breakoutId, "Early");
  const delegationId = (await delegationsOf(secretariat, conference)).get("zm")!.id;
  await expectSuccess(secretariat.mutate("closeConference", { conferenceId: conference.id }));
  const values = {
    ...comment,
    body: "Late",
    text: "Urges.",
    agendaItemId: item.id,
    roundTableId,
    commentId,
    breakoutId,
    ideaId,
  };
  for (const name of names("postComment editComment postIdea editIdea draftRecommendation checkIn")) {
    const { variables } = minimalOperation(
      rootFields().find((root) => root.name === name)!,
      values,
    );
    expect([name, (await head.mutate(name, variables["input"] as object)).reason]).toEqual([name, "CONFERENCE_STATE"]);
  }
  const suspension = await secretariat.mutate("suspendVotingRights", { delegationId, reason: "Arrears" });
  expect(suspension.reason).toBe("CONFERENCE_STATE");
  await expectSuccess(secretariat.mutate("eraseText", { textId: ideaId }));
  await expectSuccess(secretariat.mutate("cancelRoundTable", { roundTableId, reason: "Never met" }));
  await expectSuccess(secretariat.mutate("eraseText", { textId: commentId }));
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
});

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
  const intoTopicId = await createTopic(chair, breakoutId, "Second");
  await expectSuccess(chair.mutate("openSpeakersList", { agendaItemId }));
  const request = { agendaItemId, kind: "QUESTION" };
  const skipped = { interventionId: await create(other, "requestFloor", request, "intervention") };
  await expectSuccess(chair.mutate("skipSpeaker", skipped));
  const commentId = await create(head, "postComment", { recommendationId, body: "A comment" }, "comment");
  const amendment = { recommendationId, expectedVersion: 1, kind: "ADD", text: "Adds." };
  const draft = { agendaItemId, title: "Draft", text: "Urges." };
  const person = delegates.get("alternate")!;
  const values = {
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
    intoTopicId,
    commentId,
    ...person,
    toDelegateId: person.delegateId,
    participationIds: [person.participationId],
    delegationIds: [delegationId, delegations.get("zm")!.id],
    topicIds: [topicId],
    textId: commentId,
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
    text: "Urges more.",
    locale: "EN",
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
  const corrigendum = { corrigendumId: await proposeCorrigendum(plenary.chair, plenary.recommendationId) };
  const entries = [{ delegationId, isPresent: false }];
  const corrected = { recommendationId: await propose(table, "head-ke", draft) };
  await expectSuccess(chair.mutate("correctText", { ...corrected, expectedVersion: 1, title: "Corrected" }));
  const { subjectId, wordingHash } = await taskFor(chair, roundTableId, "An idea");
  const inFrench = { ...corrected, expectedVersion: 2, locale: "FR", text: "Davantage." };
  const waiting = { proposalId: await create(head, "proposeInOwnLanguage", inFrench, "proposal") };
  const special: Record<string, object> = {
    requestTranslation: { subjectId, part: "", locale: "FR" },
    saveTranslation: { subjectId, part: "", wordingHash, locale: "FR" },
    addDelegate: { participationId: null, name: "New", function: "ADVISER" },
    appoint: { role: "RAPPORTEUR" },
    callAttendance: { entries },
    callTheRoll: { entries },
    cancelRoundTable: unopened,
    showInBreakout: { topicId: null },
    confirmAnnulment: disputed,
    correctAmendment: { wordings: [{ changeId: values.amendmentId, text: "Adds more." }] },
    correctText: { title: "Late", text: null },
    confirmCorrigendum: corrigendum,
    proposeCorrigendum: { recommendationId: plenary.recommendationId, locale: "FR", changes: [{ text: "Titre" }] },
    withdrawCorrigendum: corrigendum,
    createPriorityRow: { roundTableId: plenary.id },
    declareDecision: disputed,
    discardPrivateDraft: { draftId: await create(head, "createPrivateDraft", draft, "draft") },
    decideCredentials: { decision: "PROVISIONAL" },
    editIdea: { delegationId: null },
    fileAmendmentTranslation: { locale: "FR" },
    fileTranslation: { locale: "FR", isConformed: true, recommendationId: await propose(table, "head-zm", draft) },
    forwardRecommendation: { recommendationId: table.recommendationId, agendaItemId: null },
    markParagraph: { paragraphId: paragraphIds[0] },
    moveRecommendation: { ...plain, agendaItemId: otherItem.id },
    openRoundTable: unopened,
    proposeAmendment: { kind: "ADD" },
    proposeDraft: { recommendationId: await create(head, "draftRecommendation", draft, "recommendation") },
    proposePrivateDraft: { draftId: await create(head, "createPrivateDraft", draft, "draft") },
    proposeInOwnLanguage: inFrench,
    declineProposal: waiting,
    withdrawProposal: waiting,
    restoreIntervention: skipped,
    reviseRecommendation: plain,
    ruleOnAmendment: { isInOrder: true },
    saveSummaryNote: { expectedVersion: 0 },
    setContact: { address: "late@example.org" },
    requestFloor: { kind: "POINT_OF_ORDER", ballotId: null, recommendationId: null, amendmentId: null },
    makeAnnouncement: { texts: arrangement.preamble },
    takePosition: { stance: "OPPOSE" },
    undoTextCorrection: { ...corrected, version: 2 },
    withdrawAnnulment: disputed,
    withdrawQuestion: { questionId: await ask(head, presentationId, "When?") },
  };
  return { conference, senders: [secretariat, head, other, await conference.as("officer")], values, special };
}
