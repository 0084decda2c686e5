import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parse, print, separateOperations } from "graphql";
import { DEMO_OPERATIONS } from "./demo/operations.js";

/** Operations that schema/operations does not contain. */
const OWN_OPERATIONS = `
mutation OpenConference($input: OpenConferenceInput!) {
  openConference(input: $input) { __typename ... on DomainError { code message } }
}
mutation CloseAgendaItem($input: CloseAgendaItemInput!) {
  closeAgendaItem(input: $input) { __typename ... on DomainError { code message } }
}
mutation CloseSpeakersList($input: CloseSpeakersListInput!) {
  closeSpeakersList(input: $input) { __typename ... on DomainError { code message } }
}
mutation ResumeSpeaker($input: ResumeSpeakerInput!) {
  resumeSpeaker(input: $input) { __typename ... on DomainError { code message } }
}
query FacilitatedRoundTables {
  viewer { facilitatedRoundTables { id liveCursor agendaVersion agendaItems { id title } } }
}
query AmendmentStates($recommendationId: ID!) {
  recommendation(id: $recommendationId) { amendments { id state } }
}
query ParagraphsToDiscuss($recommendationId: ID!) {
  recommendation(id: $recommendationId) { proposedBy { country { name } } currentVersion { number paragraphs { paragraphId text } } }
}
mutation RenamePriorityRow($input: RenamePriorityRowInput!) {
  renamePriorityRow(input: $input) { __typename ... on DomainError { code message } }
}
query RoomInFocus($roundTableId: ID!) {
  roundTable(id: $roundTableId) { focus { recommendationId paragraphId } seats { isPresent delegation { id country { code } } } }
}
query TextOnScreen($recommendationId: ID!) {
  recommendation(id: $recommendationId) {
    agreedParagraphIds currentVersion { number paragraphs { paragraphId kind text } }
    amendments { id symbol text wordingHash canBeAgreed proposedBy { country { code } } }
    negotiatingText { title { ...AmendmentsInRow } paragraphs { ...AmendmentsInRow } }
  }
}
fragment AmendmentsInRow on BracketedParagraph {
  anchorId pieces { options { amendments { id } } } alternatives { amendments { id } } proposedBy { id } deletedBy { id } movedBy { id }
}
subscription DraftingSteps($roundTableId: ID!, $after: String) {
  roundTableEvents(roundTableId: $roundTableId, after: $after, filterBy: { kinds: [PARAGRAPH_FOCUSED, ANY_AMENDMENT, BALLOT_OPENED] }) {
    __typename ... on ParagraphFocusedEvent { paragraphId } ... on BallotOpenedEvent { ballot { id mode amendment { id } } }
  }
}
query VersionOfText($recommendationId: ID!) {
  recommendation(id: $recommendationId) { currentVersion { number } }
}
query UndecidedTexts($conferenceId: ID!) {
  conference(id: $conferenceId) { undecidedRecommendations { id } }
}
query RecommendationsOfRoundTable($roundTableId: ID!) {
  roundTable(id: $roundTableId) { agendaItems { id recommendations { id symbol state proposedBy { country { code } } } } }
}
`;

/** All operations by name: those of schema/operations, which other clients use too, and the ones above. */
export const OPERATIONS: Readonly<Record<string, string>> = readOperations();

function readOperations(): Record<string, string> {
  const folder = operationsFolder(dirname(fileURLToPath(import.meta.url)));
  const files = readdirSync(folder).filter((file) => file.endsWith(".graphql"));
  const sources = [OWN_OPERATIONS, DEMO_OPERATIONS, ...files.map((file) => readFileSync(join(folder, file), "utf8"))];
  const documents = sources.flatMap((source) => Object.entries(separateOperations(parse(source))));
  return Object.fromEntries(documents.map(([name, document]) => [name, print(document)]));
}

/** Searches the parent folders, because the compiled file is one folder deeper than its source. */
function operationsFolder(from: string): string {
  const folder = join(from, "schema", "operations");
  return existsSync(folder) ? folder : operationsFolder(dirname(from));
}
