// Covers: platform/auth/
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { DataSource } from "typeorm";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { KeyBinding, WrongKeys } from "../../src/platform/auth/key-binding.js";
import { loadKeys, makeKeys } from "../../src/platform/auth/keys.js";
import { Database } from "../../src/platform/database/database.js";
import { makeMaster } from "../../src/platform/sealing/key-store.js";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { goBack } from "../support/go-back.js";
import { freePort, type ServerProcess, spawnServer, startServer } from "../support/server-process.js";

const FILES = ["pepper", "signing-key.pem", "sealing-key"];
const directory = mkdtempSync(join(tmpdir(), "rotunda-keys-"));
const running: ServerProcess[] = [];

afterEach(async () => {
  for (const server of running.splice(0)) {
    server.signal("SIGTERM");
    await server.exited;
  }
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function newKeys(name: string): string {
  const keyDir = join(directory, name);
  makeKeys(keyDir);
  makeMaster(keyDir);
  return keyDir;
}

async function start(environment: Record<string, string>): Promise<ServerProcess> {
  const server = await startServer({ PORT: String(await freePort()), ...environment });
  running.push(server);
  return server;
}

/** Starts a server that must not start, and returns what it prints. */
async function refusedStart(environment: Record<string, string>): Promise<string> {
  const server = spawnServer({ PORT: String(await freePort()), ...environment });
  running.push(server);
  expect(await server.exited).toBe(1);
  expect(server.output()).not.toMatch(/\n\s+at /); // no stack trace
  return server.output();
}

const signIn = (server: ServerProcess, code = "demo-secretariat") => new Client(server.url).accessToken(code);

describe("a copy of the embedded database", () => {
  const [original, copy] = [join(directory, "original"), join(directory, "copy")];
  beforeAll(async () => {
    const server = await startServer({ DATA_DIR: original, PORT: String(await freePort()) });
    server.signal("SIGTERM");
    await server.exited;
  });

  it("works if the whole data directory was copied", async () => {
    cpSync(original, copy, { recursive: true });
    expect(await signIn(await start({ DATA_DIR: copy }))).toBeTruthy();
  });

  it("is rejected if its keys were not copied", async () => {
    const withoutKeys = join(directory, "without-keys");
    cpSync(join(original, "postgres"), join(withoutKeys, "postgres"), { recursive: true });
    const output = await refusedStart({ DATA_DIR: withoutKeys });
    expect(output).toContain(`The keys in ${join(withoutKeys, "keys")} do not belong to this database.`);
    cpSync(join(original, "keys"), join(withoutKeys, "keys"), { recursive: true });
    expect(await signIn(await start({ DATA_DIR: withoutKeys }))).toBeTruthy();
  });
});

describe("a database that is used with certain keys", () => {
  const keyDir = newKeys("first");
  const otherKeys = newKeys("second");
  let database: TestDatabase;
  let environment: Record<string, string>;
  beforeAll(async () => {
    database = await createTestDatabase();
    environment = { DATABASE_URL: database.url, DATA_DIR: join(directory, "data"), DEMO: "on", KEY_DIR: keyDir };
    await start(environment);
  });
  afterAll(() => database.drop());

  it.each([[FILES[0]!], [FILES[1]!], [FILES[2]!], FILES].map((wrong) => ({ wrong, files: wrong.join(", ") })))(
    "rejects a server with other files: $files",
    async ({ wrong, files }) => {
      const mixed = mkdtempSync(join(directory, "mixed-"));
      for (const file of FILES) cpSync(join(wrong.includes(file) ? otherKeys : keyDir, file), join(mixed, file));
      const output = await refusedStart({ ...environment, KEY_DIR: mixed });
      expect(output).toContain(`Rotunda cannot start: The keys in ${mixed} do not belong to this database.`);
      expect(output).toContain(
        wrong.length === 1 ? `The file ${files} is not the one` : `The files ${files} are not those`,
      );
      expect(output).toContain("Restore the key directory");
      expect(output).toContain("npm run admin -- adopt-keys");
    },
  );

  it("lets no command issue codes with other keys, but counts ballots again without the keys", async () => {
    const server = { databaseUrl: database.url, keyDir: otherKeys };
    const refused = await runCommand(server, "admin", ["create-admin", "--name", "Ada"]);
    expect(refused).toMatchObject({ code: 1, out: "", err: expect.stringMatching(/^The keys in .* do not belong/) });
    expect(await runCommand(server, "recount", [])).toMatchObject({ code: 0, err: "" });
  });

  it("does not accept an empty key directory as its new keys", async () => {
    const empty = mkdtempSync(join(directory, "empty-"));
    const refused = await runCommand({ databaseUrl: database.url, keyDir: empty }, "admin", ["adopt-keys"]);
    expect(refused).toMatchObject({ code: 1, out: "", err: expect.stringContaining(`There are no keys in ${empty}`) });
  });

  it("can be given new keys, which stops running servers, and the previous keys again", async () => {
    const previous = await start(environment);
    expect(await signIn(previous)).toBeTruthy();
    const adopted = await runCommand({ databaseUrl: database.url, keyDir: otherKeys }, "admin", ["adopt-keys"]);
    expect(adopted).toMatchObject({ code: 0, err: "" });
    expect(adopted.out).toContain(`now used with the keys in ${otherKeys}.\nAll access codes must be issued again`);
    expect(await previous.exited).toBe(1);
    expect(previous.output()).toContain(`Rotunda stops: The keys in ${keyDir} do not belong to this database.`);

    const issued = await runCommand({ databaseUrl: database.url, keyDir: otherKeys }, "admin", [
      "create-admin",
      "--name",
      "Ada",
    ]);
    const next = await start({ ...environment, KEY_DIR: otherKeys });
    expect(await signIn(next, issued.out.trim())).toBeTruthy();
    expect(next.output()).toContain("The public access codes of the demo no longer work");
    await expect(signIn(next)).rejects.toThrow();

    expect(await runCommand({ databaseUrl: database.url, keyDir }, "admin", ["adopt-keys"])).toMatchObject({ code: 0 });
    expect(await next.exited).toBe(1);
    expect(await signIn(await start(environment))).toBeTruthy();
  });
});

it("starts with demo data whose public access codes were revoked", async () => {
  const database = await createTestDatabase();
  const environment = { DATABASE_URL: database.url, DATA_DIR: join(directory, "revoked"), DEMO: "on" };
  const server = await start(environment);
  await query(database.url, "UPDATE access_code SET revoked_at = clock_timestamp()");
  server.signal("SIGTERM");
  await server.exited;
  const again = await start(environment);
  expect(again.output()).toContain("The public access codes of the demo no longer work");
  again.signal("SIGTERM");
  await again.exited;
  await database.drop();
});

describe("a database that does not know its keys", () => {
  let database: TestDatabase;
  let source: DataSource;
  beforeAll(async () => {
    database = await createTestDatabase();
    source = await new DataSource(dataSourceOptions(database.url, { pool: 8 })).initialize();
  });
  afterAll(async () => {
    await source.destroy();
    await database.drop();
  });

  it("accepts the keys of only one of several servers that start at the same time", async () => {
    const environments = ["a", "b", "c"].map((name) => ({
      DATABASE_URL: database.url,
      DATA_DIR: join(directory, name),
      DEMO: "on",
    }));
    const outcomes = await Promise.allSettled(environments.map(start));
    expect(outcomes.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected", "rejected"]);
    for (const outcome of outcomes)
      if (outcome.status === "rejected") expect(String(outcome.reason)).toContain("do not belong to this database");
  });

  it("accepts the keys of only one server, however close together they start", async () => {
    const keys = Array.from({ length: 6 }, (_, number) => loadKeys(newKeys(`race-${number}`), false));
    for (let round = 0; round < 20; round += 1) {
      await query(database.url, FORGET_KEYS);
      const bindings = keys.map((one) => new KeyBinding(new Database(source, 8), "here", one, null));
      const outcomes = await Promise.allSettled(bindings.map((binding) => binding.check()));
      const errors = outcomes.flatMap((outcome) => (outcome.status === "rejected" ? [outcome.reason] : []));
      expect(errors).toEqual(Array(5).fill(expect.any(WrongKeys)));
    }
  });
});

describe("a database from before fingerprints were stored", () => {
  let database: TestDatabase;
  let environment: Record<string, string>;
  const keyDir = newKeys("old");
  beforeAll(async () => {
    database = await createTestDatabase();
    environment = { DATABASE_URL: database.url, DATA_DIR: join(directory, "old-data"), DEMO: "on", KEY_DIR: keyDir };
  });
  afterAll(() => database.drop());

  it("is rejected with other keys if it had a sealing key; otherwise it accepts the keys of its first start", async () => {
    const filled = await startServer({ PORT: String(await freePort()), ...environment });
    filled.signal("SIGTERM");
    await filled.exited;
    // The older version knew no imported amendments: somebody had submitted each of them.
    await query(
      database.url,
      "UPDATE amendment a SET submitted_by_id = d.participation_id FROM delegate d WHERE d.delegation_id = a.proposed_by_id",
    );
    await goBack(database.url, "BindKeys");
    const otherKeys = newKeys("old-other");
    expect(await refusedStart({ ...environment, KEY_DIR: otherKeys })).toContain("The file sealing-key is not the one");
    const server = await start(environment);
    expect(await signIn(server)).toBeTruthy();
    const output = await refusedStart({ ...environment, KEY_DIR: otherKeys });
    expect(output).toContain("The files pepper, signing-key.pem, sealing-key are not those");
  });
});

/** Deletes the stored fingerprints. The trigger that prevents this protects the history of key directories. */
const FORGET_KEYS = `
  BEGIN;
  ALTER TABLE key_directory DISABLE TRIGGER key_directory_never_deleted;
  DELETE FROM key_directory;
  ALTER TABLE key_directory ENABLE TRIGGER key_directory_never_deleted;
  COMMIT`;

async function query(url: string, sql: string): Promise<void> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client.query(sql);
  await client.end();
}
