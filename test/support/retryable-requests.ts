import { FILE } from "../releases/conference.mjs";
import { Client } from "./client.js";
import type { Values } from "./valid-input.js";

/**
 * Sends the example input of a mutation with `changes`. Returns `fields` of its success, or null if the server's release
 * lacks the mutation. Later examples use the ids in the result: that of `ballot { id }` becomes their `ballotId`.
 */
export type Send = (by: Client, mutation: string, changes?: object, fields?: string) => Promise<any>;

/** Releases clean this differently: a soft hyphen, a ligature, a space without width and a separate accent. */
const PASTED = " Co\u00adoperation of\ufb01ces\u200b in Lome\u0301 ";

const TEXTS = [
  { text: "Urges members to train.\r\nThis includes police." },
  { text: `5. Urges ${PASTED}\n\n7. Requests a report under paragraph 5.` },
  { text: "Recalling the floods,\n\nDecides:\n\n(a) to measure;\n\n(b) to warn." },
  { paragraphs: ["PREAMBULAR", "OPERATIVE"].map((kind) => ({ kind, text: PASTED })) },
];

const ADDITION = { kind: "ADD", paragraphId: undefined, text: `Opens${PASTED}` };

type Sitting = Awaited<ReturnType<typeof openSitting>>;

/**
 * Holds a conference with the mutations that need pasted text, a certain sender or earlier steps. It adds the ids of its
 * sitting to `ids`, with which `send` fills the examples.
 */
export async function sendRetryableRequests(send: Send, ids: Values, administrator: Client): Promise<Sitting> {
  await changeStructure(send, ids, administrator);
  const sitting = await openSitting(send, administrator);
  const { roundTableId, agendaItemId, delegationIds } = sitting;
  Object.assign(ids, { roundTableId, agendaItemId, delegationId: delegationIds[0] });
  await prepare(send, sitting);
  await discuss(send, sitting);
  await gatherIdeas(send, sitting);
  await decide(send, sitting, await draft(send, sitting));
  await correct(send, sitting);
  return sitting;
}

/** Uses a conference of its own, because it closes it. */
async function changeStructure(send: Send, ids: Values, administrator: Client): Promise<void> {
  const title = PASTED;
  if (!(await send(administrator, "startRoundTable", { title, chairName: PASTED }, "conference { id }"))) return;
  const { accessCode } = await send(administrator, "createConference", { title }, "conference { id } accessCode");
  const secretariat = await new Client(administrator.url).signIn(accessCode);
  await send(secretariat, "changeConference", { title: `More${PASTED}` });
  await send(secretariat, "changeRules", { title });
  // For what is removed later, because no retry could return it.
  const noKey = { idempotencyKey: undefined };
  await send(secretariat, "createRegion", noKey, "region { id }");
  await send(secretariat, "createRoundTable", noKey, "roundTable { id }");
  for (const mutation of ["removeRoundTable", "removeRegion"]) await send(secretariat, mutation);
  await send(secretariat, "createRegion", { name: PASTED }, "region { id }");
  ids["delegationId"] = (await send(secretariat, "addDelegations", {}, "delegations { id }")).delegations[0].id;
  await send(secretariat, "createRoundTable", { title }, "roundTable { id }");
  await send(secretariat, "addAgendaItem", noKey, "agendaItem { id }");
  await send(secretariat, "removeAgendaItem");
  await send(secretariat, "addAgendaItem", { title }, "agendaItem { id }");
  await send(secretariat, "addStaff", { name: PASTED }, "participation { id }");
  await send(secretariat, "changeDelegation", { bureau: PASTED });
  for (const mutation of ["openJoining", "closeJoining", "openRoundTable", "closeRoundTable", "closeConference"])
    await send(secretariat, mutation);
  await send(secretariat, "reopenConference", { reason: PASTED });
  await send(secretariat, "reopenRoundTable", { reason: PASTED });
  await send(secretariat, "changeSeats");
  const guest = { ...noKey, delegations: [{ organisation: "Guests" }] };
  const { delegations } = await send(secretariat, "addDelegations", guest, "delegations { id }");
  await send(secretariat, "withdrawDelegation", { delegationId: delegations[0].id });
}

