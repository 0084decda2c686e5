/**
 * The core of the API: what regions, round tables, agenda items, recommendations, comments and votes need. It is a view of
 * the one schema. `npm run schema` writes schema/core.graphql from this file, and the reference opens on it.
 */

/** The root fields in the order of use, each with a summary for the first page of the reference. */
export const CORE_OPERATIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Sign in and watch": {
    "Mutation.signIn": "Exchanges an access code for tokens.",
    "Query.viewer": "Who is signed in, and for which delegation.",
    "Subscription.liveMyRoundTable": "The round table where you are, with your votes, kept current.",
    "Subscription.liveRoundTable": "One round table, kept current.",
    "Mutation.refreshSession": "Renews the tokens.",
    "Mutation.signOut": "Ends the session.",
  },
  "Set up a conference": {
    "Mutation.createConference": "Creates a conference and its secretariat.",
    "Mutation.createRegion": "Creates a region.",
    "Mutation.addDelegations": "Adds countries and organisations.",
    "Mutation.addDelegate": "Adds a person to a delegation.",
    "Mutation.issueAccessCode": "Gives a person a code to sign in with.",
    "Mutation.createRoundTable": "Creates the plenary, a region's round table or a panel.",
    "Mutation.addAgendaItem": "Adds an item to an agenda.",
  },
  "Or start at once": {
    "Mutation.startRoundTable": "Creates a round table with a joining code.",
    "Mutation.askToJoin": "Asks to take part for a country.",
    "Query.joinRequest": "Whether that request is admitted.",
    "Mutation.admitJoinRequests": "Lets people in.",
  },
  "Hold a sitting": {
    "Mutation.checkIn": "Marks a delegation as present.",
    "Mutation.checkOut": "Leaves a round table.",
    "Mutation.openRoundTable": "Opens the sitting.",
    "Mutation.takeUpAgendaItem": "Begins the discussion of an item.",
    "Mutation.splitByRegion": "Sends the plenary into its regions.",
    "Mutation.returnToPlenary": "Brings everybody back, with priorities and texts.",
    "Mutation.closeRoundTable": "Ends the round table.",
  },
  Discuss: {
    "Mutation.proposeRecommendation": "Proposes a text.",
    "Mutation.postComment": "Comments on a text.",
    "Subscription.commentAdded": "Each new comment.",
  },
  Decide: {
    "Mutation.openBallot": "Puts a text to the vote.",
    "Mutation.castVote": "Votes for a delegation.",
    "Mutation.changeVote": "Replaces that vote.",
    "Mutation.castSecretVote": "Votes in a secret ballot.",
    "Mutation.objectToConsensus": "Objects to an adoption without a vote.",
    "Subscription.voteCast": "Each vote, with the tally after it.",
    "Subscription.ballotTally": "The turnout and tally of one ballot.",
    "Mutation.closeBallot": "Ends the vote and counts.",
    "Mutation.declareDecision": "Makes the result final.",
  },
  Read: {
    "Query.conferences": "The conferences that you can see.",
    "Query.conference": "One conference, with its delegations.",
    "Query.regions": "The regions, each with its round table.",
    "Query.region": "One region.",
    "Query.roundTables": "The round tables that admit you.",
    "Query.roundTable": "One round table.",
    "Query.agendaItem": "One agenda item, with its texts.",
    "Query.recommendations": "The texts of all round tables, in pages.",
    "Query.recommendation": "One text, with its comments and ballots.",
    "Query.ballot": "One ballot, with its votes and its decision.",
  },
};

/** The names of these fields by their root type. */
export const CORE_ROOT_FIELDS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  ["Query", "Mutation", "Subscription"].map((root) => [
    root,
    Object.values(CORE_OPERATIONS)
      .flatMap((group) => Object.keys(group))
      .filter((field) => field.startsWith(`${root}.`))
      .map((field) => field.slice(root.length + 1)),
  ]),
);

/**
 * The fields that the core keeps of these types. Any other type that it reaches keeps the fields that lead to
 * a scalar, an enum or a type in this list. Connections, inputs, unions and enums stay whole. A field that
 * returns an interface brings all its types along, which is why `node` and `DomainError.objects` are left out.
 */
export const CORE_FIELDS: Readonly<Record<string, string>> = {
  Viewer: "id displayName participations",
  Participation: "id displayName isSecretariat delegation conference",
  Conference: "id title state regions roundTables delegations participants myRoundTable joining joinRequests",
  Joining: "code expiresAt isOpen",
  JoinRequest: "id name country number isAdmitted",
  OwnJoinRequest: "name country number isAdmitted roundTableId",
  Region: "id code name delegations roundTable",
  Delegation: "id name country region delegates mayVote",
  Delegate: "id function delegation participation",
  Country: "code name",
  MyRoundTable: "roundTable myVotes",
  MyVote: "ballotId choice",
  RoundTable: `id title kind state region conference agendaItems currentAgendaItem recommendations openBallots ballots
    seats presentCount quorum myAdmission splitItem splitEndsAt liveCursor`,
  Admission: "delegation standing isPresiding mayPreside",
  Seat: "id delegation isPresent",
  QuorumState: "isMet presentCount requiredCount message",
  AgendaItem: "id title state position roundTable recommendations regionalItems",
  Recommendation: `id symbol title text state currentVersion proposedBy proposedAt agendaItem roundTable comments ballots
    decision`,
  RecommendationVersion: "id number paragraphs",
  Paragraph: "id paragraphId label text",
  Comment: "id body author delegation postedAt withdrawnAt parentId recommendation",
  Ballot: `id question meaningOfYes mode state recommendation amendment motion roundTable closesAt options disclosure
    calledDelegations turnout tally votes myVote hasVoted isEligible decision`,
  Amendment: "id symbol kind text",
  Motion: "id kind division",
  TextDivision: "separated",
  BallotOption: "id choice",
  Disclosure: "notice",
  CalledDelegation: "delegation",
  EligibleDelegation: "id delegation vote",
  Vote: "id choice delegation castAt",
  Turnout: "eligible present voted",
  Tally: "for against abstain",
  Decision: "outcome explanation tally",
};
