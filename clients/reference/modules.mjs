import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";

/** The title and summary of each folder of src/domain and src/extensions. */
const TITLES = {
  identity: ["Sign-in and tokens", "Sessions, the signed-in person and API tokens for programs."],
  conference: ["Conferences", "Conferences with their participants and delegations."],
  "round-table": ["Round tables", "Sittings, presence, the chair and the agenda."],
  recommendation: [
    "Texts and amendments",
    "Drafts and recommendations with their sponsors, translations and amendments.",
  ],
  comments: ["Comments", "Threads on a text or a paragraph, with mentions and reactions."],
  corrigenda: ["Corrigenda", "Corrections of adopted texts, which the chair and the secretariat issue together."],
  forwarding: ["Forwarding", "Taking the texts of the regions to the plenary, and merging them."],
  conclusions: ["Conclusions", "Arranging and publishing what the plenary has adopted."],
  breakout: [
    "Ideas and priorities",
    "Ideas on an agenda item, their topics, the ranking and the report to the plenary.",
  ],
  "straw-polls": ["Straw polls", "Questions of the chair to the room, which are neither secret nor binding."],
  ballot: ["Ballots and votes", "Opening a ballot, voting in every mode, the decision and its recount."],
  drafting: ["Drafting", "Going through a text paragraph by paragraph, agreeing changes, and drafting groups."],
  translation: ["Translations", "Ideas, topics, questions, comments and polls in the reader's language."],
  "translation-desk": [
    "Translation desk",
    "The queue of what is to be translated, its translators, and machine translation.",
  ],
  feed: ["Live events", "Subscriptions to what happens at a round table."],
  notices: ["Notices", "What is new for each person, and announcements of the secretariat."],
  "spoken-entries": ["Said aloud", "What staff have entered for a delegation."],
  "personal-data": ["Personal data", "Correcting names, anonymising people and erasing texts."],
  "speakers-list": ["Speakers", "Requests for the floor, speaking time and points of order."],
  presentations: ["Questions and polls", "Presentations with questions from the floor and polls."],
  programme: ["Programme", "Times and rooms of sittings, changes of the agenda, calendars."],
  accreditation: ["Accreditation", "Credentials, voting rights and the enrolment of delegates."],
  consultation: ["Consultations", "Questions to the bureaus before a conference, their answers and themes."],
  bilaterals: ["Bilateral meetings", "Requests for meetings of two delegations, and their arrangement."],
  "follow-up": ["Follow-up", "What countries do at home about the conclusions."],
  search: ["Search", "Finding texts, amendments, ideas, comments and earlier conclusions by their words."],
  documents: ["Documents", "Notes for the summary record."],
  "text-files": ["Word and PDF files", "Reading texts and amendments from files."],
  "conference-import": ["Importing a conference", "Creating a conference from a conference file."],
  split: ["Splitting by region", "Sending the plenary into its regions, and bringing everybody back."],
  joining: ["Starting and joining", "Starting one round table, and letting people join it with a QR code."],
  structure: [
    "The structure",
    "Creating and changing a conference: its regions, delegations, round tables, seats, staff and rules.",
  ],
  mail: ["E-mail", "Addresses, invitations and reminders with links that sign in once."],
  "single-sign-on": ["Single sign-on", "Links between participants and their identities at a provider."],
  webhooks: ["Webhooks", "Signed requests that tell other programs about events."],
  "audit-trail": ["Audit trail", "The signed chain of all changes."],
  nodes: ["Objects by id", "Loading objects of any type by their ids."],
  rehearsal: ["Simulated conference", "Simulated participants, on servers with demo data."],
};

/** A decorator of a root field, with the option `name` if it has one, and the method below it, as Prettier formats them. */
const DECLARATION = /^ {2}@(query|mutation|subscription)\((?:[^\n]*\n {4}name: "(\w+)")?.*?^ {2}(?:async )?(\w+)\(/gims;

/**
 * Groups the queries, mutations and subscriptions by the folder that declares them. None is ever left out: those of
 * a folder without a title, or whose declaration is not found, come last as "Other". A test expects that there are none.
 *
 * @returns {{ id: string, group: string, title: string, summary: string, operations: { kind: string, field: object }[] }[]}
 */
export function readModules(schema, sourceDirectory) {
  const groups = readGroups(sourceDirectory);
  const folders = new Map(["domain", "extensions"].flatMap((name) => [...readFolders(join(sourceDirectory, name))]));
  const operations = operationsOf(schema);
  const moduleOf = ({ kind, field }) => {
    const folder = folders.get(`${kind} ${field.name}`);
    return folder in TITLES && groups.has(folder) ? folder : "other";
  };
  return [...groups, ["other", "Other"]]
    .map(([id, group]) => {
      const [title, summary] = TITLES[id] ?? ["Other", "Further operations."];
      return { id, group, title, summary, operations: operations.filter((operation) => moduleOf(operation) === id) };
    })
    .filter((module) => module.operations.length > 0);
}

export function operationsOf(schema) {
  return ["query", "mutation", "subscription"].flatMap((kind) =>
    Object.values(schema.getRootType(kind).getFields()).map((field) => ({ kind, field })),
  );
}

/**
 * Returns the heading under which server/modules.ts lists each folder, in the order of that list.
 *
 * @param {string} sourceDirectory
 * @returns {Map<string, string>}
 */
export function readGroups(sourceDirectory) {
  const groups = readFileSync(join(sourceDirectory, "server/modules.ts"), "utf8").matchAll(
    /\/\/ (.+)((?:\s+\w+Module,)+)/g,
  );
  return new Map(
    [...groups].flatMap(([, group, list]) =>
      list.match(/\w+(?=Module,)/g).map((name) => [name.replace(/[A-Z]/g, "-$&").toLowerCase(), group]),
    ),
  );
}

/** Reads the sources as text, because loading the server's code would take longer than the rest of the build. */
function readFolders(directory) {
  const files = readdirSync(directory, { recursive: true }).filter((file) => file.endsWith(".ts"));
  return new Map(
    files.flatMap((file) =>
      [...readFileSync(join(directory, file), "utf8").matchAll(DECLARATION)].map(([, kind, name, method]) => [
        `${kind.toLowerCase()} ${name ?? method}`,
        file.split(sep)[0],
      ]),
    ),
  );
}
