import { randomUUID } from "node:crypto";
import {
  getNamedType,
  getNullableType,
  type GraphQLInputObjectType,
  type GraphQLInputType,
  isInputObjectType,
  isListType,
  isRequiredInputField,
} from "graphql";
import { LIMITS } from "../../../src/platform/graphql/limits.js";
import { openBreakout } from "../../support/breakout.js";
import type { Client } from "../../support/client.js";
import { openConsultation, QUESTIONS } from "../../support/consultation.js";
import { participationOf } from "../../support/delegations.js";
import { adopt } from "../../support/plenary.js";
import { expectSuccess, openPoll } from "../../support/presentation.js";
import { publishedSchema, someValue } from "../../support/published-schema.js";
import { openMeeting, PLAN, split } from "../../support/split.js";
import { proposeText } from "../../support/texts.js";
import { idsNeededBy, validInput, type Values } from "../../support/valid-input.js";
import { accents, type Case, mutate, type Scene, times } from "./scene.js";

type Prepared = Values & { readonly sender?: Client };

const DAY = 86_400_000;
const daysAhead = (days: number): string => new Date(Date.now() + days * DAY - 600_000).toISOString();

/** Where the ids of an example input come from. Other ids are those of nothing. */
const IDS: Readonly<Record<string, (scene: Scene) => string | Promise<string>>> = {
  agendaItemId: ({ roundTable }) => roundTable.agendaItemId,
  amendmentId: (scene) => create(scene, "proposeAmendment", "amendment"),
  breakoutId: ({ roundTable }) => openBreakout(roundTable.chair, roundTable.agendaItemId),
  conferenceId: ({ conference }) => conference.id,
  draftId: (scene) => create(scene, "createPrivateDraft", "draft"),
  participationId: ({ head }) => participationOf(head),
  presentationId: ({ presentationId }) => presentationId,
  proposalId: (scene) => create(scene, "proposeInOwnLanguage", "proposal"),
  recommendationId: async (scene) => (await ownText(scene)).recommendationId,
  strawPollId: (scene) => create(scene, "openStrawPoll", "strawPoll"),
};

const LUNCH = { kind: "BREAK", title: "Lunch", startsAt: "2030-01-01T12:00:00Z", endsAt: "2030-01-01T13:00:00Z" };
const POLL = { question: "When?", options: ["Now", "Later"] };

/** What a mutation needs to get as far as its limits, if it is not enough that the secretariat sends the example input. */
const EXCEPTIONS: Readonly<Record<string, (scene: Scene) => Prepared | Promise<Prepared>>> = {
  addAgendaItem: ({ conference }) => ({ roundTableId: conference.roundTableIds.get("plenary") }),
  addDelegations: () => ({ delegations: [{ countryCode: "AW" }] }),
  addStaff: () => ({ isCredentialsOfficer: true, appointments: [] }),
  admitJoinRequests: () => ({ checkInAt: undefined }),
  anonymisePerson: async ({ conference }) => ({
    participationId: await participationOf(await conference.as("head-us")),
  }),
  answerPoll: async ({ head, secretariat, presentationId }) => ({
    sender: head,
    pollId: await openPoll(secretariat, presentationId, { kind: "WORDS", options: null }),
    choices: undefined,
  }),
  askToJoin: async ({ secretariat, conference: { id: conferenceId } }) => {
    const opening = secretariat.mutate("openJoining", { conferenceId }, "conference { joining { code } }");
    return { code: (await expectSuccess(opening)).conference.joining.code };
  },
  callAttendance: ({ roundTable }) => ({ roundTableId: roundTable.id }),
  changeAgenda: ({ conference }) => ({
    roundTableId: conference.roundTableIds.get("americas"),
    items: [{ title: "Ports", kind: "DECISION" }],
  }),
  changeProgramme: async ({ secretariat, conference: { id } }) => {
    const { data } = await secretariat.send("query ($id: ID!) { conference(id: $id) { programmeVersion } }", { id });
    return { expectedVersion: data.conference.programmeVersion, sittings: [LUNCH] };
  },
  changeRules: () => ({ bodies: undefined }),
  changeSplit: async ({ server }) => {
    const { chair, agendaItemId } = await openMeeting(server, "ZM");
    await split(chair, agendaItemId);
    return { sender: chair, agendaItemId };
  },
  correctReferences: () => ({ expectedVersion: 1 }),
  correctStrawPoll: () => POLL,
  createPriorityRow: ({ conference }) => ({ roundTableId: conference.roundTableIds.get("plenary") }),
  createPrivateDraft: () => ({ isChairsText: true }),
  createRoundTable: () => ({ regionId: undefined }),
  createWebhook: ({ server }) => ({ url: server.url }),
  enrolDelegates: () => ({ dryRun: false }),
  extendBallot: onOpenBallot,
  extendBreakoutTimer: async (scene) => ({ breakoutId: await create(scene, "setBreakoutTimer", "breakout") }),
  extendTime: async (scene) => {
    await expectSuccess(scene.secretariat.mutate("openSpeakersList", { agendaItemId: scene.roundTable.agendaItemId }));
    return { interventionId: await create(scene, "requestFloor", "intervention") };
  },
  fileThemes: async ({ secretariat, conference }) => {
    const consultationId = await openConsultation(secretariat, conference.id);
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    return { consultationId, themes: [{ title: "Borders", delegationIds: [] }] };
  },
  lockBallot: onOpenBallot,
  openStrawPoll: () => POLL,
  prepareConsultation: () => ({ questions: [QUESTIONS.find(({ kind }) => kind === "CHOICE")] }),
  proposeAmendment: async (scene) => ({ ...(await ownText(scene)), kind: "ADD", paragraphId: undefined }),
  proposeCorrigendum: async (scene) => {
    const { recommendationId } = await ownText(scene);
    await adopt(scene.roundTable, recommendationId);
    return { recommendationId };
  },
  proposeInOwnLanguage: ownText,
  proposeRecommendation: ({ head }) => ({ sender: head }),
  renameIdeaTopic: async (scene) => ({ topicId: await create(scene, "createIdeaTopic", "topic") }),
  renamePriorityRow: async ({ secretariat, conference }) => {
    const input = { roundTableId: conference.roundTableIds.get("plenary"), title: "Ports" };
    const { priorityTable } = await expectSuccess(
      secretariat.mutate("createPriorityRow", input, "priorityTable { rows { id } }"),
    );
    return { rowId: priorityTable.rows.at(-1).id };
  },
  requestFloor: ({ head }) => ({ sender: head }),
  reviseRecommendation: ownText,
  saveAnswerPart: async ({ head, secretariat, conference }) => ({
    sender: head,
    consultationId: await openConsultation(secretariat, conference.id),
  }),
  setAgendaItemSources: () => ({ themeIds: [] }),
  splitByRegion: async ({ server }) => {
    const { chair, agendaItemId } = await openMeeting(server, "ZM");
    return { sender: chair, agendaItemId, regions: [{ name: "North", delegationIds: [] }], plan: PLAN };
  },
  startRoundTable: ({ administrator }) => ({ sender: administrator }),
};

