// Covers: cli/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { spawn } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { readConfig } from "../../src/config.js";
import { type Infrastructure, openInfrastructure } from "../../src/server/infrastructure.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { startEmbeddedServer } from "../../src/embedded-postgres/embedded-server.js";
import { runningServerUrl } from "../../src/embedded-postgres/running-server.js";
import { createTestDatabase, emptyDatabase, type TestDatabase } from "../support/database.mjs";
import { programFile } from "../support/quick.mjs";

const EXAMPLE = join(packageRoot(), "data/example-conference.json");
const NOWHERE = "postgres://rotunda:very-secret-word@127.0.0.1:1/rotunda";
const CODE = /\b[0-9A-Z]{5}(?:-[0-9A-Z]{5}){2}\b/g;
const PENDING = /^Warning: .* credentials are pending: rs\. .*acceptCredentials/m;
const UNKNOWN = "019aa000-0000-7000-8000-000000000000";

const scratch = mkdtempSync(join(tmpdir(), "rotunda-commands-"));
const KEYS = join(scratch, "keys");
let database: TestDatabase;
let infrastructure: Infrastructure;

interface Outcome {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs a compiled command in a child process with its own environment. */
async function run(script: string, args: string[], environment: NodeJS.ProcessEnv = {}): Promise<Outcome> {
  const env = {
    PATH: process.env["PATH"],
    NODE_ENV: "test",
    DATABASE_URL: database.url,
    DATA_DIR: scratch,
    KEY_DIR: KEYS,
    ...environment,
  };
  const child = spawn(process.execPath, [programFile("dist/src/cli/run.js"), script, ...args], {
    env,
    cwd: scratch,
  });
  const outcome = { out: "", err: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (outcome.out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (outcome.err += text));
  const code = await new Promise<number | null>((resolve) => child.once("close", resolve));
  expect(outcome.err).not.toMatch(/\n\s+at /); // never a stack
  return { code, ...outcome };
}

function written(name: string, content: string | Buffer): string {
  const path = join(scratch, name);
  writeFileSync(path, content);
  return path;
}

async function rows<Row>(sql: string, parameters: unknown[] = []): Promise<Row[]> {
  return infrastructure.database.read((tx) => tx.query(sql, parameters));
}

beforeAll(async () => {
  database = await createTestDatabase();
  infrastructure = await openInfrastructure(
    readConfig({ NODE_ENV: "test", DATABASE_URL: database.url, DATA_DIR: scratch, KEY_DIR: KEYS }),
    { log: () => undefined },
  );
});

afterAll(async () => {
  await infrastructure.close();
  await database.drop();
  rmSync(scratch, { recursive: true, force: true });
});

describe("npm run import", () => {
  it("tries the import with --dry-run and loads nothing", async () => {
    const before = await rows(
      "SELECT (SELECT count(*) FROM series) AS series, (SELECT count(*) FROM live_event) AS events",
    );
    const { code, out, err } = await run("import", [EXAMPLE, "--dry-run"]);
    expect({ code, err }).toEqual({ code: 0, err: expect.stringMatching(PENDING) });
    expect(out).toContain("RIVERS 3, Third Annual Meeting of River Authorities. Nothing was loaded.");
    expect(
      await rows("SELECT (SELECT count(*) FROM series) AS series, (SELECT count(*) FROM live_event) AS events"),
    ).toEqual(before);
    const unreachable = await run("import", [EXAMPLE, "--dry-run"], { DATABASE_URL: NOWHERE });
    expect(unreachable).toMatchObject({ code: 1, err: expect.stringContaining("The database cannot be reached") });
  });

  it("tries the import with --dry-run before the first start, and creates no database and no keys", async () => {
    const empty = await emptyDatabase();
    const unused = join(scratch, "unused-by-dry-run");
    const environments = [
      { DATABASE_URL: "", DATA_DIR: unused, KEY_DIR: "" },
      { DATABASE_URL: empty.url, KEY_DIR: join(unused, "keys") },
      { DATABASE_URL: empty.url },
    ];
    for (const environment of environments) {
      const { code, out, err } = await run("import", [EXAMPLE, "--dry-run"], environment);
      expect({ code, err }).toEqual({ code: 0, err: expect.stringMatching(PENDING) });
      expect(out).toContain("It was tried in an empty database");
    }
    expect(existsSync(unused)).toBe(false);
    const client = new pg.Client({ connectionString: empty.url });
    await client.connect();
    const { rows: tables } = await client.query("SELECT FROM pg_tables WHERE schemaname = 'public'");
    await client.end();
    expect(tables).toEqual([]);
    await empty.drop();
  });

  it("lists every problem of a file with its JSON pointer, without a database", async () => {
    const broken = written(
      "broken.json",
      JSON.stringify({
        format: "rotunda-conference/1",
        series: { code: "rivers", title: "Rivers" },
        regions: [],
        staff: [],
        roundTables: [],
        delegations: [{ ref: "at", country: "QQ", delegates: [] }],
        colour: "blue",
      }),
    );
    const { code, out, err } = await run("import", [broken], { DATABASE_URL: NOWHERE });
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(
      err
        .split("\n")
        .filter((line) => line.startsWith("/") && !line.startsWith(broken))
        .map((line) => line.split(": ")[0])
        .sort(),
    ).toEqual(["/colour", "/conference", "/delegations/0/country", "/series/code"]);
    expect(err).toContain("/delegations/0/country: This is not an ISO 3166-1 alpha-2 code such as ZM.");
    expect(err).toContain(`${broken} has 4 problems. Nothing was loaded.`);
  });

  it("explains why it cannot read a file", async () => {
    const latin = written("latin.json", Buffer.from([0x7b, 0x22, 0xe9, 0x22]));
    const text = written("text.json", "dear all");
    const cases = [
      [join(scratch, "missing.json"), "missing.json does not exist. Nothing was loaded."],
      [scratch, "is a directory. Nothing was loaded."],
      [latin, "latin.json is not UTF-8. Save it as UTF-8 in your editor. Nothing was loaded."],
      [text, "(whole file): This is not JSON: line 1, column 1"],
    ] as const;
    const outcomes = await Promise.all(cases.map(([path]) => run("import", [path], { DATABASE_URL: NOWHERE })));
    for (const [index, [, sentence]] of cases.entries()) {
      expect(outcomes[index]).toMatchObject({ code: 1, out: "", err: expect.stringContaining(sentence) });
    }
  });

  it("prints its usage and exits with 2 for invalid arguments", async () => {
    const wrong = [[], ["one.json", "two.json"], ["--fast", "one.json"]];
    const outcomes = await Promise.all(wrong.map((args) => run("import", args, { DATABASE_URL: NOWHERE })));
    for (const outcome of outcomes) {
      expect(outcome).toMatchObject({ code: 2, out: "" });
      expect(outcome.err).toMatch(/Usage: node .*rotunda\.mjs'? import|Unknown option '--fast'/);
    }
    expect(await run("import", ["--help"])).toMatchObject({ code: 0, err: "" });
  });

  it("reports that the database cannot be reached, without showing its password", async () => {
    const { code, out, err } = await run("import", [EXAMPLE], { DATABASE_URL: NOWHERE });
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(err).toBe(
      "The database cannot be reached (ECONNREFUSED). Check DATABASE_URL and that the database server is running.\n",
    );
  });

  it("reports an invalid environment variable", async () => {
    const { code, err } = await run("import", [EXAMPLE], { PORT: "many" });
    expect(code).toBe(1);
    expect(err).toContain("PORT");
  });

  it("loads a file and prints only the access code of the secretariat", async () => {
    const future = join(scratch, "future.json");
    writeFileSync(future, readFileSync(EXAMPLE, "utf8").replaceAll("2027-", "2127-"));
    const { code, out, err } = await run("import", [future]);
    expect(code).toBe(0);
    expect(err).toMatch(PENDING);
    expect(out.match(CODE)).toEqual([out.trim()]);
    const { viewer } = await infrastructure.signIns.signIn(out, "test");
    expect(viewer.displayName).toBe("Secretariat");
    const [conference] = await rows<{ id: string }>("SELECT id FROM conference WHERE number = 3");
    expect(err).toContain("It is shown only now");
    expect(err).toContain(`Its id is ${conference!.id}`);
    expect(err).not.toMatch(CODE);
    const [{ days }] = (await rows<{ days: number }>(
      "SELECT DISTINCT ((expires_at AT TIME ZONE 'UTC')::date - date '2127-05-12') AS days FROM access_code",
    )) as [{ days: number }];
    expect(days).toBe(15); // midnight after the last day, and 14 days
  });

  it("rejects the same edition a second time and changes nothing", async () => {
    const before = await rows("SELECT count(*) FROM access_code");
    for (const args of [[EXAMPLE], [EXAMPLE, "--dry-run"]]) {
      const { code, out, err } = await run("import", args);
      expect({ code, out }).toEqual({ code: 1, out: "" });
      expect(err).toBe(
        'The series RIVERS already has a conference number 3 ("Third Annual Meeting of River Authorities"). Nothing was loaded. If the file describes another conference, change conference.number.\n',
      );
    }
    expect(await rows("SELECT count(*) FROM access_code")).toEqual(before);
  });

  it("needs keys in production, and explains how to create them", async () => {
    const { code, err } = await run("import", [EXAMPLE], { NODE_ENV: "production", KEY_DIR: join(scratch, "none") });
    expect(code).toBe(1);
    expect(err).toMatch(/`node .*rotunda\.mjs'? admin make-keys`/);
    expect(existsSync(join(scratch, "none"))).toBe(false);
  });
});

describe("the program rotunda", () => {
  it("lists its commands, and suggests one for a mistyped name", async () => {
    const [help, mistyped] = await Promise.all([run("--help", []), run("bakup", [])]);
    for (const command of ["start", "import", "admin", "doctor", "backup", "restore", "recount", "audit"])
      expect(help.out).toMatch(new RegExp(`^  ${command} +\\w+ \\w+`, "m"));
    expect(mistyped).toMatchObject({ code: 2, out: "", err: expect.stringContaining("Did you mean backup?") });
  });

  it("does not use the embedded database in production", async () => {
    const environment = { NODE_ENV: "production", DATABASE_URL: "" };
    for (const outcome of await Promise.all([run("start", [], environment), run("backup", ["-"], environment)]))
      expect(outcome).toMatchObject({ code: 1, err: expect.stringContaining("Production needs a PostgreSQL server") });
    expect(existsSync(join(scratch, "postgres"))).toBe(false);
  });
});

describe("npm run admin", () => {
  const participation = async (name: string): Promise<{ id: string; account: string }> =>
    (
      await rows<{ id: string; account: string }>(
        "SELECT id, account_id AS account FROM participation WHERE display_name = $1",
        [name],
      )
    )[0]!;

  it("creates keys once, and only their owner can read them", async () => {
    const fresh = join(scratch, "fresh", "keys");
    const { code, out } = await run("admin", ["make-keys"], { KEY_DIR: fresh, DATABASE_URL: NOWHERE });
    expect(code).toBe(0);
    expect(out).toContain(fresh);
    const files = readdirSync(fresh).map((name) => ({
      name,
      mode: (statSync(join(fresh, name)).mode & 0o777).toString(8),
    }));
    expect(files.splice(1, 1)).toEqual([{ name: "sealing-key", mode: "600" }]);
    expect(files).toEqual([
      { name: "pepper", mode: "600" },
      { name: "signing-key.pem", mode: "600" },
    ]);
    expect((statSync(fresh).mode & 0o777).toString(8)).toBe("700");
    const again = await run("admin", ["make-keys"], { KEY_DIR: fresh, DATABASE_URL: NOWHERE });
    expect(again).toMatchObject({ code: 1, out: "" });
    expect(again.err).toContain("pepper, sealing-key, signing-key.pem already. Keys are never replaced");
  });

  it("does not add missing keys to existing ones, because a missing key must be investigated", async () => {
    const half = join(scratch, "half");
    mkdirSync(half);
    writeFileSync(join(half, "pepper"), "00".repeat(32), { mode: 0o600 });
    expect(await run("admin", ["make-keys"], { KEY_DIR: half })).toMatchObject({ code: 1 });
    expect(readdirSync(half)).toEqual(["pepper"]);
  });

  it("rejects keys that other users can read", async () => {
    const open = join(scratch, "open");
    await run("admin", ["make-keys"], { KEY_DIR: open });
    chmodSync(join(open, "pepper"), 0o644);
    const { code, err } = await run("admin", ["create-admin", "--name", "Ada"], { KEY_DIR: open });
    expect(code).toBe(1);
    expect(err).toContain("can be read by others");
  });

  it("creates an administrator and prints a working access code", async () => {
    const { code, out, err } = await run("admin", ["create-admin", "--name", "  Grace Hopper "]);
    expect(code).toBe(0);
    expect(err).toContain("shown only now");
    const { viewer } = await infrastructure.signIns.signIn(out.trim(), "test");
    expect(viewer).toMatchObject({ displayName: "Grace Hopper", isAdmin: true });
    expect(err).toContain(viewer.accountId);
  });

  it("rejects an administrator without a readable name", async () => {
    const names = ["", " ", "\u202eevil"];
    const outcomes = await Promise.all(names.map((name) => run("admin", ["create-admin", "--name", name])));
    for (const outcome of outcomes) expect(outcome).toMatchObject({ code: 1, out: "" });
    expect(await run("admin", ["create-admin"])).toMatchObject({
      code: 2,
      err: expect.stringContaining("'--name <name>' not specified"),
    });
  });

  it("issues an additional code in an emergency, which the audit trail and the person's next sign-in show", async () => {
    const chair = await participation("Chair");
    const before = await rows("SELECT id FROM access_code WHERE account_id = $1", [chair.account]);
    for (const args of [
      ["--account", chair.account],
      ["--participation", chair.id, "--days", "3"],
    ]) {
      const { code, out } = await run("admin", ["issue-code", ...args]);
      expect(code).toBe(0);
      const { viewer } = await infrastructure.signIns.signIn(out.trim(), "test");
      expect(viewer.accountId).toBe(chair.account);
    }
    const events = await rows(
      "SELECT kind, by, body FROM live_event WHERE kind LIKE '%CODE%' AND body->>'accountId' = $1",
      [chair.account],
    );
    const event = { kind: "EMERGENCY_CODE_ISSUED", by: null, body: { accountId: chair.account } };
    expect(events).toEqual([event, event]);
    const valid = await rows<{ days: number }>(
      "SELECT round(extract(epoch FROM expires_at - now()) / 86400)::int AS days FROM access_code WHERE account_id = $1 AND revoked_at IS NULL ORDER BY created_at",
      [chair.account],
    );
    expect(valid.slice(before.length)).toEqual([{ days: 14 }, { days: 3 }]);
  });

  it("revokes all codes of a person and ends the sessions they opened", async () => {
    const chair = await participation("Chair");
    const issued = await run("admin", ["issue-code", "--account", chair.account]);
    const code = issued.out.trim();
    const { accessToken } = await infrastructure.signIns.signIn(code, "test");
    expect(await infrastructure.signIns.authenticate(accessToken)).not.toBeNull();
    const { code: exit, out } = await run("admin", ["revoke-codes", "--account", chair.account]);
    expect(exit).toBe(0);
    expect(out).toMatch(/^\d+ codes of Chair \(account .*\) revoked\.\n$/);
    expect(await infrastructure.signIns.authenticate(accessToken)).toBeNull();
    await expect(infrastructure.signIns.signIn(code, "test")).rejects.toThrow("AccessCodeRejected");
    const again = await run("admin", ["revoke-codes", "--participation", chair.id]);
    expect(again.out).toContain("0 codes of Chair");
  });

  it("issues no code for a suspended account", async () => {
    const { account } = await participation("Adviser, Austria");
    await rows("UPDATE account SET suspended_at = now() WHERE id = $1", [account]);
    const { code, out, err } = await run("admin", ["issue-code", "--account", account]);
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(err).toContain("is suspended");
  });

  it("lists the participants with their roles, but no codes", async () => {
    const { code, out } = await run("admin", ["list", "--conference", "3"]);
    expect(code).toBe(0);
    expect(out).toMatch(/^RIVERS 3, Third Annual Meeting of River Authorities\n\nPARTICIPATION +NAME +ROLE\n/);
    const lines = out.trimEnd().split("\n").slice(3);
    expect(lines).toHaveLength(9);
    const chair = await participation("Chair");
    expect(lines.at(-1)).toMatch(new RegExp(`^${chair.id}  Chair +Observer of UP; Facilitator of PLEN$`));
    expect(lines[6]).toMatch(/Envoy of the League +Head of delegation, League of Anglers$/);
    expect(out).not.toMatch(CODE);
  });

  it("reports unknown ids and numbers", async () => {
    const cases = [
      [["list", "--conference", "99"], "There is no conference number 99.\n"],
      [["issue-code", "--account", UNKNOWN], `There is no account ${UNKNOWN}.\n`],
      [["revoke-codes", "--participation", UNKNOWN], `There is no participation ${UNKNOWN}.\n`],
    ] as const;
    const outcomes = await Promise.all(cases.map(([args]) => run("admin", [...args])));
    expect(outcomes).toEqual(cases.map(([, err]) => ({ code: 1, out: "", err })));
  });

  it("prints its usage and exits with 2 for invalid arguments, without a database", async () => {
    const wrong = [
      [],
      ["conquer"],
      ["toString"],
      ["list"],
      ["list", "--conference", "third"],
      ["issue-code"],
      ["issue-code", "--account", UNKNOWN, "--participation", UNKNOWN],
      ["issue-code", "--account", "1 OR 1=1"],
      ["issue-code", "--account", UNKNOWN, "--days", "0"],
      ["make-keys", "--name", "x"],
      ["list", "--conference", "3", "extra"],
    ];
    const environment = { DATABASE_URL: NOWHERE, KEY_DIR: join(scratch, "unused") };
    const outcomes = await Promise.all(wrong.map((args) => run("admin", args, environment)));
    expect(outcomes.map(({ code, out }) => ({ code, out }))).toEqual(wrong.map(() => ({ code: 2, out: "" })));
    expect(outcomes.filter(({ err }) => err === "")).toEqual([]);
    expect(existsSync(join(scratch, "unused"))).toBe(false);
    expect(await run("admin", ["help"])).toMatchObject({ code: 0, err: "" });
  });
});

describe("with the embedded database", () => {
  it("uses the database of a running server, or starts it if no server runs", async () => {
    const dataDir = join(scratch, "embedded");
    const directory = join(dataDir, "postgres");
    const environment = { DATABASE_URL: "", DATA_DIR: dataDir };
    expect(await runningServerUrl(directory)).toBeNull();
    const alone = await run("import", [EXAMPLE], environment);
    expect({ code: alone.code, codes: alone.out.match(CODE)?.length }).toEqual({ code: 0, codes: 1 });
    expect(await runningServerUrl(directory)).toBeNull();
    const server = await startEmbeddedServer({ dataDir: directory, durable: false });
    try {
      expect(await runningServerUrl(directory)).toBe(server.url);
      expect(await run("admin", ["create-admin", "--name", "Grace Murray"], environment)).toMatchObject({ code: 0 });
      expect((await run("import", [EXAMPLE], environment)).err).toContain("already has a conference number 3");
      expect(await accountsNamed(server.url, "Grace Murray")).toBe(1);
    } finally {
      await server.stop();
    }
    expect(await runningServerUrl(directory)).toBeNull();
  });
});

async function accountsNamed(url: string, name: string): Promise<number> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query("SELECT FROM account WHERE display_name = $1", [name])).rowCount ?? 0;
  } finally {
    await client.end();
  }
}
