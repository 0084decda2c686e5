// Covers: migrations/ test/releases/ platform/database/migrate.ts platform/database/other-releases.ts
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "@jest/globals";
import pg from "pg";
import { buildRelease } from "../releases/build.mjs";
import { query } from "../support/chaos-database.js";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";
import { expectSuccess } from "../support/presentation.js";
import { ballotCountOf, commitOf, hasCommit, LAST_RELEASE, restoreRelease } from "../support/releases.js";
import { castSecretVote, optionsOf, readBallot } from "../support/secret-ballots.js";
import { freePort, spawnServer, startServer } from "../support/server-process.js";
import { step } from "../support/step.js";
import { change } from "../support/structure.js";
import { createWebhook, Receiver, WEBHOOKS_ON } from "../support/webhooks.js";

const STOP_ALL_NODES = /node of another release is connected .* Stop all nodes, make a backup, and then start/;
const RUN_THE_NEWER = /A newer release of Rotunda has changed the tables.* Run that release .* restore the backup/;
const ADD_LATER_MIGRATION = "INSERT INTO migration (timestamp, name) VALUES (9000000000000, 'Later9000000000000')";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe(`an upgrade from release ${LAST_RELEASE}`, () => {
  it.each([
    ["RECORDED", ""],
    ["SECRET", "?application_name=conference"],
  ])(
    "waits for the old node, and keeps an open %s ballot and queued webhooks",
    async (mode, parameters) => {
      if (!hasCommit(commitOf(LAST_RELEASE))) return;
      const oldCode = await buildRelease(commitOf(LAST_RELEASE));
      const { release, start, refusedStart, tables } = await lastRelease(parameters);
      const receiver = await new Receiver().open();
      cleanups.push(() => receiver.close());
      receiver.status = 503;
      const old = await start(oldCode);
      const signIn = (name) => new Client(old.url).signIn(release.accessCodes[name]);
      const [secretariat, chair] = [await signIn("Secretariat"), await signIn("Chair")];
      const heads = await Promise.all(
        "AT BG CH CZ DE HR HU RO SI SK".split(" ").map((code) => signIn(`Head of ${code}`)),
      );
      const { data } = await chair.send(
        "{ conferences { nodes { id roundTables { agendaItems { recommendations { id title } } } } } }",
      );
      const [{ id: conferenceId, roundTables }] = data.conferences.nodes;
      const recommendationId = roundTables[0].agendaItems[0].recommendations.find(
        ({ title }) => title === "Fish ladders",
      ).id;
      // The texts of the dump are in only one of its working languages.
      await change(secretariat, "changeRules", { conferenceId, bodies: [{ hasLanguageGate: false }] });
      const eventTypes = ["COMMENT_POSTED", "BALLOT_OPENED", "BALLOT_CLOSED"];
      const webhook = await createWebhook(secretariat, { conferenceId, url: receiver.url, eventTypes });
      await change(heads[0], "postComment", { recommendationId, body: "Before the upgrade" });
      const ballotId = (await change(chair, "openBallot", { recommendationId, mode }, "ballot { id }")).ballot.id;
      const vote = async (index, choice) => {
        const idempotencyKey = `vote-${index}`;
        if (mode === "RECORDED") return change(heads[index], "castVote", { ballotId, choice, idempotencyKey });
        const optionId = (await optionsOf(chair, ballotId))[choice];
        return expectSuccess(castSecretVote(heads[index], ballotId, optionId, idempotencyKey));
      };
      for (const index of [0, 1, 2]) await vote(index, "AGAINST");
      const queued = await webhook.log((all) => all.length === 2);

      await step("while the old node runs, the new release changes nothing", async () => {
        const before = await tables();
        expect(await refusedStart()).toMatch(STOP_ALL_NODES);
        expect(await runCommand(release, "admin", ["migrate"])).toMatchObject({
          code: 1,
          err: expect.stringMatching(STOP_ALL_NODES),
        });
        expect((await runCommand(release, "doctor", [])).out).toMatch(STOP_ALL_NODES);
        expect(await tables()).toEqual(before);
        await vote(3, "FOR");
      });

      old.signal("SIGTERM");
      expect(await old.exited).toBe(0);
      await query(release.databaseUrl, "UPDATE webhook_delivery SET next_attempt_at = now()");
      receiver.requests.length = 0;
      receiver.status = 204;
      const keysOnDisk = () => readdirSync(join(release.keyDir, "ballots")).length;
      expect(keysOnDisk()).toBe(mode === "SECRET" ? 1 : 0);
      const node = await start();
      expect(keysOnDisk()).toBe(0);

      await step("people stay signed in, and the votes of both releases count once", async () => {
        for (const index of [3, 4, 5, 6, 7, 8, 9]) await vote(index, "FOR");
        await change(chair, "closeBallot", { ballotId });
        await change(chair, "declareDecision", { ballotId });
        expect((await readBallot(chair, ballotId)).decision.tally).toEqual({ for: 7, against: 3, abstain: 0 });
      });

      await step("the receiver gets each event once, signed with the same secret", async () => {
        const log = await webhook.delivered(3);
        expect(log.slice(1).map(({ id }) => id)).toEqual(queued.map(({ id }) => id));
        const types = receiver.verified(webhook.secret).map(({ type }) => type);
        expect(types).toEqual(["comment.posted", "ballot.opened", "ballot.closed"]);
      });

      node.signal("SIGTERM");
      expect(await node.exited).toBe(0);
      expect(await runCommand(release, "recount", [])).toMatchObject({
        code: 0,
        out: expect.stringContaining(`${ballotCountOf(LAST_RELEASE) + 1} ballots`),
      });
      expect(await runCommand(release, "audit", ["verify"])).toMatchObject({ code: 0 });
    },
    600_000,
  );

  it("waits for a node that names another migration, and for a backup, but not for other programs", async () => {
    const { release, refusedStart, start } = await lastRelease();
    const other = new pg.Client({ connectionString: release.databaseUrl, application_name: "rotunda 1799438066561" });
    await other.connect();
    cleanups.push(() => other.end());
    expect(await refusedStart()).toMatch(STOP_ALL_NODES);
    await other.query("SET application_name = 'pg_dump'");
    await other.query("BEGIN; LOCK webhook IN ACCESS SHARE MODE");
    expect(await refusedStart()).toMatch(/another program, such as a backup, .* Wait until it has ended/);
    await other.query("COMMIT");
    await start();
  }, 120_000);
});