/** What one field needs besides that. */
const FURTHER_VALUES: Readonly<Record<string, Values>> = {
  "addDelegations.delegations": { delegations: [{ organisation: "Institute" }] },
  "askToJoin.organisation": { countryCode: "ZZ" },
  "correctText.text": { paragraphId: randomUUID(), title: undefined },
  "linkIdentities.links": { links: [{ participationId: randomUUID(), subject: "a" }] },
  "prepareConsultation.questions": { questions: QUESTIONS },
  "proposeAmendment.changes": { kind: undefined, text: undefined, changes: [{ kind: "DELETE" }] },
  "proposeInOwnLanguage.startText": { paragraphId: randomUUID() },
};

/** An input takes only one field of each pair, unless it requires the other. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  text: "paragraphs",
  paragraphs: "text",
  subject: "email",
  organisation: "countryCode",
};

/** Returns the case of a field such as `changeAgenda.items.title` in a section of the page. The schema says how to send it. */
export function inputCase(section: string, field: string): Case {
  const [name, ...path] = field.split(".") as [string, ...string[]];
  const type = inputTypeOf(name);
  let prepared: ReturnType<typeof prepare> | undefined;
  const attempt = async (scene: Scene, last: (type: GraphQLInputType, example: unknown) => unknown) => {
    const { sender, input } = await (prepared ??= prepare(scene, name));
    return mutate(sender, name, inputWith(type, path, { ...input, ...FURTHER_VALUES[field] }, last) as object);
  };
  const bytes = LIMITS.signedInPayloadBytes - 2_000;
  if (section === "Lists")
    return {
      attempt: async (scene, size) => {
        const count = size - (await existing(scene, field));
        return attempt(scene, (list, example) => entries(list, example, count));
      },
      farPast: (scene) =>
        attempt(scene, (list, example) =>
          entries(list, example, Math.floor(bytes / (JSON.stringify(entries(list, example, 1)).length + 10))),
        ),
    };
  if (section === "Texts")
    return {
      attempt: (scene, size) => attempt(scene, (text) => inList(text, textOf(field, size))),
      farPast: (scene) => attempt(scene, (text) => inList(text, accents(bytes / 2))),
    };
  const isDate = field.endsWith("At");
  return {
    attempt: (scene, size) => attempt(scene, () => (isDate ? daysAhead(size) : size)),
    farPast: (scene) => attempt(scene, () => (isDate ? "9999-12-31T00:00:00Z" : 2 ** 31 - 1)),
  };
}

