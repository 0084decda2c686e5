const CHAIRING = ["TakeUpAgendaItem", "ProposeChairsText", "OpenBallot", "LiveVotes", "CloseBallot", "DeclareDecision"];

/**
 * The roles of the playground and their tabs, in the order of use. The access codes are the public ones of the demo data. The page uses
 * them only if the server has demo data. `person` says who signs in, if the title does not. `demoTabs` replace `tabs` on a server with
 * demo data.
 */
const ROLES = [
  {
    id: "split",
    title: "Split by region",
    person: "administrator",
    about: "Starts a meeting, sends it into its regions, watches one live, and brings everybody back",
    code: "demo-admin",
    tabs: [
      "StartRoundTable",
      "AskToJoin",
      "JoinRequests",
      "AdmitJoinRequests",
      "OpenRoundTable",
      "SplitByRegion",
      "LiveRoundTable",
      "ReturnToPlenary",
    ],
  },
  {
    id: "facilitator",
    title: "Facilitator",
    about: "Chairs a round table: proposes a text, holds a ballot, watches comments and votes, declares the decision",
    code: "demo-rehearsal-facilitator-americas",
    tabs: ["RoundTables", "LiveRoundTable", "OpenRoundTable", ...CHAIRING],
    // A round table can be opened only once, so stand-ins.js does it for all windows and runs.
    demoTabs: ["RoundTables", "LiveRoundTable", ...CHAIRING],
  },
  {
    id: "delegate",
    title: "Delegate",
    about: "Heads a delegation: checks in, proposes a text, comments, votes, and sees it all arrive live",
    code: "demo-rehearsal-ca",
    tabs: [
      "RoundTables",
      "CheckIn",
      "LiveMyRoundTable",
      "ProposeRecommendation",
      "PostComment",
      "CastVote",
      "BallotResult",
    ],
  },
  {
    id: "observer",
    title: "Observer or hall screen",
    about: "Follows the plenary live: events, speakers and ballots",
    code: "demo-observer",
    tabs: ["Conferences", "LiveRoundTable", "Room", "RoomEvents", "SpeakersLists", "BallotTally"],
  },
  {
    id: "secretariat",
    title: "Secretariat",
    about: "Runs the conference: delegations, texts, recounts and the audit trail",
    code: "demo-secretariat",
    tabs: ["Conferences", "Accreditation", "Room", "Quorum", "Text", "RecountConference", "TrailHead"],
  },
  {
    id: "credentials-officer",
    title: "Credentials officer",
    about: "Decides on credentials, and so on voting rights and the quorum",
    code: "demo-credentials-officer",
    tabs: ["Me", "Conferences", "RuleSet", "Accreditation", "DecideCredentials"],
  },
  {
    id: "administrator",
    title: "Administrator",
    about:
      "Creates a region with its round table, and plays its chair and a delegate up to a live comment and a live vote",
    code: "demo-admin",
    tabs: [
      "CreateConference",
      "CreateRegion",
      "AddDelegations",
      "CreateRoundTable",
      "AddAgendaItem",
      "Regions",
      "LiveRoundTable",
      "OpenJoining",
      "AskToJoin",
      "JoinRequests",
      "AdmitJoinRequests",
      "OpenRoundTable",
      "TakeUpAgendaItem",
      "ProposeChairsText",
      "OpenBallot",
      "SignInAsDelegate",
      "PostComment",
      "LiveComments",
      "CastVote",
      "LiveVotes",
      "SignInAsChair",
      "CloseBallot",
      "DeclareDecision",
    ],
  },
];

/** Returns the roles. Throws if a tab has no example. */
export function readRoles(examples) {
  const known = new Set(examples.map(({ name }) => name));
  const missing = ROLES.flatMap(({ tabs }) => tabs.filter((tab) => !known.has(tab)));
  if (missing.length > 0) throw new Error(`These tabs of a role have no example: ${missing.join(", ")}.`);
  return ROLES;
}
