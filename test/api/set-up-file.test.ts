import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "@jest/globals";
import Ajv from "ajv";
import addFormats from "ajv-formats";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference, importConference, seriesCode } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { participationOf } from "../support/delegations.js";
import { change, idsByCode } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const SCHEMA = read("schema/conference-file.schema.json");
const validate = addFormats(new Ajv({ logger: false })).compile(JSON.parse(SCHEMA));
const problemsOf = (file: unknown): unknown => (validate(file) ? [] : validate.errors);

async function setUpOf(client: Client, id: string): Promise<any> {
  const query = "query F($id: ID!) { conference(id: $id) { setUpFile delegations { id } } }";
  const { data, errors } = await client.send(query, { id });
  expect(errors).toBeUndefined();
  return JSON.parse(data.conference.setUpFile as string);
}

async function importCopy(file: object, more: object = {}): Promise<any> {
  const input = { file: JSON.stringify(file), asPracticeCopy: true, ...more };
  const fields = "conference { id } access { name accessCode } preview { seriesCode title editionExists }";
  return (await server.administrator()).mutate("importConference", input, fields);
}

/** Expects that the set-up imports, and that the copy has the same one. Returns it. */
async function expectRoundTrip(secretariat: Client, id: string): Promise<any> {
  const file = await setUpOf(secretariat, id);
  expect(problemsOf(file)).toEqual([]);
  const series = { ...file.series, code: `X${(copies += 1)}${seriesCode("")}` };
  const copy = await importCopy({ ...file, series }, { asPracticeCopy: false });
  expect(copy).toMatchObject({ __typename: "ImportConferenceSuccess" });
  const again = await setUpOf(await server.signIn(copy.access[0].accessCode as string), copy.conference.id as string);
  expect(file.conference.id).toBe(id);
  expect(again).toEqual({ ...file, series, conference: { ...file.conference, id: copy.conference.id } });
  return file;
}
let copies = 0;

describe("the set-up file", () => {
  it("is only for people of the secretariat", async () => {
    const conference = await buildConference(server);
    const conferenceId = conference.id;
    const secretariat = await conference.as("secretariat");
    const input = { conferenceId, name: "Program" };
    const { token: secret } = await change(secretariat, "createApiToken", input, "token");
    const others = [await conference.as("head-zm"), await conference.as("facilitator-plenary"), server.client(secret)];
    for (const client of others) expect(await setUpOf(client, conferenceId)).toBeNull();
    const file = JSON.stringify(await expectRoundTrip(secretariat, conferenceId));
    for (const hidden of [...conference.codes.values(), secret, "Program"]) expect(file).not.toContain(hidden);
  });

  it("has the people who take part with all their roles, and nothing that has ended", async () => {
    const conference = await buildConference(server, { organisation: "Customs Union" });
    const secretariat = await conference.as("secretariat");
    const africa = await openRoundTable(conference, "africa", ["head-zm"]);
    const idOf = await idsByCode(server, conference.id);
    const participationId = await participationOf(await conference.as("head-ke"));
    await change(secretariat, "appoint", { roundTableId: africa.id, participationId, role: "VICE_CHAIR" });
    await change(secretariat, "changeStaff", { participationId, isSecretariat: true });
    await change(secretariat, "correctName", { participationId, name: "Amani\nOtieno" });
    await change(secretariat, "anonymisePerson", {
      participationId: await participationOf(await conference.as("head-gh")),
    });
    await change(secretariat, "withdrawDelegation", { delegationId: idOf("NG") });
    await change(secretariat, "cancelRoundTable", {
      roundTableId: conference.roundTableIds.get("americas"),
      reason: "Too few",
    });
    const group = { recommendationId: africa.recommendationId, delegationIds: [idOf("ZM"), idOf("KE")] };
    await change(africa.chair, "formDraftingGroup", group);

    const file = await expectRoundTrip(secretariat, conference.id);
    const delegation = (ref: string): any => file.delegations.find((one: any) => one.ref === ref);
    expect(delegation("ke").delegates).toMatchObject([
      { name: "Amani Otieno", roles: [{ role: "SECRETARIAT" }, { role: "VICE_CHAIR", roundTable: "afr" }] },
    ]);
    expect(delegation("gh").delegates).toEqual([]);
    expect(delegation("ng")).toBeUndefined();
    expect(file.roundTables.map(({ code }: any) => code)).toEqual(["AFR", "PL"]);
    expect(file.roundTables[0].seats).toEqual(["gh", "ke", "ug", "tz", "zm"]);
    expect(file.sittings).toHaveLength(3);
    expect(JSON.stringify(file)).not.toMatch(/anonymised|americas/);
  });

  it("imports what only the API can make", async () => {
    const administrator = await server.administrator();
    const details = { title: "Rivers", seriesCode: seriesCode("RIV"), startsOn: "2031-05-11" };
    const created = await change(administrator, "createConference", details, "conference { id } accessCode");
    const conferenceId = created.conference.id as string;
    const secretariat = await server.signIn(created.accessCode as string);
    await change(secretariat, "addDelegations", { conferenceId, delegations: [{ countryCode: "AT" }] });
    const { region } = await change(secretariat, "createRegion", { conferenceId, name: "Alps" }, "region { id }");
    const table = {
      conferenceId,
      title: "Alps",
      regionId: region.id,
      titleTranslations: [{ locale: "ES", text: "Alpes" }],
    };
    const { roundTable } = await change(secretariat, "createRoundTable", table, "roundTable { id }");
    await change(secretariat, "addAgendaItem", { roundTableId: roundTable.id, title: "Gauges\nand dams" });
    await change(secretariat, "changeConference", { conferenceId, workingLanguages: ["EN", "FR"] });
    const sittings = [
      { roundTableId: roundTable.id, startsAt: "2031-05-09T09:00:00Z", room: "Room\n1" },
      ...Array.from({ length: 400 }, (_, index) => ({ title: `Break ${index}`, kind: "BREAK" })),
    ];
    const [{ version }] = await server.sql("SELECT programme_version AS version FROM conference WHERE id = $1", [
      conferenceId,
    ]);
    await change(secretariat, "changeProgramme", { conferenceId, expectedVersion: version, sittings });

    const file = await expectRoundTrip(secretariat, conferenceId);
    expect(file.conference.city).toBeUndefined();
    expect(file.regions[0].names).toEqual({ en: "Alps", fr: "Alps" });
    expect(file.delegations[0].region).toBeNull();
    expect(file.roundTables[0].agenda[0].title).toBe("Gauges and dams");
    expect(file.sittings).toHaveLength(401);
    expect(file.sittings.slice(0, 2)).toMatchObject([{ outsideDays: true, room: "Room 1" }, { startsAt: null }]);
  });

  it("gives a panel the rules of the plenary if it has none", async () => {
    const example = JSON.parse(read("data/example-conference.json"));
    delete example.ruleSet.bodies.PANEL;
    const { id, codes } = await importConference(server, {
      ...example,
      series: { code: seriesCode("EX"), title: "X" },
    });
    const secretariat = await server.signIn(codes.get("secretariat")!);
    await change(secretariat, "createRoundTable", { conferenceId: id, title: "Floods" });
    const { bodies } = (await expectRoundTrip(secretariat, id)).ruleSet;
    expect(bodies.PANEL).toEqual(bodies.PLENARY);
  });
});

