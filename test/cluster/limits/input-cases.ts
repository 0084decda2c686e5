import { randomUUID } from "node:crypto";
import {
  getNamedType,
  getNullableType,
  type GraphQLInputObjectType,
  type GraphQLInputType,
  isInputObjectType,
  isListType,
} from "graphql";
import { LIMITS } from "../../../src/platform/graphql/limits.js";
import { openBreakout } from "../../support/breakout.js";
import type { Client } from "../../support/client.js";
import { openConsultation } from "../../support/consultation.js";
import { participationOf } from "../../support/delegations.js";
import { openBallot } from "../../support/open-round-table.js";
import { adopt } from "../../support/plenary.js";
import { expectSuccess, openPoll } from "../../support/presentation.js";
import { publishedSchema, someValue } from "../../support/published-schema.js";
import { PARAGRAPHS, proposeText } from "../../support/texts.js";
import { accents, type Case, mutate, type Scene, times } from "./scene.js";

type Values = Record<string, unknown>;

/** The sender and the values with which a mutation gets as far as its limits. Other ids are those of nothing. */
type Preparation = (scene: Scene) => Promise<Values & { readonly sender?: Client }>;

const DAY = 86_400_000;
const daysAhead = (days: number): string => new Date(Date.now() + days * DAY - 600_000).toISOString();

let proposedTexts = 0;

/** The delegations take turns, so that none of them reaches a quota. */
const ownText: Preparation = async ({ roundTable: { heads, agendaItemId } }) => {
  const sender = [...heads.values()][proposedTexts++ % heads.size]!;
  return { sender, recommendationId: (await proposeText(sender, agendaItemId)).id };
};
const atItem: Preparation = async ({ roundTable }) => ({ agendaItemId: roundTable.agendaItemId });
const inBreakout: Preparation = async ({ roundTable: { chair, agendaItemId } }) => ({
  breakoutId: await openBreakout(chair, agendaItemId),
});
const withTimer: Preparation = async (scene) => {
  const values = await inBreakout(scene);
  await scene.roundTable.chair.mutate("setBreakoutTimer", { ...values, seconds: 60 });
  return values;
};
const onOpenBallot: Preparation = async (scene) => {
  const { recommendationId } = await ownText(scene);
  return { ballotId: await openBallot(scene.roundTable, { recommendationId }) };
};

