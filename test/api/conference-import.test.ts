import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { decodeJwt } from "jose";
import { useServer } from "../support/server.js";
import type { Client } from "../support/client.js";
import { buildConference, seriesCode, type TestConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { exampleOperations } from "../support/operations.js";
import { columnsContaining } from "../support/sql.js";

const data = (path: string): any => JSON.parse(readFileSync(new URL(`../../data/${path}`, import.meta.url), "utf8"));
const EXAMPLE = data("example-conference.json");
/** The series that the tests import into. */
const SERIES = seriesCode("RIVERS");
const text = (name: string): string => exampleOperations.find((one) => one.name === name)!.text;

/** Returns the example conference as JSON, with changes and in a series of this test file. */
function file(change: (of: any) => void = () => undefined): string {
  const changed = structuredClone(EXAMPLE);
  changed.series.code = SERIES;
  change(changed);
  return JSON.stringify(changed);
}
const numbered = (number: number): string => file((of) => (of.conference.number = number));

describe("conference files through the API", () => {
  const server = useServer();
  let conference: TestConference;
  let admin: Client;
  beforeAll(async () => {
    conference = await buildConference(server);
    admin = await server.administrator();
  });

  const send = async (client: Client, name: string, input: object): Promise<any> => {
    const { data, errors } = await client.send(text(name), { input }, name);
    expect(errors).toBeUndefined();
    return Object.values(data)[0];
  };
  const preview = async (file: string, client = admin): Promise<any> => {
    const { data, errors } = await client.send(text("PreviewConferenceImport"), { file });
    expect(errors).toBeUndefined();
    return data.importConference;
  };
  const load = (input: object, client = admin): Promise<any> => send(client, "ImportConference", input);
  /** The numbers of the editions that a series has. */
  const editions = async (series = SERIES): Promise<number[]> => {
    const rows = await server.sql<{ number: number }>(
      "SELECT c.number FROM conference c JOIN series s ON s.id = c.series_id WHERE s.code = $1",
      [series],
    );
    return rows.map(({ number }) => number);
  };

  const NOT_ENTITLED = {
    __typename: "NotEntitled",
    code: "NOT_ENTITLED",
    message: "Only an administrator of the server may import conferences.",
  };

  it.each(["secretariat", "facilitator-africa", "head-zm"])(
    "cannot be imported by %s, whether they are valid or not",
    async (ref) => {
      const client = await conference.as(ref);
      for (const content of [numbered(9), "no JSON"]) {
        expect(await preview(content, client)).toEqual(NOT_ENTITLED);
        expect(await load({ file: content }, client)).toEqual(NOT_ENTITLED);
      }
      expect(await editions()).not.toContain(9);
    },
  );

  it("can be previewed, which creates nothing", async () => {
    const code = seriesCode("PREVIEW");
    const { preview: shown } = await preview(file((of) => (of.series.code = code)));
    expect(shown).toEqual({
      seriesCode: code,
      seriesTitle: EXAMPLE.series.title,
      seriesExists: false,
      editionExists: false,
      number: 3,
      title: EXAMPLE.conference.title,
      city: "Ljubljana",
      startsOn: "2027-05-11",
      endsOn: "2027-05-12",
      workingLanguages: ["EN", "FR"],
      state: "PLANNED",
      delegationCount: EXAMPLE.delegations.length,
      personCount: EXAMPLE.delegations.flatMap((one: any) => one.delegates).length + EXAMPLE.staff.length,
      roundTableCount: 3,
      agendaItemCount: EXAMPLE.roundTables.flatMap((one: any) => one.agenda).length,
      recommendationCount: 1,
      warnings: [
        expect.stringContaining("UP has no FACILITATOR"),
        expect.stringContaining("DOWN has no FACILITATOR"),
        "DOWN has no agenda item.",
        expect.stringMatching(/credentials are pending: rs\. .*acceptCredentials/),
      ],
    });
    expect(await editions(code)).toEqual([]);
    expect(await server.sql("SELECT FROM series WHERE code = $1", [code])).toEqual([]);
  });

  it("are previewed with warnings about what is missing", async () => {
    const incomplete = file((of) => {
      of.staff = of.staff.filter((one: any) => one.ref === "chair");
      of.delegations[0].delegates = [];
    });
    const { warnings } = (await preview(incomplete)).preview;
    expect(warnings.join("\n")).toMatch(/names no SECRETARIAT, so nobody can open the conference/);
    expect(warnings.join("\n")).toContain(`because they have no delegates: ${EXAMPLE.delegations[0].ref}.`);
    expect(warnings.filter((one: string) => one.includes("FACILITATOR"))).toHaveLength(2);
  });

  it("are rejected with all problems and their paths, by the preview and the import", async () => {
    const wrong = file((of) => {
      of.delegations[1].country = "XX";
      of.conference.citty = "Lyon";
    });
    const rejected = {
      __typename: "ConferenceFileRejected",
      code: "CONFERENCE_FILE_REJECTED",
      message: "The conference file has 2 problems. Nothing was loaded.",
      problems: expect.arrayContaining([
        { path: "/delegations/1/country", message: "This is not an ISO 3166-1 alpha-2 code such as ZM." },
        { path: "/conference/citty", message: expect.any(String) },
      ]),
    };
    expect(await preview(wrong)).toEqual(rejected);
    expect(await load({ file: wrong })).toEqual(rejected);
    expect((await load({ file: "{" })).problems).toEqual([
      { path: "", message: expect.stringMatching(/^This is not JSON: line 1, column 2/) },
    ]);
  });

  it("are imported completely, with a working access code for the secretariat", async () => {
    const future = numbered(10).replaceAll("2027-", "2127-");
    const { __typename, conference: imported, access } = await load({ file: future });
    expect([__typename, imported]).toEqual([
      "ImportConferenceSuccess",
      { id: imported.id, number: 10, state: "PLANNED", series: { code: SERIES }, title: expect.any(String) },
    ]);
    expect(access).toMatchObject([{ ref: "secretariat", name: "Secretariat", role: "Secretariat" }]);
    const [secretariat] = access;
    expect(Date.parse(secretariat.expiresAt)).toBe(Date.parse("2127-05-27T00:00:00Z"));
    const client = await server.signIn(secretariat.accessCode as string);
    const { data } = await client.send("{ viewer { participations { id conference { id } } } }");
    expect(data.viewer.participations).toEqual([{ id: secretariat.participationId, conference: { id: imported.id } }]);
    expect(await client.mutate("openConference", { conferenceId: imported.id })).toMatchObject({
      __typename: "OpenConferenceSuccess",
    });
  });

  it("are recorded in the audit trail under the administrator's name, and no access code is stored or logged in plain text", async () => {
    const { conference: imported, access } = await load({ file: numbered(11) });
    const entries = (): Promise<unknown[]> =>
      server.sql("SELECT by FROM trail_entry WHERE scope_id = $1 AND kind = 'CONFERENCE_LOADED'", [imported.id]);
    await eventually(async () => (await entries()).length > 0);
    expect(await entries()).toEqual([{ by: decodeJwt(admin.token!).sub }]);
    const codes = access.map((one: any) => one.accessCode as string);
    expect(await columnsContaining(server, codes)).toEqual([]);
    expect(server.logged.filter((line) => codes.some((code: string) => line.includes(code)))).toEqual([]);
  });

  it("are rejected for an edition that already exists, which the preview shows", async () => {
    await load({ file: numbered(12) });
    expect((await preview(numbered(12))).preview).toMatchObject({ seriesExists: true, editionExists: true });
    expect((await preview(numbered(13))).preview).toMatchObject({ seriesExists: true, editionExists: false });
    expect(await admin.mutate("importConference", { file: numbered(12) })).toMatchObject({ code: "EDITION_EXISTS" });
    expect((await editions()).filter((number) => number === 12)).toHaveLength(1);
  });

  it("are imported once if they are sent several times with one idempotency key, and the code is returned once", async () => {
    const input = { file: numbered(14), idempotencyKey: "once" };
    const twice = await Promise.all([load(input), load(input)]);
    const third = await load(input);
    expect(new Set([...twice, third].map((one) => one.conference.id)).size).toBe(1);
    expect(twice.map(({ access }) => access.length).filter((count) => count > 0)).toHaveLength(1);
    expect(third.access).toEqual([]);
    expect(await load({ file: numbered(15), idempotencyKey: "once" })).toMatchObject({
      code: "IDEMPOTENCY_CONFLICT",
    });
  });

  it("do not use up their idempotency key if they are rejected", async () => {
    await load({ file: numbered(16) });
    const idempotencyKey = "second try";
    expect(await load({ file: numbered(16), idempotencyKey })).toMatchObject({ code: "EDITION_EXISTS" });
    expect(await load({ file: numbered(17), idempotencyKey })).toMatchObject({ conference: { number: 17 } });
  });

  it("may contain 194 delegations with texts in four languages, but only after signing in", async () => {
    const demo = data("demo/hncb-15.json");
    demo.series.code = seriesCode("LARGE");
    const whole = JSON.stringify(demo);
    expect(JSON.stringify(whole).length).toBeGreaterThan(70_000);
    expect((await preview(whole)).preview).toMatchObject({ delegationCount: 194, number: 15 });
    expect((await load({ file: whole })).__typename).toBe("ImportConferenceSuccess");
    expect(await server.client().send(text("PreviewConferenceImport"), { file: whole })).toMatchObject({
      status: 413,
      errors: [{ extensions: { code: "LIMIT_EXCEEDED", limit: 65_536 } }],
    });
  });

  it("may not be larger than 2 MiB even if an administrator sends them", async () => {
    const file = " ".repeat(2 * 1024 * 1024);
    expect(await admin.send(text("PreviewConferenceImport"), { file })).toMatchObject({
      status: 413,
      errors: [{ extensions: { code: "LIMIT_EXCEEDED", limit: 2_097_152 } }],
    });
  });
});
