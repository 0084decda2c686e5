import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { seriesCode } from "../support/conference.js";
import { mutate } from "../support/mutated-file.js";
import { readSeed } from "../support/seed.js";
import { SeededRandom } from "../support/seeded-random.js";
import { useServer } from "../support/server.js";

const data = (path: string): any => JSON.parse(readFileSync(new URL(`../../data/${path}`, import.meta.url), "utf8"));
const EXAMPLE = data("example-conference.json");
const DEMO = ["hncb-12", "hncb-15", "rehearsal-1"].map((name) => data(`demo/${name}.json`));
const FILES = Number(process.env["MUTATED_FILES"] ?? 30);
const SEED = readSeed({ variable: "RANDOM_SEED" });

/** Returns the example conference in a series of this test file. */
function example(number: number, change: (file: any) => void): string {
  const file = structuredClone(EXAMPLE);
  Object.assign(file.series, { code: seriesCode("PREV") });
  Object.assign(file.conference, { number });
  change(file);
  return JSON.stringify(file);
}

const EUROPEAN_UNION = { ref: "eu", organisation: "European Union", delegates: [] };

describe("the preview of a conference file", () => {
  // A test compares all tables. On the shared server, jobs would still change what other files have left there.
  const server = useServer({});
  let admin: Client;
  beforeAll(async () => {
    admin = await server.administrator();
  });

  const IMPORT = `mutation ($input: ImportConferenceInput!) { result: importConference(input: $input) { __typename
    ... on ImportConferenceSuccess { preview { editionExists } } ... on ConferenceFileRejected { problems { path message } } } }`;
  /** Returns the name of the import's result that the response announces or is, or the problems of the file. */
  const outcome = async (file: string, dryRun: boolean): Promise<unknown> => {
    const { data, errors } = await admin.send(IMPORT, { input: { file, dryRun } });
    if (errors) throw new Error(JSON.stringify(errors));
    const { __typename, preview, problems } = data.result;
    if (preview) return preview.editionExists ? "EditionExists" : "ImportConferenceSuccess";
    return problems ?? __typename;
  };
  const problem = (path: string, message: RegExp): object => ({ path, message: expect.stringMatching(message) });

  it.each([
    [
      "an organisation as a member",
      "/delegations/6/kind",
      /only be an observer/,
      (file: any) => file.delegations.push(EUROPEAN_UNION),
    ],
    [
      "an organisation as a member of a conference without regional round tables",
      "/delegations/6/kind",
      /only be an observer/,
      (file: any) => {
        file.delegations.push({ ...EUROPEAN_UNION, kind: "MEMBER" });
        file.roundTables.splice(0, 2);
        file.staff[1].roles.pop();
      },
    ],
    [
      "a date in the year 0",
      "/conference/startsOn",
      /must be a date/,
      (file: any) => (file.conference.startsOn = "0000-01-01"),
    ],
  ])("rejects %s, and so does the import", async (_title, path, message, change) => {
    const file = example(1, change);
    expect(await outcome(file, true)).toEqual([problem(path, message)]);
    expect(await outcome(file, false)).toEqual([problem(path, message)]);
  });

  it.each([
    ["an organisation", () => undefined],
    ["an organisation with a region", (file: any) => (file.delegations[5].region = "DOWNSTREAM")],
    ["a country", (file: any) => Object.assign(file.delegations[5], { organisation: undefined, country: "IT" })],
  ])("accepts %s that observes at several regional round tables, and so does the import", async (title, change) => {
    const file = example(10 + title.length, (example) => {
      change(example);
      example.roundTables[0].seats = ["at", "anglers"];
    });
    expect(await outcome(file, true)).toBe("ImportConferenceSuccess");
    expect(await outcome(file, false)).toBe("ImportConferenceSuccess");
  });

  it.each([
    ["agenda_item", "title <> 'Gauges'", "/roundTables/2/agenda/1"],
    ["delegate", "function <> 'ADVISER'", "/delegations/0/delegates/1"],
    ["seat", "table_kind <> 'PLENARY'", "/roundTables/2/seats"],
    ["region", "code <> 'DOWNSTREAM'", "/regions/1"],
  ])("names the place in the file if the database unexpectedly rejects a row of %s", async (table, condition, path) => {
    const file = example(2, () => undefined);
    await server.sql(`ALTER TABLE ${table} ADD CONSTRAINT unexpected CHECK (${condition}) NOT VALID`);
    try {
      for (const dryRun of [true, false])
        expect(await outcome(file, dryRun)).toEqual([
          problem(path, /^The database does not accept this part.*unexpected/),
        ]);
    } finally {
      await server.sql(`ALTER TABLE ${table} DROP CONSTRAINT unexpected`);
    }
  });

  it("leaves nothing behind", async () => {
    const tables = await server.sql<{ name: string }>(
      "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = 'public' AND table_type = 'BASE TABLE'",
    );
    // The server may still write entries of the audit trail for earlier tests, and it deletes old attempts and keys.
    const counted = tables.filter(({ name }) => !/^(trail_|live_taken$|failed_attempt$|used_key$)/.test(name));
    const rows = counted.map(({ name }) => `(SELECT count(*) FROM "${name}") AS "${name}"`);
    const state = () =>
      server.sql(`SELECT ${rows.join(", ")}, (SELECT sum(last_value) FROM pg_sequences) AS sequences`);
    const before = await state();
    expect(Object.keys(before[0])).toEqual(
      expect.arrayContaining(["live_event", "live_topic", "access_code", "series"]),
    );
    expect(
      await outcome(
        example(3, (file) => (file.series.code = seriesCode("NEW"))),
        true,
      ),
    ).toBe("ImportConferenceSuccess");
    expect(await state()).toEqual(before);
  });

  it(
    `agrees with the import for ${FILES} files with changed values (seed ${SEED})`,
    async () => {
      const random = new SeededRandom(SEED);
      let accepted = EXAMPLE;
      const outcomes = new Set<string>();
      for (let number = 1; number <= FILES; number += 1) {
        // Each file has one more change than the last one that was accepted, so that unusual values meet.
        if (random.maybe(0.05)) accepted = random.pick([EXAMPLE, ...DEMO]);
        const file = structuredClone(accepted);
        Object.assign(file.series, { code: seriesCode("MUTATED") });
        Object.assign(file.conference, { number });
        const change = mutate(file, random);
        const text = JSON.stringify(file);
        const previewed = await outcome(text, true);
        const imported = await outcome(text, false);
        expect({ change, result: previewed }).toEqual({ change, result: imported });
        expect(JSON.stringify(imported)).not.toContain("The database does not accept");
        outcomes.add(typeof imported === "string" ? imported : "rejected");
        if (imported === "ImportConferenceSuccess") accepted = file;
      }
      expect(outcomes).toContain("ImportConferenceSuccess");
      expect(outcomes).toContain("rejected");
    },
    60_000 + FILES * 1_000,
  );
});
