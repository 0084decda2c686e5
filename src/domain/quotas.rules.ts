/**
 * How many things people can create. The values lie above real use, and keep the queries of a round table's pages below
 * the limit of rows. docs/reference/limits.md lists them, with the quotas that single modules keep.
 * A quota that delegations share is at least three times that of one delegation, so that two cannot use it up.
 */
export const QUOTAS = {
  /** The default of the setting TEXT_QUOTA. */
  textsOfDelegation: 30,
  textsOfRoundTable: 500,
  /** Higher, so that the texts of delegations cannot keep those of the regions out of the plenary. */
  textsWithForwarded: 1_000,
  /** Of a delegation or of the staff at a round table, without those that were proposed or discarded. */
  privateDrafts: 20,
  /** To one text, without those that became amendments. */
  proposalsOfDelegation: 100,
  waitingProposals: 300,
  /** Of a text, with undone ones. */
  editorialCorrections: 200,
  /** What one of them may take out, and put in. More than that is a matter for the room. */
  correctedCharacters: 500,
  /** On one agenda item, with withdrawn ones. */
  ideasOfDelegation: 100,
  ideasOfBreakout: 5_000,
  topicsOfBreakout: 50,
  reportsOfRoundTable: 3,
  priorityRows: 100,
  strawPolls: 200,
  /** With the 60 round tables of a conference file, they stay within the cursors of `conferenceEvents`. */
  draftingGroups: 40,
  /** With those that have ended. */
  seatsOfRoundTable: 1_000,
  /** Of one rule set in a series. */
  versionsOfRules: 500,
  floorRequestsOfDelegation: 30,
  floorRequestsOfRoundTable: 2_000,
  votesOfPerson: 1_000,
  ballots: 2_000,
  readIns: 2_000,
  attendanceCalls: 500,
  delegatesEverAdded: 500,
  delegatesOfConference: 8_000,
  credentialDecisions: 20,
  votingRightRecords: 100,
  appointmentsOfPerson: 90,
  actionsOfCountry: 500,
  /** Of a person. A further notice is not refused, but displaces the oldest one. */
  noticesOfKind: 50,
  announcements: 300,
} as const;

/**
 * What the amendments to one text can hold together. `own`: those of a delegation, unless the round table has adopted
 * them. `open`: those of all delegations that are not settled. `stored`: all, because pages and records list them.
 */
export const AMENDMENT_QUOTAS = {
  amendments: { own: 100, open: 300, stored: 1_000 },
  changes: { own: 1_000, open: 3_000, stored: 5_000 },
  /** The changed phrases. A page loads up to three pieces for each. */
  phrases: { own: 10_000, open: 30_000, stored: 30_000 },
  characters: { own: 1_000_000, open: 3_000_000, stored: 5_000_000 },
} as const;

export const RATE_MINUTES = 10;

/** How often something can be done at one round table in `RATE_MINUTES`. The rate of comments is the setting COMMENT_RATE. */
export const RATES = {
  /** Of a delegation: new texts, versions, amendments and sponsorships together. */
  drafting: 300,
  /** Of a delegation: ideas, their changes, support that is taken back, topics, rankings, priorities, showing and timers together. */
  ideas: 300,
  strawPollAnswers: 100,
  /** Of a delegation, or of a member of staff who notes them. */
  positions: 600,
  /** Of the chair: taking up, marking and reopening paragraphs together. */
  paragraphSteps: 2_000,
  floorRequests: 100,
  /** Of a member of staff: what they enter for delegations, except ideas, texts, amendments, positions and votes. */
  spokenEntries: 600,
  /** Of a delegation: supporting, resolving and reopening comments together. */
  commentReactions: 300,
  /** Of a person, so that nobody can keep a colleague from voting. */
  checkIns: 100,
} as const;