async function openSitting(send: Send, administrator: Client) {
  const plenary = { ...FILE.roundTables[0], agenda: [{ title: "Texts", kind: "DECISION" }] };
  const regional = { ref: "danube", code: "DA", kind: "REGIONAL", region: "DANUBE", title: "Danube", seats: "REGION" };
  const file = JSON.stringify({
    ...FILE,
    series: { code: "RETRIES", title: "Retries" },
    delegations: FILE.delegations.slice(0, 3),
    roundTables: [plenary, { ...plenary, ...regional }],
  });
  const imported = await send(
    administrator,
    "importConference",
    { file },
    "conference { id } access { name accessCode }",
  );
  const signIn = (code: string): Promise<Client> => new Client(administrator.url).signIn(code);
  const chair = await signIn(imported.access.find(({ name }: any) => name === "Secretariat").accessCode);
  const conferenceId: string = imported.conference.id;
  const { data } = await chair.send(`{ conference(id: "${conferenceId}") { roundTables { id kind agendaItems { id } }
    participants(first: 20) { edges { node { id delegate { id delegation { id } } } } } } }`);
  const people: any[] = data.conference.participants.edges
    .map(({ node }: any) => node)
    .filter((one: any) => one.delegate);
  const heads: Client[] = [];
  for (const { id } of people)
    heads.push(await signIn((await send(chair, "issueAccessCode", { participationId: id }, "accessCode")).accessCode));
  const [last, first] = ["PLENARY", "REGIONAL"].map((kind) => {
    const { id, agendaItems } = data.conference.roundTables.find((one: any) => one.kind === kind);
    return { roundTableId: id as string, agendaItemId: agendaItems[0].id as string };
  });
  const delegationIds: string[] = people.map(({ delegate }) => delegate.delegation.id);
  const entries = delegationIds.map((delegationId) => ({ delegationId, isPresent: true, note: PASTED }));
  for (const { roundTableId, agendaItemId } of [last!, first!]) {
    await send(chair, "openRoundTable", { roundTableId });
    for (const head of heads) await send(head, "checkIn", { roundTableId });
    await send(chair, "callTheRoll", { roundTableId, entries }, "rollCall { id }");
    await send(chair, "callAttendance", { roundTableId, entries }, "attendanceCall { id }");
    await send(chair, "takeUpAgendaItem", { agendaItemId });
  }
  const delegateId: string = people[0].delegate.id;
  return { ...first!, plenary: last!, chair, heads, head: heads[0]!, delegateId, delegationIds };
}

async function prepare(send: Send, { chair }: Sitting): Promise<void> {
  await send(chair, "addDelegate", { name: PASTED }, "delegate { id }");
  const consultation = {
    title: PASTED,
    titleTranslations: [{ locale: "FR", text: `Les${PASTED}` }],
    questions: [{ kind: "TEXT", text: PASTED.replace("\u00ad", "") }],
  };
  await send(chair, "prepareConsultation", consultation, "consultation { id }");
  await send(chair, "createWebhook", { url: chair.url, eventTypes: ["BALLOT_ANNULLED"] }, "webhook { id }");
  await send(chair, "makeAnnouncement", { texts: [{ locale: "EN", text: PASTED }] });
  await send(chair, "sendInvitations", { participationIds: undefined, status: "NOT_INVITED" });
}

async function discuss(send: Send, { chair, head }: Sitting): Promise<void> {
  await send(chair, "openSpeakersList", { seconds: 600 });
  await send(head, "requestFloor", {}, "intervention { id }");
  await send(chair, "callSpeaker");
  await send(chair, "extendTime");
  await send(chair, "openStrawPoll", { question: PASTED, locale: "EN", options: [PASTED, "No"] });
  await send(chair, "setPresentation", { abstract: PASTED, speakers: [{ name: PASTED }] }, "presentation { id }");
  await send(chair, "preparePoll", { question: PASTED, options: [PASTED, "No"] });
  await send(chair, "openQuestions");
  await send(head, "askQuestion", { text: PASTED });
}