describe("a practice copy", () => {
  it("gets a series of its own each time, and can be opened", async () => {
    const conference = await buildConference(server, { series: "PRA" });
    const file = await setUpOf(await conference.as("secretariat"), conference.id);
    expect(await importCopy(file, { asPracticeCopy: false })).toMatchObject({ __typename: "EditionExists" });
    const title = "Practice copy: Test conference 1";
    const { preview } = await importCopy(file, { dryRun: true });
    expect(preview).toEqual({ seriesCode: `${conference.series}P1`, title, editionExists: false });
    for (const ending of ["P1", "P2"]) {
      const copy = await importCopy(file);
      const conferenceId = copy.conference.id as string;
      const secretariat = await server.signIn(copy.access[0].accessCode as string);
      const series = { code: conference.series + ending };
      expect(await setUpOf(secretariat, conferenceId)).toMatchObject({ series, conference: { title } });
      await change(secretariat, "openConference", { conferenceId });
    }
  });

  it("is in session if the file is closed, and names no earlier conclusions", async () => {
    const file = JSON.parse(read("data/demo/hncb-12.json"));
    file.series.code = seriesCode("OLD");
    file.roundTables[0].agenda[0].earlierConclusions = ["HNCB/11/PLEN/R.1"];
    const copy = await importCopy(file);
    const secretariat = await server.signIn(copy.access[0].accessCode as string);
    const { data } = await secretariat.send("{ conferences { nodes { state roundTables { state } } } }");
    expect(data.conferences.nodes[0].state).toBe("IN_SESSION");
    expect(data.conferences.nodes[0].roundTables[0].state).toBe("SCHEDULED");
    expect(await verifiedTrail(server, copy.conference.id as string)).toMatchObject({ findings: [] });
  });

  it("can be loaded by the command", async () => {
    const path = fileURLToPath(new URL("../../data/example-conference.json", import.meta.url));
    const { code, err } = await runCommand(server, "import", [path, "--as-practice-copy"]);
    expect(err).toMatch(/^\w+P\d+ \d+, Practice copy: .* was loaded/);
    expect(code).toBe(0);
  });

  it("is another request than the import of the same file", async () => {
    const file = {
      ...JSON.parse(read("data/example-conference.json")),
      series: { code: seriesCode("KEY"), title: "X" },
    };
    const idempotencyKey = seriesCode("KEY");
    const { conference } = await importCopy(file, { idempotencyKey });
    expect(await importCopy(file, { idempotencyKey })).toMatchObject({ conference, access: [] });
    expect(await importCopy(file, { idempotencyKey, asPracticeCopy: false })).toMatchObject({
      code: "IDEMPOTENCY_CONFLICT",
    });
  });
});

describe("the JSON Schema", () => {
  it.each(["example-conference", "demo/hncb-12", "demo/hncb-15", "demo/rehearsal-1"])("accepts %s.json", (name) => {
    expect(problemsOf(JSON.parse(read(`data/${name}.json`)))).toEqual([]);
  });

  it("rejects unknown keys, countries and rule sets, and long titles", () => {
    const file = JSON.parse(read("data/example-conference.json"));
    for (const slip of [
      { citty: "Lyon" },
      { ruleSet: "OURS" },
      { delegations: [{ ref: "xx", country: "XX", delegates: [] }] },
      { series: { code: "AB", title: "x".repeat(301) } },
      { staff: undefined },
    ])
      expect(problemsOf({ ...file, ...slip })).not.toEqual([]);
  });

  it("is served without sign-in, and a file can name it", async () => {
    const $schema = new URL("/conference-file.schema.json", server.url).href;
    expect(await (await fetch($schema)).text()).toBe(SCHEMA);
    const file = { $schema, ...JSON.parse(read("data/example-conference.json")) };
    expect(problemsOf(file)).toEqual([]);
    expect(await importCopy(file, { dryRun: true })).toMatchObject({ __typename: "ImportConferenceSuccess" });
  });
});
