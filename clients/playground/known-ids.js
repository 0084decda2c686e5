/** Fields of a response and the placeholder that their `id` replaces. */
const SOURCES = {
  conferences: "conferenceId",
  conference: "conferenceId",
  regions: "regionId",
  region: "regionId",
  facilitatedRoundTables: "roundTableId",
  roundTables: "roundTableId",
  roundTable: "roundTableId",
  agendaItems: "agendaItemId",
  agendaItem: "agendaItemId",
  plenaryItem: "plenaryItemId",
  recommendations: "recommendationId",
  recommendation: "recommendationId",
  paragraphs: "paragraphId",
  amendments: "amendmentId",
  comment: "commentId",
  comments: "commentId",
  breakout: "breakoutId",
  ideas: "ideaId",
  idea: "ideaId",
  topics: "topicId",
  topic: "topicId",
  ranking: "rankingId",
  reportedTopics: "reportedTopicId",
  rows: "rowId",
  strawPoll: "strawPollId",
  amendment: "amendmentId",
  draft: "draftId",
  openBallots: "ballotId",
  ballots: "ballotId",
  ballot: "ballotId",
  options: "optionId",
  readIns: "readInId",
  readIn: "readInId",
  queue: "interventionId",
  speaker: "interventionId",
  intervention: "interventionId",
  delegations: "delegationId",
  delegation: "delegationId",
  delegates: "delegateId",
  participation: "participationId",
  rehearsal: "rehearsalId",
  presentation: "presentationId",
  proposal: "proposalId",
  waitingProposals: "proposalId",
  questions: "questionId",
  question: "questionId",
  polls: "pollId",
  preparedPolls: "pollId",
  poll: "pollId",
  consultations: "consultationId",
  consultation: "consultationId",
  themes: "themeId",
  webhooks: "webhookId",
  webhook: "webhookId",
  deliveries: "deliveryId",
  conclusions: "conclusionId",
  corrigendum: "corrigendumId",
  apiToken: "apiTokenId",
  notices: "noticeId",
  announcement: "announcementId",
  myActions: "actionId",
  action: "actionId",
  appointment: "appointmentId",
  shiftedReferences: "referenceId",
  joinRequests: "joinRequestId",
};
/** Fields of a response that contain a code: the field of the code, and its placeholder. */
const CODES = {
  createConference: ["accessCode", "chairCode"],
  startRoundTable: ["accessCode", "chairCode"],
  joining: ["code", "joiningCode"],
  askToJoin: ["secret", "joinSecret"],
};
const IN_PROGRESS = new Set(["IN_SESSION", "OPEN", "UNDER_DISCUSSION", "PROPOSED"]);
const isInProgress = (entry) => IN_PROGRESS.has(entry?.state);
/** The examples that return each id. */
export const SOURCE_OF = {
  refreshToken: "SignIn",
  chairCode: "CreateConference or StartRoundTable",
  joiningCode: "StartRoundTable or OpenJoining",
  joinSecret: "AskToJoin",
  joinRequestId: "JoinRequests",
  conferenceId: "RoundTables or Conferences",
  regionId: "CreateRegion or Structure",
  roundTableId: "RoundTables or Regions",
  liveCursor: "RoundTables or Regions",
  agendaItemId: "RoundTables or Room",
  plenaryItemId: "SplitByRegion",
  recommendationId: "ProposeRecommendation or Room",
  otherRecommendationId: "Room",
  paragraphId: "Text",
  amendmentId: "ProposeAmendment or VotingOrder",
  otherAmendmentId: "ProposeAmendment or VotingOrder",
  referenceId: "ShiftedReferences",
  draftId: "CreatePrivateDraft",
  commentId: "PostComment or CommentThreads",
  breakoutId: "OpenBreakout or Breakouts",
  ideaId: "PostIdea or Breakouts",
  topicId: "CreateIdeaTopic or Breakouts",
  otherTopicId: "CreateIdeaTopic",
  rankingId: "OpenRanking or Breakouts",
  reportedTopicId: "RegionPriorities",
  rowId: "CreatePriorityRow or RegionPriorities",
  strawPollId: "OpenStrawPoll or StrawPollNow",
  ballotId: "LiveMyRoundTable or Room",
  noticeId: "Notices",
  announcementId: "MakeAnnouncement",
  optionId: "SecretBallotPaper",
  readInId: "ProposeReadIn or BallotConduct",
  interventionId: "SpeakersLists or RequestFloor",
  delegationId: "Me (your own) or Room",
  otherDelegationId: "Me (as two delegates in turn)",
  delegateId: "BallotConduct",
  alternateId: "BallotConduct or Accreditation",
  participationId: "Accreditation",
  appointmentId: "Appoint",
  rehearsalId: "StartRehearsal or Rehearsal",
  presentationId: "SetPresentation or Presentations",
  proposalId: "ProposeInOwnLanguage or WaitingProposals",
  questionId: "AskQuestion or Presentations",
  otherQuestionId: "AskQuestion or Presentations",
  pollId: "PreparePoll or Presentations",
  consultationId: "PrepareConsultation or Consultations",
  themeId: "Consultations",
  webhookId: "CreateWebhook or Webhooks",
  deliveryId: "Webhooks",
  conclusionId: "FollowUp",
  corrigendumId: "ProposeCorrigendum",
  apiTokenId: "CreateApiToken",
  actionId: "PlanAction or FollowUp",
};
const known = new Map();