describe("the tables of a newer release", () => {
  it("are refused by the start, by commands and by doctor", async () => {
    const { release, refusedStart, tables } = await lastRelease();
    await query(release.databaseUrl, ADD_LATER_MIGRATION);
    const before = await tables();
    expect(await refusedStart()).toMatch(RUN_THE_NEWER);
    const commands = [["admin", "migrate"], ["admin", "create-admin", "--name", "Ada"], ["recount"], ["doctor"]];
    for (const [command, ...args] of commands) {
      const { code, out, err } = await runCommand(release, command, args);
      expect([command, code, out + err]).toEqual([command, 1, expect.stringMatching(RUN_THE_NEWER)]);
    }
    expect(await tables()).toEqual(before);
  });

  it("are refused by a node that was cut off during the upgrade", async () => {
    const { release, start } = await lastRelease();
    const node = await start();
    const chair = await new Client(node.url).signIn(release.accessCodes["Chair"]);
    await query(release.databaseUrl, ADD_LATER_MIGRATION);
    await query(
      release.databaseUrl,
      "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()",
    );
    await eventually(() => RUN_THE_NEWER.test(node.output()), 30_000, "the reason in the log");
    const { errors } = await chair.send("{ conferences { nodes { id } } }");
    expect(errors).toMatchObject([{ extensions: { code: "UNAVAILABLE" } }]);
    expect((await fetch(new URL("/readyz", node.url))).status).toBe(503);
  });
});

/** Loads the data of the last release. All its servers use one port, so that clients outlive them. */
async function lastRelease(urlParameters = "") {
  const database = await emptyDatabase();
  cleanups.push(() => database.drop());
  const release = await restoreRelease(LAST_RELEASE, database.url + urlParameters);
  cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
  const environment = {
    ...WEBHOOKS_ON,
    NODE_ENV: "test", // secret ballots then accept a PostgreSQL without fsync
    DEMO: "off",
    DATABASE_URL: release.databaseUrl,
    KEY_DIR: release.keyDir,
    PORT: String(await freePort()),
  };
  const start = async (code?: string) => {
    const node = await startServer(environment, code);
    cleanups.push(() => (node.signal("SIGKILL"), node.exited));
    return node;
  };
  const refusedStart = async () => {
    const node = spawnServer({ ...environment, PORT: "0" });
    cleanups.push(() => node.signal("SIGKILL"));
    expect(await node.exited).toBe(1);
    expect(node.output()).toMatch(/^Rotunda cannot start: [^\n]+\n$/);
    return node.output();
  };
  const tables = () =>
    query(
      database.url,
      `SELECT name FROM migration UNION ALL
       SELECT table_name || '.' || column_name FROM information_schema.columns WHERE table_schema = 'public' ORDER BY 1`,
    );
  await query(database.url, "DELETE FROM webhook"); // the recorded receiver is gone, and another program may have its port
  return { release, start, refusedStart, tables };
}
