// Covers: cli/ config.ts secret-variables.ts domain/translation-desk/engine/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmodSync, cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { useServer } from "../support/server.js";
import { TranslationEngine } from "../support/translation-engine.js";

const server = useServer({ DEMO: "on" });
const folder = mkdtempSync(join(tmpdir(), "rotunda-doctor-"));
const otherProgram = createServer((_request, response) => response.end("Welcome!"));
beforeAll(() => once(otherProgram.listen(0, "127.0.0.1"), "listening"));
afterAll(() => {
  otherProgram.close();
  rmSync(folder, { recursive: true });
});

/** Runs the command with the database and the keys of the server. Returns all lines that are not "ok". */
async function doctor(environment: Record<string, string>): Promise<{ code: number | null; problems: string[] }> {
  const { code, out, err } = await runCommand(server, "doctor", [], { PORT: "0", MAX_SOCKETS: "100", ...environment });
  expect(out + err).not.toMatch(/hidden-word|\n\s+at /);
  const lines = out.split("\n").filter((line) => /^(error|warning)/.test(line));
  // Without pg_dump or fonts on this machine, or with an old Node, each run has these warnings.
  return {
    code,
    problems: lines.filter((line) => !/^warning (backup:|fonts:|installation: .* Security fixes)/.test(line)),
  };
}

function copyOfKeys(name: string): string {
  cpSync(server.keyDir, join(folder, name), { recursive: true });
  return join(folder, name);
}

/** Returns the URL of the server's database with settings that apply only to this connection. */
const withSettings = (settings: string): string => `${server.databaseUrl}?options=${encodeURIComponent(settings)}`;