/** Call this when another person signs in, because that person may see other objects. */
export function forgetIds() {
  known.clear();
}

/** Stores the ids in a response, so that a person can run the examples in order without copying ids. */
export function rememberIds(value) {
  if (value === null || typeof value !== "object") return;
  if (Array.isArray(value)) {
    value.forEach(rememberIds);
    // The ids in the preferred entry are stored last, so they replace those of the other entries.
    return rememberIds(preferredOf(value));
  }
  for (const name of ["liveCursor", "refreshToken"]) remember(name, value[name]);
  if (value.function === "ALTERNATE" && value.id) known.set("alternateId", value.id);
  for (const [field, child] of Object.entries(value)) {
    const [code, placeholder] = Object.hasOwn(CODES, field) ? CODES[field] : [];
    if (code) remember(placeholder, child?.[code]);
    const name = SOURCES[field];
    const entries = child?.edges?.map(({ node }) => node) ?? child;
    const chosen = Array.isArray(entries) ? preferredOf(entries) : entries;
    const others = Array.isArray(entries) ? entries.filter((one) => one !== chosen && isInProgress(one)) : [];
    if (name) for (const one of [...others.reverse(), chosen]) remember(name, one?.[name] ?? one?.id);
    rememberIds(entries);
  }
}

/** The previous recommendation, amendment, question, topic and delegation are kept too, for operations that need two. */
function remember(name, id) {
  if (typeof id !== "string") return;
  const before = known.get(name);
  const other = {
    recommendationId: "otherRecommendationId",
    amendmentId: "otherAmendmentId",
    questionId: "otherQuestionId",
    topicId: "otherTopicId",
    delegationId: "otherDelegationId",
  }[name];
  if (other && before && before !== id) known.set(other, before);
  known.set(name, id);
}

/** Returns the entry of a list that is in progress, else one that the next examples can use, else the first. */
function preferredOf(entries) {
  const useful = (one) =>
    one?.isArranged ||
    one?.isPresent ||
    one?.wasPresentAtOpen ||
    one?.kind === "OPERATIVE" ||
    one?.recommendations?.length > 0;
  return entries.find(isInProgress) ?? entries.find(useful) ?? entries[0];
}

/** Replaces placeholders such as `<ballotId>` with stored ids. Also returns the replaced and the unknown placeholders. */
export function fillIn(variables) {
  const filled = new Map();
  const missing = [];
  const text = JSON.stringify(variables ?? {}).replace(/"<(\w+)>"/g, (placeholder, name) => {
    const id = known.get(name);
    if (id === undefined) {
      missing.push(name);
      return placeholder;
    }
    filled.set(name, id);
    return JSON.stringify(id);
  });
  return { variables: filled.size > 0 ? JSON.parse(text) : variables, filled, missing };
}