const PREPARATIONS: Readonly<Record<string, Preparation>> = {
  addAgendaItem: async ({ conference }) => ({ roundTableId: conference.roundTableIds.get("plenary") }),
  addDelegations: async () => ({ dryRun: true }),
  addStaff: async () => ({ isCredentialsOfficer: true }),
  answerPoll: async ({ head, secretariat, presentationId }) => ({
    sender: head,
    pollId: await openPoll(secretariat, presentationId, { kind: "WORDS", options: null }),
  }),
  askToJoin: async ({ secretariat, conference: { id: conferenceId } }) => {
    const opened = await expectSuccess(
      secretariat.mutate("openJoining", { conferenceId }, "conference { joining { code } }"),
    );
    return { code: opened.conference.joining.code, countryCode: "ZM" };
  },
  callAttendance: async ({ roundTable }) => ({ roundTableId: roundTable.id }),
  changeAgenda: async ({ conference }) => ({ roundTableId: conference.roundTableIds.get("americas") }),
  changeBreakout: inBreakout,
  changeConference: async () => ({ dryRun: true }),
  changeRules: async () => ({ dryRun: true }),
  changeProgramme: async ({ secretariat, conference: { id } }) => {
    const { data } = await secretariat.send("query ($id: ID!) { conference(id: $id) { programmeVersion } }", { id });
    return { expectedVersion: data.conference.programmeVersion, dryRun: true, title: "Lunch" };
  },
  correctAmendment: async (scene) => {
    const { recommendationId } = await ownText(scene);
    const input = { recommendationId, expectedVersion: 1, kind: "ADD", text: "More." };
    const { amendment } = await expectSuccess(scene.head.mutate("proposeAmendment", input, "amendment { id }"));
    return { amendmentId: amendment.id };
  },
  correctText: async (scene) => ({ recommendationId: (await ownText(scene))["recommendationId"] }),
  correctReferences: async (scene) => ({ recommendationId: (await ownText(scene))["recommendationId"] }),
  createApiToken: async () => ({ scopes: ["COMMENTS"] }),
  createIdeaTopic: inBreakout,
  createPriorityRow: async ({ conference }) => ({ roundTableId: conference.roundTableIds.get("plenary") }),
  createPrivateDraft: async (scene) => ({ ...(await atItem(scene)), isChairsText: true }),
  createWebhook: async () => ({ eventTypes: ["BALLOT_OPENED"] }),
  draftRecommendation: atItem,
  enrolDelegates: async () => ({ country: "ZM", function: "ADVISER", dryRun: false }),
  extendBallot: onOpenBallot,
  extendBreakoutTimer: withTimer,
  extendTime: async ({ head, secretariat, roundTable: { agendaItemId } }) => {
    await expectSuccess(secretariat.mutate("openSpeakersList", { agendaItemId }));
    const request = { agendaItemId, kind: "STATEMENT" };
    const { intervention } = await expectSuccess(head.mutate("requestFloor", request, "intervention { id }"));
    return { interventionId: intervention.id };
  },
  declineProposal: async (scene) => {
    const { recommendationId } = await ownText(scene);
    const input = { recommendationId, expectedVersion: 1, locale: "FR", text: "Davantage." };
    const { proposal } = await expectSuccess(scene.head.mutate("proposeInOwnLanguage", input, "proposal { id }"));
    return { proposalId: proposal.id };
  },
  fileAmendmentTranslation: async (scene) => {
    const { recommendationId } = await ownText(scene);
    const input = { recommendationId, expectedVersion: 1, kind: "ADD", text: "More." };
    const { amendment } = await expectSuccess(scene.head.mutate("proposeAmendment", input, "amendment { id }"));
    return { amendmentId: amendment.id, locale: "FR" };
  },
  correctStrawPoll: async (scene) => {
    const words = { question: "When?", options: ["Now", "Later"] };
    const opened = scene.roundTable.chair.mutate(
      "openStrawPoll",
      { ...(await atItem(scene)), ...words },
      "strawPoll { id }",
    );
    return { strawPollId: (await expectSuccess(opened)).strawPoll.id, ...words };
  },
  fileThemes: async ({ secretariat, conference }) => {
    const consultationId = await openConsultation(secretariat, conference.id);
    await expectSuccess(secretariat.mutate("closeConsultation", { consultationId }));
    return { consultationId };
  },
  fileTranslation: async (scene) => ({ recommendationId: (await ownText(scene))["recommendationId"], locale: "FR" }),
  formDraftingGroup: async (scene) => ({ recommendationId: (await ownText(scene))["recommendationId"] }),
  issueAccessCodes: async ({ head }) => ({ participationIds: [await participationOf(head)], replace: false }),
  linkIdentities: async ({ head }) => {
    const participationId = await participationOf(head);
    return { participationId, links: [{ participationId, subject: "a" }] };
  },
  setContact: async ({ head }) => ({ participationId: await participationOf(head) }),
  setExternalId: async ({ head }) => ({ participationId: await participationOf(head) }),
  lockBallot: onOpenBallot,
  mergeRecommendations: async (scene) => ({
    ...(await atItem(scene)),
    recommendationIds: [randomUUID(), randomUUID()],
  }),
  openBallot: async (scene) => ({ recommendationId: (await ownText(scene))["recommendationId"] }),
  openBreakout: atItem,
  openMotion: async (scene) => ({
    recommendationId: (await ownText(scene))["recommendationId"],
    kind: "SEPARATE_VOTE",
  }),
  openRanking: inBreakout,
  setBreakoutTimer: inBreakout,
  openStrawPoll: async (scene) => ({ ...(await atItem(scene)), question: "When?", options: ["Now", "Later"] }),
  prepareConsultation: async () => ({ expectedVersion: 0, closesAt: daysAhead(1), questions: [QUESTION] }),
  preparePoll: async ({ presentationId }) => ({ presentationId, kind: "CHOICE", options: ["Yes", "No"] }),
  proposeAmendment: async (scene) => ({ ...(await ownText(scene)), kind: "ADD" }),
  proposeCorrigendum: async (scene) => {
    const { recommendationId } = await ownText(scene);
    await adopt(scene.roundTable, recommendationId as string);
    return { recommendationId, locale: "EN", changes: [{ text: "Another title" }] };
  },
  proposeInOwnLanguage: async (scene) => ({ ...(await ownText(scene)), locale: "FR", paragraphId: randomUUID() }),
  proposeRecommendation: async (scene) => ({ ...(await atItem(scene)), sender: scene.head }),
  revisePrivateDraft: async (scene) => {
    const input = { ...(await atItem(scene)), title: "Draft", isChairsText: true };
    const { draft } = await expectSuccess(scene.secretariat.mutate("createPrivateDraft", input, "draft { id }"));
    return { draftId: draft.id, baseVersion: 1 };
  },
  reviseRecommendation: ownText,
  setAgendaItemSources: atItem,
  startRoundTable: async ({ administrator }) => ({ sender: administrator, timeZone: "UTC" }),
  saveAnswerPart: async ({ head, secretariat, conference }) => ({
    sender: head,
    consultationId: await openConsultation(secretariat, conference.id),
    expectedVersion: 0,
  }),
};