async function gatherIdeas(send: Send, { chair, head, plenary }: Sitting): Promise<void> {
  if (!(await send(chair, "openBreakout", {}, "breakout { id }"))) return;
  for (const title of [PASTED, "Locks"]) {
    const { idea } = await send(head, "postIdea", { body: title }, "idea { id }");
    await send(chair, "createIdeaTopic", { title, ideaIds: [idea.id] }, "topic { id }");
  }
  await send(chair, "setBreakoutTimer");
  await send(chair, "extendBreakoutTimer");
  await send(chair, "openRanking", { priorityCount: 1 }, "ranking { id }");
  await send(chair, "createPriorityRow", { roundTableId: plenary.roundTableId, title: PASTED, locale: "EN" });
}

/** Returns the ids of three texts without amendments. */
async function draft(send: Send, { chair, head, heads, delegationIds }: Sitting): Promise<string[]> {
  const ids: string[] = [];
  for (const text of TEXTS) {
    const input = { title: PASTED, text: undefined, paragraphs: undefined, ...text };
    await send(head, "draftRecommendation", input, "recommendation { id }");
    await send(head, "createPrivateDraft", input);
    ids.push((await send(head, "proposeRecommendation", input, "recommendation { id }")).recommendation.id);
  }
  await send(head, "postComment", { body: PASTED }, "comment { id }");
  await send(head, "editComment", { body: `More${PASTED}` });
  await send(heads[1]!, "proposeAmendment", ADDITION, "amendment { id }");
  await send(chair, "agreeAmendment");
  await send(chair, "formDraftingGroup", { delegationIds });
  await send(chair, "returnFromDraftingGroup");
  return ids.slice(0, -1);
}

async function decide(send: Send, { chair, head, heads, delegateId, plenary }: Sitting, ids: string[]): Promise<void> {
  const terms = { question: PASTED, closesAt: new Date(Date.now() + 1_800_000) };
  const adopt = async (recommendationId: string): Promise<void> => {
    await send(chair, "openBallot", { ...terms, recommendationId }, "ballot { id }");
    await send(chair, "extendBallot");
    await send(chair, "proposeReadIn", { delegateId });
    for (const voter of heads) await send(voter, "castVote");
    await send(head, "changeVote");
    await send(chair, "closeBallot");
    await send(chair, "declareDecision");
  };
  const recommendationIds: string[] = [];
  for (const recommendationId of ids.slice(0, 2)) {
    await adopt(recommendationId);
    const input = { recommendationId, agendaItemId: plenary.agendaItemId };
    recommendationIds.push((await send(chair, "forwardRecommendation", input, "forwarded { id }")).forwarded.id);
  }
  const merging = { agendaItemId: plenary.agendaItemId, recommendationIds, title: PASTED };
  const conclusionId = (await send(chair, "mergeRecommendations", merging, "recommendation { id }")).recommendation.id;
  await adopt(conclusionId);
  await send(chair, "openBallot", { ...terms, recommendationId: ids[2], mode: "ROLL_CALL" }, "ballot { id }");
  await send(chair, "callNextDelegation");
  await send(chair, "cancelBallot");
  const motion = { recommendationId: ids[2], kind: "NO_ACTION", paragraphIds: undefined };
  await send(chair, "openMotion", motion, "motion { id }");
  await send(chair, "arrangeConclusions");
  await send(chair, "publishConclusions");
  await send(head, "planAction", { conclusionId, text: PASTED, agency: PASTED }, "action { id }");
  await send(head, "reportProgress", { text: PASTED });
}

async function correct(send: Send, { chair, head, plenary }: Sitting): Promise<void> {
  if (!(await send(chair, "proposeCorrigendum", { reason: PASTED }, "corrigendum { id }"))) return;
  await send(head, "proposeRecommendation", { agendaItemId: plenary.agendaItemId }, "recommendation { id }");
  await send(chair, "changeConference", { timeZone: undefined, workingLanguages: ["EN", "FR"] });
  await send(head, "proposeInOwnLanguage", { text: PASTED }, "proposal { id }");
  await send(chair, "proposeAmendment", { ...ADDITION, isChairsProposal: true }, "amendment { id }");
  await send(chair, "correctAmendment", {}, "amendment { id }");
  await send(chair, "correctText", { title: PASTED });
}
