import { beforeAll, expect, it } from "@jest/globals";
import { seriesCode } from "../support/conference.js";
import { useServer } from "../support/server.js";
import { buildStructure, change, outcomeOf, read } from "../support/structure.js";

const server = useServer();
let scene: Awaited<ReturnType<typeof buildStructure>>;
beforeAll(async () => void (scene = await buildStructure(server, { organisation: "Europol" })));

const UNKNOWN = "01900000-0000-7000-8000-000000000000";

/** Every change publishes an event. */
const eventCount = async (conferenceId: string): Promise<number> =>
  (await server.sql("SELECT FROM live_event WHERE scope_id = $1", [conferenceId])).length;

it("refuses bad input with the name of the field, and changes nothing", async () => {
  const { conferenceId, secretariat, regions, tables, idOf } = scene;
  const botswana = { countryCode: "BW", regionId: regions.africa };
  const add = (second: object) => ({ conferenceId, delegations: [botswana, second] });
  const mali = { countryCode: "ML", regionId: regions.africa };
  const nigeria = [{ locale: "FR", text: "Nigéria" }];
  const source = { topic: "quorum", citation: "Rule 1" };
  const question = { question: "AMENDMENT", majority: "SIMPLE" };
  const cases: [string, object, string][] = [
    ["changeConference", { conferenceId, title: " " }, "VALUE_MISSING title"],
    ["changeConference", { conferenceId, title: "Two\nlines" }, "VALUE_INVALID title"],
    ["changeConference", { conferenceId, city: "x".repeat(101) }, "VALUE_INVALID city"],
    ["changeConference", { conferenceId, endsOn: "2019-04-08" }, "VALUE_OUT_OF_RANGE endsOn"],
    ["changeConference", { conferenceId, startsOn: "2019-04-12" }, "VALUE_OUT_OF_RANGE startsOn"],
    ["changeConference", { conferenceId, startsOn: "0019-04-09" }, "VALUE_OUT_OF_RANGE startsOn"],
    ["changeConference", { conferenceId, timeZone: "Nairobi" }, "VALUE_INVALID timeZone"],
    ["changeConference", { conferenceId, moveSittingsByDays: 2_000_000_000 }, "VALUE_OUT_OF_RANGE moveSittingsByDays"],
    ["changeConference", { conferenceId, workingLanguages: [] }, "VALUE_OUT_OF_RANGE workingLanguages"],
    ["changeConference", { conferenceId, workingLanguages: ["FR"] }, "LANGUAGE_IN_USE workingLanguages"],
    ["changeConference", { conferenceId, seriesCode: seriesCode("NEW") }, "SYMBOLS_FIXED seriesCode"],
    ["createRegion", { conferenceId, name: "africa" }, "VALUE_REPEATED name"],
    ["createRegion", { conferenceId, name: "Europe", code: "AFRICA" }, "CODE_IN_USE code"],
    ["changeRegion", { regionId: regions.africa, code: "1" }, "VALUE_INVALID code"],
    ["removeRegion", { regionId: regions.africa }, "REGION_IN_USE"],
    ["addDelegations", { conferenceId, delegations: [] }, "VALUE_OUT_OF_RANGE delegations"],
    ["addDelegations", add(botswana), "VALUE_REPEATED delegations"],
    ["addDelegations", add({}), "VALUE_MISSING delegations.1.countryCode"],
    ["addDelegations", add({ ...mali, countryCode: "Mali" }), "VALUE_UNKNOWN delegations.1.countryCode"],
    ["addDelegations", add({ ...mali, countryCode: "ZM" }), "COUNTRY_HAS_DELEGATION delegations.1.countryCode"],
    ["addDelegations", add({ organisation: "EUROPOL" }), "COUNTRY_HAS_DELEGATION delegations.1.organisation"],
    ["addDelegations", add({ organisation: "UNODC", kind: "MEMBER" }), "VALUES_CONFLICT delegations.1.kind"],
    ["addDelegations", add({ countryCode: "ML" }), "VALUE_MISSING delegations.1.regionId"],
    ["addDelegations", add({ ...mali, regionId: "AFRICA" }), "VALUE_UNKNOWN delegations.1.regionId"],
    ["addDelegations", add({ ...mali, roundTableIds: [tables.americas] }), "OTHER_REGION delegations.1.roundTableIds"],
    ["addDelegations", add({ ...mali, roundTableIds: [UNKNOWN] }), "VALUE_UNKNOWN delegations.1.roundTableIds"],
    ["changeDelegation", { delegationId: idOf("zm"), regionId: null }, "VALUE_MISSING regionId"],
    ["changeDelegation", { delegationId: idOf("zm"), organisation: "Zambia" }, "VALUES_CONFLICT organisation"],
    [
      "changeDelegation",
      { delegationId: idOf("org"), names: [{ locale: "FR", text: "Europol" }] },
      "VALUES_CONFLICT names",
    ],
    ["changeDelegation", { delegationId: idOf("zm"), names: nigeria }, "NAME_OF_OTHER_COUNTRY names"],
    [
      "addDelegations",
      add({ ...mali, countryCode: "NE", names: nigeria }),
      "NAME_OF_OTHER_COUNTRY delegations.1.names",
    ],
    ["withdrawDelegation", { delegationId: UNKNOWN }, "NOT_FOUND"],
    ["createRoundTable", { conferenceId, title: "Again", regionId: regions.africa }, "HAS_ROUND_TABLE regionId"],
    ["createRoundTable", { conferenceId, title: "Again", kind: "PLENARY" }, "HAS_ROUND_TABLE kind"],
    ["createRoundTable", { conferenceId, title: "Again", kind: "REGIONAL" }, "VALUE_MISSING regionId"],
    ["createRoundTable", { conferenceId, title: "Panel", code: "AFR1" }, "VALUE_INVALID code"],
    ["createRoundTable", { conferenceId, title: "Panel", delegationIds: [UNKNOWN] }, "VALUE_UNKNOWN delegationIds"],
    ["changeRoundTable", { roundTableId: tables.africa, code: "AF" }, "SYMBOLS_FIXED code"],
    ["removeRoundTable", { roundTableId: tables.africa }, "ROUND_TABLE_IN_USE"],
    ["reopenRoundTable", { roundTableId: tables.africa, reason: "" }, "VALUE_MISSING reason"],
    [
      "changeSeats",
      { roundTableId: tables.africa, seatDelegationIds: [idOf("org"), idOf("ca")] },
      "OTHER_REGION seatDelegationIds",
    ],
    ["addStaff", { conferenceId, name: "Ada" }, "VALUE_MISSING appointments"],
    [
      "addStaff",
      { conferenceId, name: "Ada", appointments: [{ roundTableId: tables.africa, role: "FACILITATOR" }] },
      "HAS_FACILITATOR",
    ],
    ["changeRules", { conferenceId, basedOn: "constructor" }, "VALUE_UNKNOWN basedOn"],
    ["changeRules", { conferenceId, lockSeconds: 1 }, "VALUE_INVALID lockSeconds"],
    ["changeRules", { conferenceId, minimumSponsors: 0 }, "VALUE_INVALID minimumSponsors"],
    ["changeRules", { conferenceId, disclosure: { minimumPapers: 1 } }, "VALUE_INVALID disclosure.minimumPapers"],
    ["changeRules", { conferenceId, quorum: { numerator: 3 } }, "VALUE_INVALID quorum"],
    ["changeRules", { conferenceId, bodies: [{ majority: "THREE_QUARTERS" }] }, "VALUE_INVALID bodies.0.majority"],
    ["changeRules", { conferenceId, bodies: [{ kind: "PANEL", modes: ["SECRET"] }] }, "VALUE_INVALID bodies.0.mode"],
    ["changeRules", { conferenceId, citations: [{ topic: "other", citation: "Rule 1" }] }, "VALUE_INVALID citations"],
    [
      "changeRules",
      { conferenceId, citations: [{ topic: "__proto__", citation: "Rule 1" }] },
      "VALUE_INVALID citations",
    ],
    ["changeRules", { conferenceId, citations: [source, source] }, "VALUE_REPEATED citations"],
    [
      "changeRules",
      { conferenceId, bodies: [{ questions: [question, question] }] },
      "VALUE_REPEATED bodies.0.questions",
    ],
  ];
  const before = await eventCount(conferenceId);
  const found = [];
  for (const [mutation, input] of cases) found.push([mutation, input, await outcomeOf(secretariat, mutation, input)]);
  expect(found).toEqual(cases);
  expect(await eventCount(conferenceId)).toBe(before);
});

