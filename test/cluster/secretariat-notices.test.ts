// Covers: domain/notices/
import { exec } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterEach, describe, expect, it } from "@jest/globals";
import { DATABASE_DIRECTORY } from "../../src/config.js";
import { startEmbeddedServer } from "../../src/embedded-postgres/embedded-server.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { type RestoredRelease, restoreRelease } from "../support/releases.js";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";
import { step } from "../support/step.js";

const CONFERENCES = `{ conferences(first: 5) { nodes {
  number ballots { nodes { mode decision { outcome } } } participants(first: 20) { nodes { id displayName } }
} } }`;
/** The conference and the command of a notice. */
const NOTICE = /The secretariat of (\S+) has no access code.*\n.*\n +(.+)/g;

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe("a secretariat that had one account for RIVERS/1 and RIVERS/2 in release 0.0.1", () => {
  it("gets the earlier conference back with the command that each start and the doctor print", async () => {
    const release = await restore();
    const predicted = await doctor(release);
    expect(predicted).toEqual([{ conference: "RIVERS/1", command: expect.any(String) }]);
    await step("the first start", async () => {
      const first = await start(release);
      expect(noticesIn(first.output())).toEqual(predicted);
      await stop(first);
    });
    const server = await start(release);
    expect(noticesIn(server.output())).toEqual(predicted);
    expect(await doctor(release)).toEqual(predicted);
    const signIn = async (code: string) => new Client(server.url, await new Client(server.url).accessToken(code));
    const conferencesOf = async (client: Client) => (await client.send(CONFERENCES)).data.conferences.nodes;
    expect(await conferencesOf(await signIn(release.accessCodes["Secretariat"]!))).toMatchObject([{ number: 2 }]);

    await step("the recovery", async () => {
      const env = { PATH: process.env["PATH"], HOME: process.env["HOME"], ...settingsOf(release) };
      const { stdout } = await promisify(exec)(predicted[0]!.command, { cwd: packageRoot(), env });
      const secretariat = await signIn(stdout.trim().split("\n").at(-1)!);
      const conferences = await conferencesOf(secretariat);
      expect(conferences).toMatchObject([{ number: 1 }]);
      const [{ ballots, participants }] = conferences;
      const decisions = ballots.nodes.map(({ mode, decision }: any) => `${mode} ${decision.outcome}`);
      expect(decisions.sort()).toEqual(["RECORDED ADOPTED", "RECORDED NOT_ADOPTED", "SECRET ADOPTED"]);
      const participationId = participants.nodes.find(({ displayName }: any) => displayName === "Head of AT").id;
      const { accessCode } = await secretariat.mutate("issueAccessCode", { participationId }, "accessCode");
      expect(await conferencesOf(await signIn(accessCode))).toMatchObject([{ number: 1 }]);
    });

    await stop(server);
    expect(await runCommand(release, "audit", ["verify"])).toMatchObject({ code: 0 });
    expect(noticesIn((await start(release)).output())).toEqual([]);
    expect(await doctor(release)).toEqual([]);
  });

  it("is named for both conferences if it was also an administrator", async () => {
    const release = await restore();
    await query(
      release.databaseUrl,
      "UPDATE account SET is_admin = true WHERE id IN (SELECT account_id FROM participation WHERE is_secretariat)",
    );
    const predicted = await doctor(release);
    expect(predicted.map(({ conference }) => conference)).toEqual(["RIVERS/1", "RIVERS/2"]);
    expect(noticesIn((await start(release)).output())).toEqual(predicted);
  });

  it.each(["expires_at", "revoked_at"])(
    "is not named for the later conference after %s of its code",
    async (column) => {
      const release = await restore();
      await query(release.databaseUrl, `UPDATE access_code SET ${column} = now() - interval '1 day'`);
      expect(noticesIn((await start(release)).output())).toMatchObject([{ conference: "RIVERS/1" }]);
    },
  );

  it("is not named if it is suspended, and neither is an API token, because the command refuses both", async () => {
    const release = await restore();
    await query(release.databaseUrl, "UPDATE account SET suspended_at = now()");
    const token = await runCommand(release, "token", ["create", "--name", "Archive", "--conference", "all"]);
    expect(token).toMatchObject({ code: 0 });
    expect(await doctor(release)).toEqual([]);
  });

  it("is named by the doctor also in the embedded database, while no server runs", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "rotunda-notices-"));
    cleanups.push(() => rmSync(dataDir, { recursive: true }));
    chmodSync(dataDir, 0o755); // under root, PostgreSQL runs as another user
    const embedded = await startEmbeddedServer({ dataDir: join(dataDir, DATABASE_DIRECTORY), durable: false });
    const release = await restoreRelease("0.0.1", embedded.url).finally(() => embedded.stop());
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    expect(await doctor(release, { DATABASE_URL: "", DATA_DIR: dataDir })).toMatchObject([{ conference: "RIVERS/1" }]);
  });
});

async function restore(): Promise<RestoredRelease> {
  const database = await emptyDatabase();
  cleanups.push(() => database.drop());
  const release = await restoreRelease("0.0.1", database.url);
  cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
  return release;
}

function settingsOf({ databaseUrl, keyDir }: RestoredRelease): Record<string, string> {
  return { NODE_ENV: "production", DATABASE_URL: databaseUrl, KEY_DIR: keyDir };
}

async function start(release: RestoredRelease): Promise<ServerProcess> {
  const server = await startServer({ ...settingsOf(release), PORT: String(await freePort()) });
  cleanups.push(() => (server.signal("SIGKILL"), server.exited));
  return server;
}

async function stop(server: ServerProcess): Promise<void> {
  server.signal("SIGTERM");
  expect(await server.exited).toBe(0);
}

async function doctor(release: RestoredRelease, environment: Record<string, string> = {}): Promise<Notice[]> {
  const { code, out } = await runCommand(release, "doctor", [], { PORT: "0", MAX_SOCKETS: "100", ...environment });
  expect({ code, out }).toMatchObject({ code: 0 });
  return noticesIn(out);
}

interface Notice {
  readonly conference: string;
  readonly command: string;
}

function noticesIn(output: string): Notice[] {
  return [...output.matchAll(NOTICE)].map(([, conference, command]) => ({
    conference: conference!,
    command: command!,
  }));
}