const QUESTION = { kind: "TEXT", text: "What do you expect?" };

/** What one field needs besides that. */
const FURTHER_VALUES: Readonly<Record<string, Values>> = {
  "proposeRecommendation.title": { paragraphs: PARAGRAPHS },
  "draftRecommendation.title": { paragraphs: PARAGRAPHS },
  "correctText.text": { paragraphId: randomUUID() },
  "fileTranslation.title": { text: "A" },
  "proposeAmendment.changes": { kind: null },
  "proposeAmendment.title": { text: "More." },
  "prepareConsultation.questions.text": { kind: "TEXT" },
  "prepareConsultation.questions.options": { kind: "CHOICE" },
  "prepareConsultation.questions.options.text": { kind: "CHOICE" },
  "setPresentation.speakers": { name: "Ada" },
  "setPresentation.speakers.office": { name: "Ada" },
  "enrolDelegates.rows.externalId": { name: "Ada" },
  "linkIdentities.links": { subject: "a" },
};

/** Returns the case of a field such as `changeAgenda.items.title` in a section of the page. The schema says how to send it. */
export function inputCase(section: string, field: string): Case {
  const [name, ...path] = field.split(".") as [string, ...string[]];
  const type = publishedSchema.getMutationType()!.getFields()[name]!.args[0]!.type;
  let prepared: ReturnType<Preparation> | undefined;
  const attempt = async (scene: Scene, last: (type: GraphQLInputType, values: Values, bytes: number) => unknown) => {
    prepared ??= PREPARATIONS[name]?.(scene) ?? Promise.resolve({});
    const { sender = scene.secretariat, ...own } = await prepared;
    const values = { conferenceId: scene.conference.id, ...own, ...FURTHER_VALUES[field] };
    const bytes = LIMITS.signedInPayloadBytes - 2_000;
    return mutate(sender, name, inputWith(type, path, values, (lastType) => last(lastType, values, bytes)) as object);
  };
  if (section === "Lists")
    return {
      attempt: async (scene, size) => {
        const count = size - (await existing(scene, field));
        return attempt(scene, (list, values) => entries(list, values, count));
      },
      farPast: (scene) =>
        attempt(scene, (list, values, bytes) =>
          entries(list, values, Math.floor(bytes / (JSON.stringify(entries(list, values, 1)).length + 10))),
        ),
    };
  if (section === "Texts")
    return {
      attempt: (scene, size) => attempt(scene, (text) => inList(text, textOf(field, size))),
      farPast: (scene) => attempt(scene, (text, _, bytes) => inList(text, accents(bytes / 2))),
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
    const current = fields.filter(({ name, deprecationReason }) => !deprecationReason && name !== "idempotencyKey");
    return [...found, ...current.flatMap((field) => below(`${path}.${field.name}`, field.type))];
  };
  const mutations = Object.values(publishedSchema.getMutationType()!.getFields());
  return mutations.flatMap(({ name, args, deprecationReason }) =>
    args[0] && !deprecationReason ? below(name, args[0].type) : [],
  );
}

function inputWith(
  type: GraphQLInputType,
  [first, ...rest]: readonly string[],
  values: Values,
  last: (type: GraphQLInputType) => unknown,
): unknown {
  if (first === undefined) return last(type);
  const object = getNamedType(type) as GraphQLInputObjectType;
  const value = inputWith(object.getFields()[first]!.type, rest, values, last);
  return inList(type, { ...(someValue(object, values) as Values), [first]: value });
}

/** Options come in pairs at least. */
function inList(type: GraphQLInputType, value: unknown): unknown {
  if (!isListType(getNullableType(type))) return value;
  if (getNamedType(type).name === "ConsultationOptionInput") return [value, { text: "Other" }];
  return typeof value === "string" ? [value, "other"] : [value];
}

function entries(list: GraphQLInputType, values: Values, count: number): unknown[] {
  const type = getNamedType(list);
  const own = type.name === "AmendmentChangeInput" ? { kind: "DELETE" } : type.name.includes("Question") && QUESTION;
  const entry = JSON.stringify(someValue(type, { ...values, ...own }));
  return times(count, (index) => {
    if (type.name === "String") return `a${index}`;
    return JSON.parse(entry.replaceAll("something", `a${index}`).replace(/[\da-f-]{36}/g, () => randomUUID()));
  });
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
