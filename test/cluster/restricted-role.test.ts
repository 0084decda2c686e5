// Covers: docs/operating/database-role.md cli/ server/database-role/ migrations/
import { afterAll, expect, it } from "@jest/globals";
import { execFile, execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { buildRelease } from "../releases/build.mjs";
import { packageRoot } from "../../src/platform/package-root.js";
import { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { type OwnPostgres, OwnServers, sql, urlAt } from "../support/own-postgres.js";
import { programFile } from "../support/quick.mjs";
import { commitOf, hasCommit } from "../support/releases.js";
import { castSecretVotes, openSecretBallot, readBallot } from "../support/secret-ballots.js";
import { freePort, type ServerProcess, spawnServer, startServer } from "../support/server-process.js";
import { step } from "../support/step.js";

const COMMIT = commitOf("0.5.0");
const GUIDE = readFileSync(join(packageRoot(), "docs/operating/database-role.md"), "utf8");
const GRANT = /admin grant rotunda_app|admin -- grant rotunda_app/;

let servers: OwnServers;
let postgres: OwnPostgres;
let port: number;
let node: ServerProcess | undefined;

afterAll(async () => {
  node?.signal("SIGKILL");
  await node?.exited;
  await servers?.close();
});

const urlOf = (role: string): string => urlAt(postgres.port, role).replace(/postgres$/, "conference");
const environment = () => ({
  NODE_ENV: "production",
  DATABASE_URL: urlOf("rotunda_app"),
  KEY_DIR: join(servers.folder, "keys"),
  PORT: String(port),
});
const commandsUnder = (heading: string): string => /```sh\n([^]*?)```/.exec(GUIDE.split(`\n## ${heading}\n`)[1]!)![1]!;

/** Runs commands in a shell of the server, in which the operator has defined `as_owner`. */
function shell(
  commands: string,
  program = programFile("dist/src/cli/run.js"),
): Promise<{ code: number; text: string }> {
  const script = `set -e; exec 2>&1; rotunda() { ${process.execPath} ${program} "$@"; }\n${commandsUnder("Commands as the owner")}${commands}`;
  const options = { cwd: servers.folder, env: { PATH: process.env["PATH"], ...environment() } };
  return new Promise((resolve) => {
    const child = execFile("bash", ["-c", script], options, (error, text) =>
      resolve({ code: Number(error?.code ?? 0), text }),
    );
    child.stdin!.end(`${urlOf("owner")}\n`);
  });
}

async function succeed(commands: string, program?: string): Promise<string> {
  const { code, text } = await shell(commands, program);
  if (code !== 0) throw new Error(text);
  return text;
}

/** Expects exactly these errors. Without any, the role and the backup must be approved. */
async function expectDoctor(...errors: RegExp[]): Promise<void> {
  const { code, text } = await shell("rotunda doctor");
  expect(text.match(/^error.*/gm) ?? []).toEqual(errors.map((line) => expect.stringMatching(line)));
  expect(code).toBe(errors.length > 0 ? 1 : 0);
  if (errors.length === 0) expect(text).toMatch(/^ok +role: .*\nok +backup: .*\nok +tables: They are up to date/m);
  else expect(text).not.toMatch(/^ok +(role|tables):/m);
}

async function expectNoStart(reason: RegExp): Promise<void> {
  const refused = spawnServer(environment());
  expect(await refused.exited).toBe(1);
  expect(refused.output()).toMatch(reason);
  expect(refused.output()).toMatch(GRANT);
  expect(refused.output()).not.toMatch(/\n\s+at |must own|make it the owner/i);
}

async function newPostgres(): Promise<void> {
  postgres = await servers.startPostgres({ settings: ["fsync=on"] });
  await sql(postgres.url, "CREATE ROLE owner LOGIN");
  await sql(postgres.url, "CREATE DATABASE conference OWNER owner");
}

async function stopNode(): Promise<void> {
  node!.signal("SIGTERM");
  expect(await node!.exited).toBe(0);
  expect(node!.output()).not.toMatch(/permission denied|"level":[56]0/);
}

it("installs 0.5.0 with a restricted role, upgrades, votes, backs up, loses the database and restores it", async () => {
  if (!hasCommit(COMMIT)) return;
  const oldCode = await buildRelease(COMMIT);
  [servers, port] = [await OwnServers.create(), await freePort()];
  const signIn = (code: string) => new Client(node!.url).signIn(code);
  let conference: TestConference;
  let ballots: string[];
  const results = async () => {
    const chair = await conference.as("facilitator-africa");
    return Promise.all(ballots.map((id) => readBallot(chair, id)));
  };
  let before: unknown;

  await step("install 0.5.0 by its own manual", async () => {
    await newPostgres();
    const oldProgram = join(oldCode, "dist/src/cli/run.js");
    await succeed("rotunda admin make-keys; as_owner admin migrate", oldProgram);
    const oldGuide = execFileSync("git", ["show", `${COMMIT}:docs/trust/audit.md`], { cwd: packageRoot() });
    await sql(urlOf("rotunda"), /```sql\n([^]*?)```/.exec(String(oldGuide))![1]!);
    const [code] = /^\w{5}-\w{5}-\w{5}$/m.exec(await succeed("rotunda admin create-admin --name Ada", oldProgram))!;
    node = await startServer(environment(), oldCode);
    conference = await buildConference({
      signIn,
      administrator: () => signIn(code),
      sql: (text, values) => sql(urlOf("rotunda_app"), text, values),
    });
  });

  await step("before the upgrade, everything names the remedy", async () => {
    await expectDoctor(
      /role: The tables must be updated .* only their owner, owner,/,
      /backup: .*cannot read migration_id_seq/,
    );
    await expectNoStart(/The tables must be updated/);
    expect(await shell("rotunda backup none.dump")).toEqual({ code: 1, text: expect.stringMatching(GRANT) });
  });

  await step("upgrade, but not while the old node runs", async () => {
    expect(await shell("as_owner admin grant rotunda_app")).toEqual({
      code: 1,
      text: expect.stringContaining("Stop all nodes"),
    });
    await stopNode();
    await succeed(commandsUnder("Upgrade"));
    await expectDoctor();
    node = await startServer(environment());
  });

  await step("hold a recorded and a secret vote", async () => {
    const roundTable = await openRoundTable(conference);
    const recorded = await openBallot(roundTable);
    for (const head of roundTable.heads.values()) await head.execute("CastVote", { ballotId: recorded, choice: "FOR" });
    await roundTable.chair.mutate("closeBallot", { ballotId: recorded });
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR", "AGAINST", "FOR", "AGAINST", "FOR", "FOR"]);
    await roundTable.chair.mutate("closeBallot", { ballotId });
    ballots = [recorded, ballotId];
    before = await results();
    expect(before).toMatchObject([{ decision: { tally: { for: 6 } } }, { decision: { paperCount: 6 } }]);
  });

  await step("back up with the role of the server", async () => {
    await expectDoctor();
    await succeed("rotunda backup rotunda.dump --keys rotunda-keys");
    await stopNode();
  });

  await step("lose PostgreSQL and the keys", async () => {
    await postgres.crash();
    await expectDoctor(/DATABASE_URL: The database cannot be reached/);
    rmSync(environment().KEY_DIR, { recursive: true });
    await newPostgres();
    await sql(postgres.url, "CREATE ROLE rotunda_app LOGIN");
    await expectDoctor(/KEY_DIR/, /role: .* finds no tables .* restore a backup, do that first/);
    expect(await shell("rotunda restore rotunda.dump --keys rotunda-keys")).toEqual({
      code: 1,
      text: expect.stringMatching(/Restore with the owner's DATABASE_URL, then run .*grant rotunda_app/),
    });
  });

  await step("restore, and forget the grant at first", async () => {
    const [restore, grant] = commandsUnder("Restore").trim().split("\n");
    expect(await succeed(restore!)).toMatch(/was restored[^]*If the servers use a restricted role, run .*grant ROLE/);
    await expectDoctor(
      /role: The role rotunda_app lacks SELECT, INSERT, UPDATE, DELETE on access_code/,
      /backup: It would fail/,
    );
    await expectNoStart(/lacks SELECT/);
    await succeed(grant!);
    await expectDoctor();
  });

  await step("start and verify", async () => {
    node = await startServer(environment());
    expect(await results()).toEqual(before);
    expect(await succeed("rotunda recount; rotunda audit verify")).toMatch(
      /Recounted 2 ballots[^]*the audit trail is intact/,
    );
    await expectDoctor();
    await stopNode();
  });

  await step("a server names a single missing right", async () => {
    await sql(urlOf("owner"), "REVOKE DELETE ON comment FROM rotunda_app");
    node = await startServer(environment());
    expect(node.output()).toContain("Warning: The role rotunda_app lacks DELETE on comment.");
    await sql(urlOf("owner"), "REVOKE INSERT ON live_event FROM rotunda_app");
    expect((await fetch(new URL("/readyz", node.url))).status).toBe(503);
    await sql(urlOf("owner"), "GRANT INSERT ON live_event TO rotunda_app");
    await stopNode();
    await sql(urlOf("owner"), "REVOKE SELECT ON used_key FROM rotunda_app");
    await expectNoStart(/lacks SELECT on used_key; DELETE on comment\./);
  });

  await step("a new installation", async () => {
    await postgres.crash();
    await newPostgres();
    await sql(postgres.url, "CREATE ROLE rotunda_app LOGIN");
    await expectNoStart(/finds no tables/);
    await succeed(commandsUnder("Install"));
    await expectDoctor();
    node = await startServer(environment());
    await stopNode();
  });
}, 900_000);
