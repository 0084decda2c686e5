/** Each optional field of each `change…` and `set…` mutation is sent alone, with the id. Nothing else may change. */
import { isDeepStrictEqual } from "node:util";
import { beforeAll, expect, it } from "@jest/globals";
import { isRequiredInputField } from "graphql";
import { openBreakout, readNode } from "../support/breakout.js";
import { openConsultation, submitAnswer } from "../support/consultation.js";
import { closeWithConclusion, planAction } from "../support/follow-up.js";
import { itForAll } from "../support/for-all.js";
import { publishedSchema } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { openMeeting, split } from "../support/split.js";
import { buildStructure, change, read } from "../support/structure.js";

const server = useServer();
let world, secretariat, conferenceId, conclusionId, earlier;
beforeAll(async () => {
  earlier = await buildStructure(server, { series: "OMITTED", number: 1 });
  conclusionId = await closeWithConclusion(server, earlier.conferenceId);
  world = await buildStructure(server, { series: "OMITTED", number: 2, africanDelegations: 10 });
  ({ secretariat, conferenceId } = world);
});

const french = (...texts) => texts.map((text) => [{ locale: "FR", text }]);
const TITLES = { title: ["Cars", "Boats"], titleTranslations: french("Voitures", "Bateaux") };
const TITLE_FIELDS = "title(locale: EN) titleTranslations: title(locale: FR)";
const BOTH = [true, false];
const node =
  (id, type, fields, client = secretariat) =>
  () =>
    readNode(client, id, type, fields);
const agenda = () => read(secretariat, "roundTable", world.tables.africa, "agendaVersion agendaItems { id }");

async function newSitting(sitting = { kind: "MEETING", roundTableId: world.tables.africa }) {
  const { programmeVersion: expectedVersion } = await read(secretariat, "conference", conferenceId, "programmeVersion");
  const before = await server.sql("SELECT id FROM sitting");
  await change(secretariat, "changeProgramme", { conferenceId, expectedVersion, sittings: [sitting] });
  return (await server.sql("SELECT id FROM sitting WHERE id <> ALL ($1)", [before.map(({ id }) => id)]))[0].id;
}

async function agendaItem() {
  const { id } = (await agenda()).agendaItems[1];
  const fields = `${TITLE_FIELDS} kind plannedMinutes sittingId: sitting { id } position`;
  const sittingId = [await newSitting(), await newSitting()];
  const values = { ...TITLES, kind: ["INFORMATION", "DISCUSSION"], plannedMinutes: [30, 45], sittingId };
  return { id, values, read: node(id, "AgendaItem", fields) };
}

/**
 * By mutation: two `values` for each field, how to `read` them under the names of these fields, and the `input` around them.
 * `apart` names the fields that the test leaves out, with the reason.
 */