it("is only for the secretariat of the conference, and hides round tables from those who are not admitted", async () => {
  const { conference, conferenceId, regions, tables, idOf, delegations } = scene;
  const { participationId } = delegations.get("zm")!.delegates.get("head")!;
  const inputs = {
    changeConference: { conferenceId },
    changeRules: { conferenceId },
    reopenConference: { conferenceId, reason: "Why not" },
    createRegion: { conferenceId, name: "Europe" },
    changeRegion: { regionId: regions.africa },
    removeRegion: { regionId: regions.africa },
    addDelegations: { conferenceId, delegations: [{ organisation: "UNODC" }] },
    changeDelegation: { delegationId: idOf("zm") },
    withdrawDelegation: { delegationId: idOf("zm") },
    createRoundTable: { conferenceId, title: "Panel" },
    changeRoundTable: { roundTableId: tables.africa },
    removeRoundTable: { roundTableId: tables.africa },
    reopenRoundTable: { roundTableId: tables.africa, reason: "Why not" },
    changeSeats: { roundTableId: tables.africa },
    addStaff: { conferenceId, name: "Ada", isSecretariat: true },
    changeStaff: { participationId, isSecretariat: true },
    removeStaff: { participationId },
  };
  const senders = [
    await conference.as("facilitator-africa"),
    (await buildStructure(server)).secretariat,
    await server.administrator(),
  ];
  for (const [mutation, input] of Object.entries(inputs)) {
    const outcomes = await Promise.all(senders.map((sender) => outcomeOf(sender, mutation, input)));
    expect([mutation, ...outcomes]).toEqual([mutation, "SECRETARIAT_ONLY", "NOT_FOUND", "NOT_FOUND"]);
  }
  expect(await outcomeOf(senders[0]!, "changeSeats", { roundTableId: tables.americas })).toBe("NOT_FOUND");
  expect(await outcomeOf(scene.secretariat, "createConference", { title: "Mine" })).toBe("ADMINISTRATOR_ONLY");
});

