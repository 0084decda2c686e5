import { FILE } from "../../releases/conference.mjs";
import { Client } from "./client.js";

/** Sends a mutation and returns `fields` of its success, or null if the server's release lacks the mutation. */
export type Send = (by: Client, mutation: string, input: object, fields?: string) => Promise<any>;

/** Releases clean this differently: a soft hyphen, a ligature, a space without width and a separate accent. */
const PASTED = " Co\u00adoperation of\ufb01ces\u200b in Lome\u0301 ";

const TEXTS = [
  { text: "Urges members to train.\r\nThis includes police." },
  { text: `5. Urges ${PASTED}\n\n7. Requests a report under paragraph 5.` },
  { text: "Recalling the floods,\n\nDecides:\n\n(a) to measure;\n\n(b) to warn." },
  { paragraphs: ["PREAMBULAR", "OPERATIVE"].map((kind) => ({ kind, text: PASTED })) },
];

type Sitting = Awaited<ReturnType<typeof openSitting>>;

/** Holds a conference that uses every mutation with an idempotency key. */
export async function sendRetryableRequests(send: Send, administrator: Client): Promise<Sitting> {
  const sitting = await openSitting(send, administrator);
  await prepare(send, sitting);
  await discuss(send, sitting);
  await gatherIdeas(send, sitting);
  await decide(send, sitting, await draft(send, sitting));
  return sitting;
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
  return { ...first!, plenary: last!, conferenceId, chair, heads, head: heads[0]!, delegateId, delegationIds };
}

async function prepare(send: Send, { chair, conferenceId, delegationIds }: Sitting): Promise<void> {
  await send(
    chair,
    "addDelegate",
    { delegationId: delegationIds[0], name: PASTED, function: "ADVISER" },
    "delegate { id }",
  );
  const consultation = {
    conferenceId,
    expectedVersion: 0,
    title: PASTED,
    titleTranslations: [{ locale: "FR", text: `Les${PASTED}` }],
    closesAt: new Date(Date.now() + 86_400_000),
    questions: [{ kind: "TEXT", text: PASTED.replace("\u00ad", "") }],
  };
  await send(chair, "prepareConsultation", consultation, "consultation { id }");
  await send(
    chair,
    "createWebhook",
    { conferenceId, url: chair.url, eventTypes: ["BALLOT_ANNULLED"] },
    "webhook { id }",
  );
  await send(chair, "makeAnnouncement", { conferenceId, texts: [{ locale: "EN", text: PASTED }] });
  await send(chair, "sendInvitations", { conferenceId, status: "NOT_INVITED" });
  await send(chair, "sendReminders", { conferenceId });
}

async function discuss(send: Send, { chair, head, agendaItemId }: Sitting): Promise<void> {
  await send(chair, "openSpeakersList", { agendaItemId, seconds: 600 });
  const { intervention } = await send(head, "requestFloor", { agendaItemId, kind: "STATEMENT" }, "intervention { id }");
  await send(chair, "callSpeaker", { agendaItemId });
  await send(chair, "extendTime", { interventionId: intervention.id, seconds: 30 });
  await send(chair, "openStrawPoll", { agendaItemId, question: PASTED, locale: "EN", options: [PASTED, "No"] });
  const talk = { agendaItemId, expectedVersion: 0, form: "KEYNOTE", abstract: PASTED, speakers: [{ name: PASTED }] };
  const presentationId = (await send(chair, "setPresentation", talk, "presentation { id }"))?.presentation.id;
  await send(chair, "preparePoll", { presentationId, kind: "CHOICE", question: PASTED, options: [PASTED, "No"] });
  await send(chair, "openQuestions", { presentationId });
  await send(head, "askQuestion", { presentationId, text: PASTED, isNamed: true });
}