const CASES = {
  changeAction: async () => {
    const by = await world.conference.as("head-zm");
    const actionId = await planAction(by, conclusionId, "Train officers.");
    return {
      by,
      values: { text: ["Train.", "Equip."], agency: ["Police", "Customs"], dueOn: ["2031-01-01", "2032-01-01"] },
      read: node(actionId, "Action", "text agency dueOn", by),
      input: async (fields) => ({
        actionId,
        ...(await node(actionId, "Action", "expectedVersion: version", by)()),
        ...fields,
      }),
    };
  },
  changeAgenda: async () => {
    const item = await agendaItem();
    const input = async (fields) => {
      const { agendaVersion: expectedVersion, agendaItems } = await agenda();
      const items = agendaItems.map(({ id }) => ({ id, ...(id === item.id && fields) }));
      return { roundTableId: world.tables.africa, expectedVersion, items };
    };
    return { ...item, type: "AgendaItemInput", input };
  },
  changeAgendaItem: async () => {
    const { id, values, read } = await agendaItem();
    return { values: { ...values, position: [2, 1] }, read, input: { agendaItemId: id } };
  },
  changeBreakout: async () => {
    const { chair, agendaItemId } = await openMeeting(server, "ZM");
    const breakoutId = await openBreakout(chair, agendaItemId);
    const values = { question: ["Why?", "How?"], hidesNames: BOTH };
    return {
      by: chair,
      values,
      read: node(breakoutId, "Breakout", "question hidesNames", chair),
      input: { breakoutId },
    };
  },
  changeConference: async () => {
    const { chair, conferenceId } = await openMeeting(server, "ZM");
    const fields = `${TITLE_FIELDS} city theme number timeZone workingLanguages startsOn endsOn
      seriesCode: series { code } seriesTitle: series { title }`;
    const values = {
      ...TITLES,
      city: ["Lyon", "Lusaka"],
      theme: ["Trust", "Speed"],
      number: [3, 4],
      timeZone: ["Europe/Paris", "Africa/Lusaka"],
      workingLanguages: [
        ["EN", "FR"],
        ["EN", "FR", "ES"],
      ],
      startsOn: ["2031-05-02", "2031-05-01"],
      endsOn: ["2031-05-04", "2031-05-05"],
      seriesCode: ["OMITTEDA", "OMITTEDB"],
      seriesTitle: ["Forum", "Assembly"],
    };
    const apart = { moveSittingsByDays: "is not stored" };
    return { by: chair, values, apart, read: node(conferenceId, "Conference", fields, chair), input: { conferenceId } };
  },
  changeDelegation: () => ({
    values: {
      bureau: ["Lusaka", "Ndola"],
      names: french("Zambie", "La Zambie"),
      regionId: Object.values(world.regions),
    },
    apart: { organisation: "is the only field of an organisation" },
    read: node(
      world.idOf("zm"),
      "Delegation",
      "bureau: country { bureau } names: name(locale: FR) regionId: region { id } credentials",
    ),
    input: { delegationId: world.idOf("zm") },
  }),
  changeProgramme: async () => {
    const id = await newSitting({ kind: "BREAK", title: "Tea" });
    const values = {
      ...TITLES,
      kind: ["BREAK", "CEREMONY"],
      room: ["Hall 1", "Hall 2"],
      startsAt: ["2031-05-02T09:00:00.000Z", "2031-05-02T08:00:00.000Z"],
      endsAt: ["2031-05-02T10:00:00.000Z", "2031-05-02T11:00:00.000Z"],
      interpretation: [["FR"], ["ES"]],
      bilateralTables: [2, 3],
      isCancelled: BOTH,
    };
    const fields = `${TITLE_FIELDS} kind roundTable { id } room startsAt endsAt interpretation bilateralTables isCancelled`;
    const input = async (fields) => ({
      conferenceId,
      ...(await read(secretariat, "conference", conferenceId, "expectedVersion: programmeVersion")),
      sittings: [{ id, ...fields }],
    });
    const apart = { roundTableId: "belongs only to a meeting" };
    return { type: "SittingInput", values, apart, read: node(id, "Sitting", fields), input };
  },
  changeRegion: () => ({
    values: { code: ["SOUTH", "NORTH"], name: ["South", "North"], nameTranslations: french("Sud", "Nord") },
    read: node(world.regions.americas, "Region", "code name(locale: EN) nameTranslations: name(locale: FR)"),
    input: { regionId: world.regions.americas },
  }),
  changeRoundTable: async () => {
    const { chair, roundTableId } = await openMeeting(server, "ZM");
    const read = node(roundTableId, "RoundTable", `code ${TITLE_FIELDS}`, chair);
    return { by: chair, values: { code: ["ONE", "TWO"], ...TITLES }, read, input: { roundTableId } };
  },
  changeRules: () => {
    const majority = { name: "MOST", numerator: 3, denominator: 4, base: "CAST", citation: "Rule 9" };
    const values = {
      allowsLateAdmission: BOTH,
      allowsSubAmendments: BOTH,
      allowsVoteChange: BOTH,
      headMayOverride: BOTH,
      alphabeticalOrder: ["FR", "ES"],
      changeUntil: ["LOCK", "CLOSE"],
      citation: ["Rules of 2001", "Rules of 2002"],
      citations: ["Rule 1", "Rule 2"].map((citation) => [{ topic: "speaking", citation }]),
      title: ["Old rules", "New rules"],
      lockSeconds: [20, 30],
      minimumSponsors: [2, 3],
      mayCast: [["HEAD"], ["HEAD", "ALTERNATE"]],
      bodies: ["LIVE", "HIDDEN"].map((tallyVisibility) => [{ tallyVisibility }]),
      majorities: BOTH.map((isStrict) => [{ ...majority, isStrict }]),
      disclosure: [{ minimumPapers: 7 }, { minimumPapers: 8 }],
      quorum: [{ number: 2 }, { number: 1 }],
      rounds: [2, 3].map((maximum) => ({ maximum, after: ["TIE"] })),
      speaking: [{ seconds: 90 }, { seconds: 120 }],
    };
    const scalars = Object.keys(values).filter((name) => typeof values[name][0] !== "object");
    const fields = `ruleSet { ${scalars.join(" ")} mayCast citations { topic citation } bodies { tallyVisibility }
      majorities { name isStrict } disclosure { minimumPapers } quorum { number } rounds { maximum } speaking { seconds } }`;
    const readRules = async () => (await read(secretariat, "conference", conferenceId, fields)).ruleSet;
    return { values, apart: { basedOn: "replaces all rules" }, read: readRules, input: { conferenceId } };
  },
  changeSplit: async () => {
    const { chair, agendaItemId, roundTableId } = await openMeeting(server, "ZM");
    const { AFRICA } = await split(chair, agendaItemId);
    const readSplit = async () => {
      const { resumesAt } = await read(chair, "roundTable", roundTableId, "resumesAt");
      const minutes = Date.parse(resumesAt) - Date.now() > 3_600_000 ? 600 : 30;
      return { minutes: resumesAt && minutes, ...(await read(chair, "breakout", AFRICA.breakoutId, "question")) };
    };
    const apart = { removesLimit: "is another value of minutes", startsRegions: "is not stored" };
    const values = { minutes: [30, 600], question: ["Why?", "How?"] };
    return { by: chair, values, apart, read: readSplit, input: { agendaItemId } };
  },
  setAgendaItemSources: async () => {
    const consultationId = await openConsultation(secretariat, conferenceId);
    const countries = world.conference.africanHeads.map((ref) => ref.slice("head-".length));
    for (const country of countries) await submitAnswer(await world.conference.as(`head-${country}`), consultationId);
    await change(secretariat, "closeConsultation", { consultationId });
    const themes = [{ title: "Training", delegationIds: countries.slice(5).map(world.idOf) }];
    const filing = { consultationId, expectedVersion: 1, themes };
    const { consultation } = await change(secretariat, "fileThemes", filing, "consultation { themes { id } }");
    await change(secretariat, "publishThemes", { consultationId, expectedVersion: 2 });
    const agendaItemId = (await agenda()).agendaItems[0].id;
    return {
      values: { themeIds: [[consultation.themes[0].id], []], conclusionIds: [[conclusionId], []] },
      read: node(agendaItemId, "AgendaItem", "themeIds: sources { id } conclusionIds: earlierConclusions { id }"),
      input: async (fields) => ({ agendaItemId, expectedVersion: (await agenda()).agendaVersion, ...fields }),
    };
  },
  setContact: async () => {
    const { participationId } = world.delegations.get("ke").delegates.get("head");
    const readContact = async () => {
      const fields = "mailRecipients(first: 100) { nodes { address language participation { id } } }";
      const { nodes } = (await read(secretariat, "conference", conferenceId, fields)).mailRecipients;
      return nodes.find(({ participation }) => participation.id === participationId);
    };
    const values = { address: ["a@example.org", "b@example.org"], language: ["FR", "ES"] };
    return { values, read: readContact, input: { participationId } };
  },
  setPresentation: async () => {
    const agendaItemId = (await agenda()).agendaItems[0].id;
    const presentation = async (fields) =>
      (await node(agendaItemId, "AgendaItem", `presentation { ${fields} }`)()).presentation;
    return {
      values: {
        form: ["PANEL", "KEYNOTE"],
        abstract: ["On cars.", "On boats."],
        abstractTranslations: french("Des voitures.", "Des bateaux."),
        speakers: [[{ name: "Ada" }], [{ name: "Bo" }]],
      },
      read: () => presentation("form abstract abstractTranslations: abstract(locale: FR) speakers { name }"),
      input: async (fields) => ({
        agendaItemId,
        expectedVersion: (await presentation("version"))?.version ?? 0,
        ...fields,
      }),
    };
  },
};

