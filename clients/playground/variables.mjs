import { print } from "graphql";
import { exampleInput, INPUTS, withRequiredIds } from "./inputs.mjs";

/**
 * Returns the variables that the playground suggests for an operation of `schema/operations/`.
 *
 * @param {import("graphql").GraphQLSchema} schema
 * @param {import("graphql").OperationDefinitionNode} definition
 * @returns {Record<string, unknown>}
 */
export function variablesOf(schema, { operation, name, variableDefinitions = [], selectionSet }) {
  const declared = variableDefinitions.map(({ variable, type }) => ({ name: variable.name.value, type: print(type) }));
  if (operation !== "mutation" || name.value in VARIABLES) return withRequiredIds(declared, VARIABLES[name.value]);
  const input = exampleInput(schema, selectionSet.selections[0].name.value);
  // An operation takes the whole input, or some of its fields as variables.
  return Object.fromEntries(declared.map(({ name }) => [name, name === "input" ? input : input[name]]));
}

/** By operation: what queries and subscriptions need besides their required ids, and further examples of a mutation. */
export const VARIABLES = {
  // AskToJoin asks for this country.
  AddDelegations: {
    input: {
      conferenceId: "<conferenceId>",
      delegations: [{ countryCode: "KE", regionId: "<regionId>" }, { organisation: "River Institute" }],
    },
  },
  AskForConsensus: { input: { recommendationId: "<recommendationId>", mode: "CONSENSUS" } },
  ClosedBallots: { first: 10 },
  CommentOnParagraph: {
    input: {
      recommendationId: "<recommendationId>",
      paragraphId: "<paragraphId>",
      body: "@Kenya, can you live with this paragraph?",
      locale: "EN",
    },
  },
  Conclusions: { first: 10 },
  ConferenceSummaries: { first: 10 },
  Conferences: { first: 10 },
  CorrectedText: { locale: "EN" },
  EnterAmendment: {
    input: {
      recommendationId: "<recommendationId>",
      paragraphId: "<paragraphId>",
      expectedVersion: 1,
      onBehalfOfId: "<delegationId>",
      kind: "REPLACE",
      text: "Urges bureaus to connect their busiest border posts within three months;",
    },
  },
  ErasableTexts: { text: "border" },
  IsReplacedDevice: { secret: "<joinSecret>" },
  JoiningInvitation: { code: "<joiningCode>" },
  LiveComments: { after: "<liveCursor>" },
  LiveVotes: { after: "<liveCursor>" },
  MailInvitation: { token: "the token in the link of an invitation" },
  MoveNoAction: { input: { recommendationId: "<recommendationId>", kind: "NO_ACTION", mode: "RECORDED" } },
  NegotiatingText: { locale: "EN" },
  ObjectById: { id: "<recommendationId>" },
  ObjectsByIds: { ids: ["<conferenceId>", "<roundTableId>"] },
  OpenBallot: { input: { recommendationId: "<recommendationId>", mode: "RECORDED", tallyVisibility: "LIVE" } },
  OpenRollCall: { input: { recommendationId: "<recommendationId>", mode: "ROLL_CALL" } },
  OpenSecretBallot: { input: { recommendationId: "<recommendationId>", mode: "SECRET" } },
  OwnJoinRequest: { secret: "<joinSecret>" },
  StartedMeetings: { secret: "The secret that you sent with startRoundTable" },
  ParagraphNumbering: {
    locale: "EN",
    paragraphs: [
      { kind: "PREAMBULAR", level: "PARAGRAPH" },
      { kind: "OPERATIVE", level: "PARAGRAPH" },
    ],
  },
  Participants: { first: 20 },
  PreviewConferenceImport: INPUTS.importConference,
  ProposeChairsText: {
    input: {
      agendaItemId: "<agendaItemId>",
      isChairsText: true,
      title: "Connecting the border posts",
      text: "Noting that many border posts still check documents by telephone,\n\nUrges bureaus to connect their busiest border posts within six months;\n\nRequests a report at the next conference.",
    },
  },
  PutAmendmentToVote: {
    input: { recommendationId: "<recommendationId>", amendmentId: "<amendmentId>", mode: "RECORDED" },
  },
  ReadDelegateList: {
    input: {
      conferenceId: "<conferenceId>",
      file: "Country;Name;Position\nZambia;A new adviser;Adviser",
      columns: [{ column: 3, content: "FUNCTION" }],
    },
  },
  ReadListOfCountries: { text: "Kenya, Zambie, GH" },
  ReadPastedText: { text: "Noting the floods of last year,\n\n1. Recommends sharing tide data." },
  ReturnToPlenary: { input: { agendaItemId: "<plenaryItemId>" } },
  Search: { text: "border databases" },
  SecretBallotPaper: { id: "<ballotId>" },
  SecretOutcome: { id: "<ballotId>" },
  SecretReceipt: { id: "<ballotId>" },
  SignInAsChair: { input: { accessCode: "<chairCode>" } },
  SignInAsDelegate: { input: { accessCode: "<joinSecret>" } },
  TextChanges: { since: 1 },
  TrailEntries: { first: 20 },
  WaitingProposals: { id: "<recommendationId>" },
  WordingNotes: { text: "Requests the secre-\ntariat to report." },
};
