import { beforeEach, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { participationOf } from "../support/delegations.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { columnsContaining } from "../support/sql.js";
import { buildStructure, change, outcomeOf, read, signInAs } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
let scene: Awaited<ReturnType<typeof buildStructure>>;
let secretariat: Client, program: Client;
beforeEach(async () => {
  scene = await buildStructure(server, { credentialsOfficer: true });
  ({ secretariat } = scene);
  const input = { conferenceId: scene.conferenceId, name: "Registration", scopes: ["DELEGATES"] };
  program = server.client((await change(secretariat, "createApiToken", input, "token")).token);
});

const ROWS =
  "rows { action problem warning nameBefore mayConfirmName delegate { id participation { id displayName externalId } } }";
const ENROL = `mutation Enrol($input: EnrolDelegatesInput!) {
  enrolDelegates(input: $input) { ... on EnrolDelegatesSuccess { ${ROWS} } ... on EnrolmentHasProblems { ${ROWS} } } }`;
const row = (externalId: string | null, name: string, more: object = {}) => ({
  country: "ZM",
  function: "DELEGATE",
  externalId,
  name,
  ...more,
});
const enrol = async (rows: readonly object[], more: object = {}): Promise<any[]> =>
  (await program.send(ENROL, { input: { conferenceId: scene.conferenceId, rows, dryRun: false, ...more } })).data
    .enrolDelegates.rows;
const outcomes = async (...rows: object[]): Promise<string[]> =>
  (await enrol(rows)).map(({ action, problem }) => problem ?? action);
const add = async (...cells: Parameters<typeof row>): Promise<any> => (await enrol([row(...cells)]))[0].delegate;
const find = async (externalId: string, client = program): Promise<any> =>
  (
    await read(
      client,
      "conference",
      scene.conferenceId,
      `participantByExternalId(externalId: "${externalId}") { id displayName }`,
    )
  ).participantByExternalId;

describe("a list with external ids", () => {
  it("corrects names, also swapped ones, and records this", async () => {
    const [ada] = await enrol([row("1", "Ada"), row("2", "Ben")]);
    const swapped = [row("1", "Ben"), row("2", "Ada", { function: "ADVISER" })];
    await enrol(swapped, { dryRun: true });
    expect(await find("1")).toEqual({ id: ada.delegate.participation.id, displayName: "Ada" });
    expect(await enrol(swapped)).toMatchObject([
      {
        action: "CHANGE_NAME",
        nameBefore: "Ada",
        delegate: { id: ada.delegate.id, participation: { displayName: "Ben" } },
      },
      { action: "CHANGE_FUNCTION", nameBefore: "Ben" },
    ]);
    expect(await outcomes(...swapped)).toEqual(["UNCHANGED", "UNCHANGED"]);
    expect(
      await server.sql("SELECT FROM personal_data_record WHERE conference_id = $1", [scene.conferenceId]),
    ).toHaveLength(2);
    expect((await verifiedTrail(server, scene.conferenceId)).findings).toEqual([]);
  });

  it("gives an id to a person who has none, and leaves it to a line without one", async () => {
    const { id } = await add(null, "Ada");
    expect(await enrol([row(" 1 ", "Ada")])).toMatchObject([{ action: "SET_EXTERNAL_ID", delegate: { id } }]);
    expect(await enrol([row(null, "ADA")])).toMatchObject([
      {
        action: "UNCHANGED",
        nameBefore: null,
        delegate: { id, participation: { displayName: "Ada", externalId: "1" } },
      },
    ]);
  });

  it("refuses lines that would count a person twice", async () => {
    await add("1", "Ada");
    expect(await outcomes(row("2", "Ben"), row("2", "Eve"))).toEqual(["ADD", "EXTERNAL_ID_REPEATED"]);
    for (const name of ["Ada", "Ada Banda"])
      expect(await outcomes(row(null, name), row("1", "Ada Banda"))).toEqual(["NAME_REPEATED", "CHANGE_NAME"]);
    for (const id of ["", "a\u0000", "x".repeat(256)])
      expect(await outcomes(row(id, "Ben"))).toEqual(["EXTERNAL_ID_INVALID"]);
    expect(await enrol([row("1", "TBC")])).toMatchObject([{ problem: "NAME_PLACEHOLDER" }]);
  });

  it("takes two people with the same name only if that is confirmed", async () => {
    await add("1", "Ada");
    expect(await enrol([row("2", "Ada")])).toMatchObject([{ problem: "EXTERNAL_ID_DIFFERS", mayConfirmName: true }]);
    expect(await outcomes(row("1", "Ada"), row("2", "Ada"))).toEqual(["UNCHANGED", "NAME_REPEATED"]);
    expect(await outcomes(row("1", "Ada"), row("2", "Ada", { isNameConfirmed: true }))).toEqual(["UNCHANGED", "ADD"]);
    expect(await outcomes(row("1", "Ada"), row("2", "Ada"))).toEqual(["UNCHANGED", "UNCHANGED"]);
  });

  it("brings a person back only to the delegation that they were in last", async () => {
    const ada = await add("1", "Ada");
    const participationId = ada.participation.id;
    const inKenya = row("1", "Ada", { country: "KE" });
    expect(await outcomes(inKenya)).toEqual(["EXTERNAL_ID_TAKEN"]);
    await change(program, "withdrawDelegate", { delegateId: ada.id });
    expect(await outcomes(inKenya)).toEqual(["EXTERNAL_ID_TAKEN"]);
    expect(await outcomes(row(null, "Ada"), row("1", "Ada Banda"))).toEqual(["NAME_REPEATED", "ADD"]);
    const back = await add("1", "Ada Banda");
    expect(back.participation).toMatchObject({ id: participationId, displayName: "Ada Banda" });

    await change(program, "withdrawDelegate", { delegateId: back.id });
    const move = { delegationId: scene.idOf("ke"), participationId, function: "DELEGATE" };
    const { delegate } = await change(secretariat, "addDelegate", move, "delegate { id }");
    await change(program, "withdrawDelegate", { delegateId: delegate.id });
    expect(await outcomes(row("1", "Ada"))).toEqual(["EXTERNAL_ID_TAKEN"]);
    expect(await outcomes(inKenya)).toEqual(["ADD"]);
  });

  it("adds one person if it is sent several times at once", async () => {
    const results = await Promise.all(["ZM", "KE", "NG"].map((country) => outcomes(row("1", "Ada", { country }))));
    expect(results.flat().sort()).toEqual(["ADD", "EXTERNAL_ID_TAKEN", "EXTERNAL_ID_TAKEN"]);
  });
});

describe("an external id", () => {
  it("is read only by the secretariat and in the person's own data, and is erased with the name", async () => {
    const externalId = `id of ${scene.conferenceId}`;
    const participationId = (await add(externalId, "Ada")).participation.id;
    const ada = await signInAs(server, secretariat, participationId);
    expect(await find(externalId, ada)).toBeNull();
    expect(await read(ada, "conference", scene.conferenceId, "myParticipation { externalId }")).toEqual({
      myParticipation: { externalId: null },
    });
    const download = await fetch(new URL("/personal-data.json", server.url), {
      headers: { authorization: `Bearer ${ada.token}` },
    });
    expect(await download.text()).toContain(externalId);

    await change(secretariat, "anonymisePerson", { participationId });
    expect(await columnsContaining(server, [externalId])).toEqual([]);
    expect(await outcomeOf(secretariat, "setExternalId", { participationId, externalId })).toBe("PERSON_ANONYMISED");
    expect((await add(externalId, "[anonymised]")).participation.id).not.toBe(participationId);
  });

  it("warns of a line without an id that brings back an anonymised person, who gets no name", async () => {
    const participationId = (await add("1", "Ada")).participation.id;
    await change(secretariat, "anonymisePerson", { participationId });
    expect(await enrol([row(null, "[anonymised]"), row(null, "Ben")], { dryRun: true })).toMatchObject([
      { action: "ADD", problem: null, warning: "PERSON_ANONYMISED" },
      { action: "ADD", warning: null },
    ]);
    expect((await add(null, "[anonymised]")).participation.id).toBe(participationId);
    await enrol([row("2", "[anonymised]", { isNameConfirmed: true })]);
    await enrol([row("2", "Eve")]);
    expect(await read(secretariat, "node", participationId, "... on Participation { displayName externalId }")).toEqual(
      { displayName: "[anonymised]", externalId: null },
    );
  });

  it("is changed and removed by the secretariat", async () => {
    const [ada, ben] = [(await add("1", "Ada")).participation.id, (await add("2", "Ben")).participation.id];
    const set = (participationId: string, externalId: string | null, client = secretariat) =>
      outcomeOf(client, "setExternalId", { participationId, externalId });
    expect(await set(ben, "1")).toBe("EXTERNAL_ID_IN_USE externalId");
    expect(await set(ben, "3", await scene.conference.as("head-zm"))).toBe("SECRETARIAT_ONLY");
    await expect(set(ben, "3", program)).rejects.toThrow("FORBIDDEN");
    expect([await set(ada, null), await set(ben, "1"), await set(ben, "1")]).toEqual(["OK", "OK", "OK"]);
    expect([await find("1"), await find("2")]).toMatchObject([{ id: ben }, null]);
  });
});

it("a token ends the access of a person whom it withdraws, and cannot give it back", async () => {
  const statusOf = async (client: Client): Promise<number> => (await client.send("{ viewer { id } }")).status;
  const { id, participation } = await add("1", "Ada");
  const ada = await signInAs(server, secretariat, participation.id);
  await change(program, "withdrawDelegate", { delegateId: id });
  expect(await statusOf(ada)).toBe(401);
  expect((await add("1", "Ada")).participation.id).toBe(participation.id);
  expect(await statusOf(ada)).toBe(401);
  expect((await verifiedTrail(server, scene.conferenceId)).findings).toEqual([]);
});

it("a token cannot give an external id to a delegate who belongs to the staff, but the secretariat can", async () => {
  const participationId = await participationOf(secretariat);
  await change(secretariat, "addDelegate", { delegationId: scene.idOf("zm"), participationId, function: "DELEGATE" });
  const { displayName } = await read(secretariat, "node", participationId, "... on Participation { displayName }");
  const input = { conferenceId: scene.conferenceId, rows: [row("u-1", displayName)], dryRun: false };
  expect(await outcomeOf(program, "enrolDelegates", input)).toBe("PERSON_IS_STAFF");
  expect(await mutateTwice(secretariat, "setExternalId", { participationId, externalId: "u-1" })).not.toHaveProperty(
    "code",
  );
  expect(await outcomeOf(program, "enrolDelegates", input)).toBe("OK");
});