describe("rotunda doctor", () => {
  it("finds nothing next to a healthy server", async () => {
    expect(await doctor({ PORT: new URL(server.url).port })).toEqual({ code: 0, problems: [] });
  });

  it("asks the server itself, and not an outbound proxy", async () => {
    const HTTP_PROXY = `http://127.0.0.1:${(otherProgram.address() as AddressInfo).port}`;
    const environment = { PORT: new URL(server.url).port, NODE_USE_ENV_PROXY: "1", HTTP_PROXY };
    expect(await doctor(environment)).toEqual({ code: 0, problems: [] });
  });

  it("translates a sample sentence, and only warns if the engine is dead", async () => {
    const engine = await TranslationEngine.start();
    try {
      engine.key = "hidden-word";
      engine.teach("The delegations will meet again in three months.", { FR: "À dans trois mois." });
      const { out } = await runCommand(server, "doctor", [], { PORT: "0", ...engine.environment });
      expect(out).toMatch(/^ok +TRANSLATION_URL: In [\d.]+ s, .* as "À dans trois mois\."$/m);
      engine.state = "dead";
      const problems = [expect.stringMatching(/^warning TRANSLATION_URL: No engine answers/)];
      expect(await doctor(engine.environment)).toEqual({ code: 0, problems });
    } finally {
      await engine.close();
    }
  });

  it("creates no tables, keys or folders before the first start", async () => {
    const database = await emptyDatabase();
    const KEY_DIR = join(folder, "unused");
    expect(await doctor({ DATABASE_URL: database.url, KEY_DIR })).toEqual({ code: 0, problems: [] });
    expect(await query(database.url, "SELECT FROM pg_tables WHERE schemaname = 'public'")).toEqual([]);
    expect(existsSync(KEY_DIR)).toBe(false);
    await database.drop();
  });

  it("approves no folder in which it cannot create the keys or the database", async () => {
    writeFileSync(join(folder, "file"), "");
    const { problems } = await doctor({
      DATABASE_URL: "",
      DATA_DIR: join(folder, "file/data"),
      KEY_DIR: join(folder, "file/keys"),
      BALLOT_KEY_DIR: folder,
    });
    expect(problems).toEqual([
      expect.stringMatching(/KEY_DIR: There are no keys, and the start cannot create them. .*file is a file/),
      expect.stringMatching(/DATA_DIR: The embedded database cannot be created/),
    ]);
    expect(readdirSync(folder).filter((name) => name.includes("doctor"))).toEqual([]);
  });

  it("names each of the mistakes in one configuration, in one run", async () => {
    const keyDir = copyOfKeys("exposed");
    chmodSync(join(keyDir, "pepper"), 0o644);
    const { code, problems } = await doctor({
      NODE_ENV: "production",
      LOG_LEVEL: "verbose",
      METRICS_TOKEN_FILE: join(folder, "missing"),
      TRUSTPROXY: "on",
      ALLOWED_ORIGINS: "https://example.org/",
      BALLOT_KEY_DIR: join(keyDir, "pepper", "ballots"),
      KEY_DIR: keyDir,
      DATABASE_URL: withSettings("-c log_statement=all"),
      DATABASE_POOL: "20",
      REDIS_URL: "redis://:hidden-word@127.0.0.1:1",
      OIDC_ISSUER: "http://127.0.0.1:1",
      OIDC_CLIENT_ID: "rotunda",
      OIDC_CLIENT_SECRET: "hidden-word",
      OIDC_REDIRECT_URI: "https://rotunda.example.org/",
      PORT: String((otherProgram.address() as AddressInfo).port),
    });
    const expected = [
      /METRICS_TOKEN_FILE: names a file that does not exist/,
      /LOG_LEVEL: .*"warn"/,
      /TRUSTPROXY: .*Did you mean TRUST_PROXY\?/,
      /ALLOWED_ORIGINS: https:\/\/example.org\/ matches no page/,
      /TRUST_PROXY: It is off/,
      /BALLOT_KEY_DIR: .*pepper is a file/,
      /KEY_DIR: .*pepper can be read by others/,
      /DATABASE_URL: The role is a superuser/,
      /PostgreSQL: log_statement logs/,
      /PostgreSQL: fsync is off/,
      /DATABASE_URL: The database contains the demo/,
      /REDIS_URL: Redis cannot be used .*ECONNREFUSED/,
      /OIDC_ISSUER: The provider cannot be used/,
      /PORT: .* is in use by another program/,
    ];
    expect(problems).toEqual(expect.arrayContaining(expected.map((line) => expect.stringMatching(line))));
    expect(code).toBe(1);
  });

  it.each<[string, () => Record<string, string>, RegExp]>([
    ["no database server", () => ({ DATABASE_URL: "postgres://a:hidden-word@127.0.0.1:1/a" }), /cannot be reached/],
    [
      "a wrong password",
      () => ({ DATABASE_URL: server.databaseUrl.replace(/:[^:@/]+@/, ":hidden-word@") }),
      /password authentication failed/,
    ],
    ["a standby", () => ({ DATABASE_URL: withSettings("-c default_transaction_read_only=on") }), /is read-only/],
    [
      "the keys of another server",
      () => {
        const KEY_DIR = copyOfKeys("other");
        writeFileSync(join(KEY_DIR, "pepper"), randomBytes(32).toString("hex"));
        return { KEY_DIR };
      },
      /do not belong to this database. The file pepper/,
    ],
    [
      "no keys for a used database",
      () => ({ KEY_DIR: join(folder, "empty") }),
      /has been used with keys, but .* has none/,
    ],
    [
      "a damaged sealing key",
      () => {
        const KEY_DIR = copyOfKeys("damaged");
        writeFileSync(join(KEY_DIR, "sealing-key"), "00");
        return { KEY_DIR };
      },
      /sealing-key is missing or damaged/,
    ],
  ])("names only this problem: %s", async (_title, environment, line) => {
    expect(await doctor(environment())).toEqual({ code: 1, problems: [expect.stringMatching(line)] });
  });

  it("names a role that does not own the database and may open too few connections", async () => {
    const database = await emptyDatabase();
    const url = new URL(database.url);
    [url.username, url.password] = [`guest_${randomBytes(4).toString("hex")}`, "hidden-word"];
    await server.sql(`CREATE ROLE ${url.username} LOGIN PASSWORD 'hidden-word' CONNECTION LIMIT 10`);
    expect((await doctor({ DATABASE_URL: url.href })).problems).toEqual([
      expect.stringMatching(/DATABASE_POOL: Each server needs 22 connections, but PostgreSQL allows 10/),
      expect.stringMatching(/role: The role guest_\w+ finds no tables of Rotunda, and may not create any/),
    ]);
    await database.drop();
  });

  it("names clocks that differ", async () => {
    await server.advanceClock(600);
    const { problems } = await doctor({});
    await server.advanceClock(-600);
    expect(problems).toEqual([expect.stringMatching(/clock: .* differ by \d+ s/)]);
  });
});
