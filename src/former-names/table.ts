/**
 * The names that a release had and the code no longer uses, each with the name that replaces it. Never remove an entry:
 * programs that were written against a release keep working.
 */

/** Current names by former name. */
export type Renames = Readonly<Record<string, string>>;

const IDEMPOTENCY_KEY: Renames = { clientMutationId: "idempotencyKey" };
const DISCLOSURE: Renames = { papers: "minimumPapers", outside: "minimumDissent", repeats: "repeatDifference" };
const REHEARSAL_SIZE: Renames = { delegations: "delegationCount", rounds: "agendaItemsPerRoundTable" };

/** The fields of object types. `tally.for` is a field of a field. */
export const FORMER_FIELDS: Readonly<Record<string, Renames>> = {
  AdmittedToBallotEvent: { entry: "eligibleDelegation" },
  AgendaItem: { minutes: "plannedMinutes" },
  AmendmentAcceptedEvent: { complete: "isAcceptedByAll" },
  AmendmentRuledEvent: { inOrder: "isInOrder" },
  AttendanceCalledEvent: { rollCall: "attendanceCall" },
  Ballot: { roll: "eligibleDelegations", calls: "calledDelegations" },
  BallotRecount: { agrees: "isConsistent" },
  BodyRules: { languageGate: "hasLanguageGate" },
  Conference: { countriesAttended: "attendingCountryCount", officialsAttended: "attendingOfficialCount" },
  ConferencePreview: {
    agendaItems: "agendaItemCount",
    delegations: "delegationCount",
    people: "personCount",
    recommendations: "recommendationCount",
    roundTables: "roundTableCount",
  },
  Decision: {
    abstentions: "tally.abstain",
    eligible: "eligibleCount",
    members: "memberCount",
    objections: "objectionCount",
    papers: "paperCount",
    presentAtClose: "presentCountAtClose",
    presentAtOpen: "presentCountAtOpen",
    votesAgainst: "tally.against",
    votesFor: "tally.for",
  },
  DecisionProof: { silent: "silentCount" },
  DelegateCheckedInEvent: { present: "presentCount" },
  DelegateCheckedOutEvent: { present: "presentCount" },
  Disclosure: DISCLOSURE,
  DisclosureRule: DISCLOSURE,
  Mutation: { callTheRoll: "callAttendance" },
  ParagraphChange: { moved: "isMoved" },
  QuorumNotMet: { members: "baseCount", present: "presentCount", required: "requiredCount" },
  QuorumRule: { strict: "isStrict" },
  QuorumState: { base: "baseCount", present: "presentCount", required: "requiredCount" },
  Recount: { agrees: "isConsistent", decisions: "decisionCount" },
  Rehearsal: { ...REHEARSAL_SIZE, deeds: "mutationCount", errors: "errorCount", share: "progress", words: "message" },
  RevokeAccessCodesSuccess: { revoked: "revokedCount" },
  RoundTable: { present: "presentCount", rollCalls: "attendanceCalls" },
  RuleSet: {
    allowVoteChange: "allowsVoteChange",
    lateAdmission: "allowsLateAdmission",
    subAmendments: "allowsSubAmendments",
  },
  TooFewSponsors: { required: "requiredCount", sponsors: "sponsorCount" },
  Trail: { lag: "lagSeconds" },
  TranslationFiledEvent: { conformed: "isConformed" },
  Viewer: { facilitates: "facilitatedRoundTables" },
  VoteCastEvent: { entry: "eligibleDelegation" },
  VoteChangedEvent: { entry: "eligibleDelegation" },
};

/** The fields of the inputs of mutations. */
export const FORMER_INPUT_FIELDS: Readonly<Record<string, Renames>> = {
  AddDelegateInput: IDEMPOTENCY_KEY,
  CastSecretVoteInput: IDEMPOTENCY_KEY,
  CastVoteInput: IDEMPOTENCY_KEY,
  ChangeVoteInput: IDEMPOTENCY_KEY,
  DraftRecommendationInput: IDEMPOTENCY_KEY,
  ExtendTimeInput: IDEMPOTENCY_KEY,
  FileTranslationInput: { conformed: "isConformed" },
  ForwardRecommendationInput: IDEMPOTENCY_KEY,
  ImportConferenceInput: IDEMPOTENCY_KEY,
  MergeRecommendationsInput: IDEMPOTENCY_KEY,
  OpenBallotInput: IDEMPOTENCY_KEY,
  PostCommentInput: IDEMPOTENCY_KEY,
  ProposeAmendmentInput: IDEMPOTENCY_KEY,
  ProposeReadInInput: IDEMPOTENCY_KEY,
  ProposeRecommendationInput: IDEMPOTENCY_KEY,
  RequestFloorInput: IDEMPOTENCY_KEY,
  RuleOnAmendmentInput: { inOrder: "isInOrder" },
  StartRehearsalInput: REHEARSAL_SIZE,
};

export interface FormerType {
  readonly current: string;
  /** The fields that have the same name in both types. */
  readonly kept?: readonly string[];
  readonly renamed?: Renames;
}

/** Types that only former fields lead to. Each is a type of its own, so its `__typename` is the former one. */
export const FORMER_TYPES: Readonly<Record<string, FormerType>> = {
  CallTheRollInput: { current: "CallAttendanceInput", kept: ["entries", "roundTableId"], renamed: IDEMPOTENCY_KEY },
  CallTheRollResult: { current: "CallAttendanceResult" },
  CallTheRollSuccess: { current: "CallAttendanceSuccess", renamed: { rollCall: "attendanceCall" } },
  RollCall: {
    current: "AttendanceCall",
    kept: ["at", "calledBy", "id", "number"],
    renamed: { answers: "entries", members: "memberCount", present: "presentCount" },
  },
  RollCallAnswer: { current: "AttendanceEntry", kept: ["delegation", "isPresent", "note"] },
  RollCallEntry: { current: "CalledDelegation", kept: ["calledAt", "delegation", "number"] },
  RollCallEntryInput: { current: "AttendanceEntryInput", kept: ["delegationId", "isPresent", "note"] },
  RollEntry: {
    current: "EligibleDelegation",
    kept: ["admittedAt", "ballot", "callOrder", "delegation", "hasVoted", "vote"],
    renamed: { presentAtClose: "wasPresentAtClose", presentAtOpen: "wasPresentAtOpen" },
  },
};

/**
 * Types that current fields lead to, such as events. An object has only one `__typename`, so each is an interface of the
 * current type: fragments on the former name still match.
 */
export const FORMER_INTERFACES: Readonly<Record<string, FormerType>> = {
  RollCalledEvent: { current: "AttendanceCalledEvent", kept: ["quorum"], renamed: { rollCall: "attendanceCall" } },
};

export const FORMER_VARIABLES: Renames = { BOARD: "WEB" };