async function gatherIdeas(send: Send, { chair, head, agendaItemId, plenary }: Sitting): Promise<void> {
  const locale = "EN";
  const breakoutId = (await send(chair, "openBreakout", { agendaItemId, question: "Why?", locale }, "breakout { id }"))
    ?.breakout.id;
  if (!breakoutId) return;
  for (const title of [PASTED, "Locks"]) {
    const { idea } = await send(
      head,
      "postIdea",
      { breakoutId, kind: "CHALLENGE", locale, body: title },
      "idea { id }",
    );
    await send(chair, "createIdeaTopic", { breakoutId, title, locale, ideaIds: [idea.id] }, "topic { id }");
  }
  await send(chair, "setBreakoutTimer", { breakoutId, seconds: 300 });
  await send(chair, "extendBreakoutTimer", { breakoutId, seconds: 60 });
  await send(chair, "openRanking", { breakoutId, priorityCount: 1 }, "ranking { id }");
  await send(chair, "createPriorityRow", { roundTableId: plenary.roundTableId, title: PASTED, locale });
}

/** Returns the ids of three texts without amendments. */
async function draft(send: Send, { chair, head, heads, agendaItemId, delegationIds }: Sitting): Promise<string[]> {
  const ids: string[] = [];
  for (const text of TEXTS) {
    const input = { agendaItemId, title: PASTED, ...text };
    ids.push((await send(head, "proposeRecommendation", input, "recommendation { id }")).recommendation.id);
    await send(head, "draftRecommendation", input, "recommendation { id }");
    await send(head, "createPrivateDraft", input);
  }
  const recommendationId = ids.pop();
  const { comment } = await send(head, "postComment", { recommendationId, body: PASTED }, "comment { id }");
  await send(head, "editComment", { commentId: comment.id, body: `More${PASTED}` });
  const addition = { recommendationId, expectedVersion: 1, kind: "ADD", text: `Opens${PASTED}` };
  const { amendment } = await send(heads[1]!, "proposeAmendment", addition, "amendment { id }");
  await send(chair, "agreeAmendment", { amendmentId: amendment.id });
  await send(chair, "formDraftingGroup", { recommendationId, delegationIds });
  await send(chair, "returnFromDraftingGroup", { recommendationId });
  return ids;
}

async function decide(send: Send, sitting: Sitting, ids: string[]): Promise<void> {
  const { chair, head, heads, conferenceId, delegateId, plenary } = sitting;
  const open = async (recommendationId: string, mode: string): Promise<string> =>
    (await send(chair, "openBallot", { recommendationId, mode, question: PASTED, closesAt }, "ballot { id }")).ballot
      .id;
  const closesAt = new Date(Date.now() + 1_800_000);
  const adopt = async (recommendationId: string): Promise<void> => {
    const ballotId = await open(recommendationId, "RECORDED");
    await send(chair, "extendBallot", { ballotId, seconds: 30 });
    await send(chair, "proposeReadIn", { ballotId, delegateId, choice: "FOR" });
    for (const voter of heads) await send(voter, "castVote", { ballotId, choice: "FOR" });
    await send(head, "changeVote", { ballotId, choice: "ABSTAIN" });
    await send(chair, "closeBallot", { ballotId });
    await send(chair, "declareDecision", { ballotId });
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
  const ballotId = await open(ids[2]!, "ROLL_CALL");
  await send(chair, "callNextDelegation", { ballotId });
  await send(chair, "cancelBallot", { ballotId, reason: "Too early" });
  await send(chair, "openMotion", { recommendationId: ids[2], kind: "NO_ACTION", mode: "RECORDED" }, "motion { id }");
  const preamble = [{ locale: "EN", text: "The meeting has agreed." }];
  await send(chair, "arrangeConclusions", {
    conferenceId,
    expectedVersion: 0,
    preamble,
    recommendationIds: [conclusionId],
  });
  await send(chair, "publishConclusions", { conferenceId });
  const actionId = (await send(head, "planAction", { conclusionId, text: PASTED, agency: PASTED }, "action { id }"))
    ?.action.id;
  await send(head, "reportProgress", { actionId, audience: "ALL", status: "DONE", text: PASTED });
}