/** These say how to read a request, or are steps. They are no stored values. */
const NO_VALUE = /^(id|idempotencyKey|dryRun|acceptClashes|expected.*|locale|titleLocale|(un)?seatDelegationIds)$/;

function optionalFields(typeName) {
  const fields = Object.values(publishedSchema.getType(typeName).getFields());
  return fields.flatMap((field) => (isRequiredInputField(field) || NO_VALUE.test(field.name) ? [] : field.name));
}

const inputType = (mutation) => `${mutation[0].toUpperCase()}${mutation.slice(1)}Input`;

itForAll(
  "a field that is sent alone changes, and all others stay",
  Object.entries(CASES),
  ([mutation]) => mutation,
  async ([mutation, prepare]) => {
    const { by = secretariat, type = inputType(mutation), values, apart = {}, read, input } = await prepare();
    expect(Object.keys({ ...values, ...apart }).sort()).toEqual(optionalFields(type).sort());
    const send = async (fields) =>
      change(by, mutation, typeof input === "function" ? await input(fields) : { ...input, ...fields });
    await send(Object.fromEntries(Object.entries(values).map(([field, [first]]) => [field, first])));
    const before = await read();
    for (const [field, [first, other]] of Object.entries(values)) {
      await send({ [field]: other });
      const now = await read();
      const changed = Object.keys(now).filter((key) => !isDeepStrictEqual(now[key], before[key]));
      expect({ field, changed }).toEqual({ field, changed: [field] });
      await send({ [field]: first });
    }
  },
);

it("has a case for each such mutation with several values", () => {
  const names = Object.keys(publishedSchema.getMutationType().getFields()).filter((name) =>
    /^(change|set)[A-Z]/.test(name),
  );
  const withSeveral = names.filter((name) => optionalFields(inputType(name)).length > 1);
  expect(withSeveral.filter((name) => !(name in CASES))).toEqual([]);
});