/** Returns all texts and lists in the inputs of mutations, each with its section of the page. */
export function textsAndLists(): [section: string, field: string][] {
  const below = (path: string, type: GraphQLInputType): [string, string][] => {
    const named = getNamedType(type);
    const found: [string, string][] = isListType(getNullableType(type)) ? [["Lists", path]] : [];
    if (named.name === "String") found.push(["Texts", path]);
    const fields = isInputObjectType(named) ? Object.values(named.getFields()) : [];
    const current = fields.filter(({ name }) => name !== "idempotencyKey");
    return [...found, ...current.flatMap((field) => below(`${path}.${field.name}`, field.type))];
  };
  const mutations = Object.values(publishedSchema.getMutationType()!.getFields());
  return mutations.flatMap(({ name, args }) => (args[0] ? below(name, args[0].type) : []));
}

async function prepare(scene: Scene, mutation: string): Promise<{ sender: Client; input: Values }> {
  const { sender = scene.secretariat, ...changes } = (await EXCEPTIONS[mutation]?.(scene)) ?? {};
  const ids: Values = { ...changes };
  for (const name of idsNeededBy(mutation)) ids[name] ??= await IDS[name]?.(scene);
  // A dry run leaves the scene as the other cases need it.
  const dryRun = "dryRun" in inputTypeOf(mutation).getFields() || undefined;
  return { sender, input: { ...validInput(mutation, ids), dryRun, ...changes } };
}

function inputTypeOf(mutation: string): GraphQLInputObjectType {
  return getNamedType(
    publishedSchema.getMutationType()!.getFields()[mutation]!.args[0]!.type,
  ) as GraphQLInputObjectType;
}

/** Sends a mutation, and returns the id of the object in a field of its result. */
async function create(scene: Scene, mutation: string, field: string): Promise<string> {
  const { sender, input } = await prepare(scene, mutation);
  return (await expectSuccess(sender.mutate(mutation, input, `${field} { id }`)))[field].id;
}

let proposedTexts = 0;

/** The delegations take turns, so that none of them reaches a quota. */
async function ownText({ roundTable }: Scene): Promise<{ sender: Client; recommendationId: string }> {
  const sender = [...roundTable.heads.values()][proposedTexts++ % roundTable.heads.size]!;
  return { sender, recommendationId: (await proposeText(sender, roundTable.agendaItemId)).id };
}

async function onOpenBallot(scene: Scene): Promise<Values> {
  return { ballotId: await create(scene, "openBallot", "ballot") };
}

/** Returns the example with the result of `last` at the end of a path. */
function inputWith(
  type: GraphQLInputType,
  [first, ...rest]: readonly string[],
  example: unknown,
  last: (type: GraphQLInputType, example: unknown) => unknown,
): unknown {
  if (first === undefined) return last(type, example);
  const fields = (getNamedType(type) as GraphQLInputObjectType).getFields();
  const [field, other] = [fields[first]!, fields[ALTERNATIVES[first] ?? ""]];
  const values = { ...(firstEntry(type, example) as Values) };
  if (other && !isRequiredInputField(other)) delete values[other.name];
  return inList(type, { ...values, [first]: inputWith(field.type, rest, values[first], last) });
}

/** Returns the example or the first entry of its list. If there is none, the schema gives one. */
function firstEntry(type: GraphQLInputType, example: unknown): unknown {
  return [example].flat()[0] ?? someValue(getNamedType(type));
}

/** Options come in pairs at least. */
function inList(type: GraphQLInputType, value: unknown): unknown {
  if (!isListType(getNullableType(type))) return value;
  if (getNamedType(type).name === "ConsultationOptionInput") return [value, { text: "Other" }];
  return typeof value === "string" ? [value, "other"] : [value];
}

/** Returns entries like the first of the example, each with short words and ids of its own. */
function entries(list: GraphQLInputType, example: unknown, count: number): unknown[] {
  const entry = JSON.stringify(firstEntry(list, example));
  return times(count, (index) =>
    JSON.parse(entry, (_, value) => {
      if (typeof value !== "string") return value;
      if (/^[\da-f-]{36}$/.test(value)) return randomUUID();
      return /[a-z]/.test(value) ? `a${index}` : value; // enums, dates and codes of countries stay
    }),
  );
}

function textOf(field: string, length: number): string {
  if (field.endsWith(".url")) return "http://127.0.0.1/".padEnd(length, "x");
  if (field === "setExternalId.externalId") return "y".repeat(length); // two people cannot share one
  if (field.endsWith(".address")) return `@${"example.".repeat(25)}org`.padStart(length, "x");
  return field.endsWith(".email") ? "@example.org".padStart(length, "x") : "x".repeat(length);
}

async function existing({ server, conference }: Scene, field: string): Promise<number> {
  if (field !== "changeProgramme.sittings") return 0;
  return (await server.sql("SELECT FROM sitting WHERE conference_id = $1", [conference.id])).length;
}