it("a retry returns the first result and changes nothing, also at the same moment", async () => {
  const { conferenceId, secretariat, regions } = await buildStructure(server);
  const twice = async (client: any, mutation: string, values: object, field: string) => {
    const send = () =>
      change(client, mutation, { ...values, idempotencyKey: `${mutation} ${conferenceId}` }, `${field} { id }`);
    const [first, second] = await Promise.all([send(), send()]);
    const count = await eventCount(conferenceId);
    expect([second, await send(), await eventCount(conferenceId)]).toEqual([first, first, count]);
    return first[field];
  };
  const administrator = await server.administrator();
  await twice(administrator, "createConference", { title: "Retried" }, "conference");
  const region = await twice(secretariat, "createRegion", { conferenceId, name: "Europe" }, "region");
  await twice(
    secretariat,
    "addDelegations",
    { conferenceId, delegations: [{ countryCode: "BW", regionId: regions.africa }] },
    "delegations",
  );
  const panel = await twice(secretariat, "createRoundTable", { conferenceId, title: "Panel" }, "roundTable");
  await twice(secretariat, "addStaff", { conferenceId, name: "Ada", isSecretariat: true }, "participation");
  await twice(secretariat, "changeConference", { conferenceId, moveSittingsByDays: 1 }, "conference");
  await twice(secretariat, "removeRoundTable", { roundTableId: panel.id }, "conference");
  await twice(secretariat, "removeRegion", { regionId: region.id }, "conference");
  const other = { conferenceId, name: "Asia", idempotencyKey: `createRegion ${conferenceId}` };
  expect(await outcomeOf(secretariat, "createRegion", other)).toBe("IDEMPOTENCY_CONFLICT");
  expect((await read(secretariat, "conference", conferenceId, "sittings { startsAt }")).sittings[0].startsAt).toBe(
    "2019-04-10T07:00:00.000Z",
  );
});

it("says in all languages why a rule is refused", async () => {
  const { data } = await scene.secretariat.send(
    `mutation ($input: ChangeRulesInput!) {
      changeRules(input: $input) { ... on InvalidInput { message localizedMessage { ar en fr es } } }
    }`,
    { input: { conferenceId: scene.conferenceId, lockSeconds: 1 } },
  );
  expect(data.changeRules).toEqual({
    message: "lockSeconds: This must be at least 3.",
    localizedMessage: {
      ar: "يجب ألا تقل هذه القيمة عن \u20683\u2069.",
      en: "This must be at least 3.",
      fr: "Cette valeur doit être au moins égale à 3.",
      es: "Este valor debe ser como mínimo 3.",
    },
  });
});
