// Covers: platform/database/
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import { eventually } from "../../support/eventually.js";
import { metricOf } from "../../support/metrics.js";
import { openBallot } from "../../support/open-round-table.js";
import { propose } from "../../support/plenary.js";
import { castSecretVotes, readBallot } from "../../support/secret-ballots.js";
import { Installation, type ServerNode } from "./installation.js";
import { type PrivatePostgres, startPrivatePostgres } from "./private-postgres.js";
import { describeWithDisks, mountSmallDisks, type SmallDisks } from "./small-disks.js";
import { RECOVERY_MS, Traffic } from "./traffic.js";

const MEGABYTES = { data: 96, wal: 96, keys: 1, log: 16 };

describeWithDisks("a full disk", () => {
  let disks: SmallDisks;
  let postgres: PrivatePostgres;
  let installation: Installation;
  let node: ServerNode;
  let traffic: Traffic;
  beforeAll(async () => {
    disks = await mountSmallDisks(MEGABYTES);
    postgres = await startPrivatePostgres(disks);
    installation = new Installation(postgres.url, disks.outside("keys"));
    node = await installation.startNode(join(disks.outside("log"), "rotunda.log"));
  });
  beforeEach(async () => void (traffic = await Traffic.start(installation)));
  afterEach(async () => {
    for (const name of Object.keys(MEGABYTES)) disks.free(name);
    await traffic?.stop();
  });
  afterAll(async () => {
    await installation?.close();
    await postgres?.close();
    await disks?.close();
  });

  const waitForRefusals = (): Promise<void> => {
    const before = traffic.refusals.length;
    return eventually(() => traffic.refusals.length >= before + 20, 60_000, "refusals");
  };

  it("under the data of PostgreSQL refuses writes and keeps serving reads", async () => {
    const logStart = node.output().length;
    expect(await metricOf(node, "disk_full_age_seconds")).toBe(Infinity);
    disks.fill("data");
    await waitForRefusals();
    await eventually(async () => (await node.readiness()) === "200 disk full");
    expect((await readBallot(traffic.roundTable.chair, traffic.ballotId)).turnout.voted).toBe(4);
    expect(node.output().slice(logStart)).toContain("No space left on device");
    expect(await metricOf(node, "disk_full_age_seconds")).toBeLessThan(60);
    disks.free("data");
    await traffic.expectRecovery();
    await eventually(async () => (await metricOf(node, "disk_full_age_seconds")) > 3, 30_000, "an older failure");
    await traffic.finish();
  });

  it("under the WAL ends PostgreSQL, and the server waits for its return", async () => {
    const hasFailedToRestart = async (): Promise<boolean> => {
      disks.fill("wal"); // each time, because a restart that succeeds deletes old files
      // Uses up the current WAL file faster than the writers.
      await installation
        .sql("SELECT pg_logical_emit_message(true, 'test', repeat('x', 300000))")
        .catch(() => undefined);
      return postgres.output().includes("due to startup process failure");
    };
    await eventually(hasFailedToRestart, 60_000, "a failed restart");
    expect(postgres.output()).toMatch(/PANIC: .*No space left on device/);
    await waitForRefusals();
    expect(await node.readiness()).toBe("503 unavailable");
    const { chair, id } = traffic.roundTable;
    const responses = await Promise.all([
      installation.client().run("SignIn", { input: { accessCode: traffic.conference.codes.get("head-zm") } }),
      chair.run("Room", { roundTableId: id }),
      chair.run("Room", { roundTableId: id, large: "x".repeat(100_000) }), // only staff may send so much
    ]);
    expect(responses.map(({ errors }) => errors?.[0]?.extensions.code)).toEqual(Array(3).fill("UNAVAILABLE"));
    disks.free("wal");
    await traffic.expectRecovery();
    await traffic.finish();
  });

  it("under the keys delays the opening and the count of a secret ballot, and nothing else", async () => {
    const { roundTable } = traffic;
    const recommendationId = await propose(roundTable, "head-zm", { title: "Secret", text: "A text." });
    const open = (): Promise<string> =>
      openBallot({ ...roundTable, recommendationId }, { mode: "SECRET", idempotencyKey: "secret" });
    const files = (): string[] =>
      readdirSync(join(installation.keyDir, "ballots")).filter((name) => name !== "place-id");
    disks.fill("keys");
    await expect(open()).rejects.toThrow('"code":"UNAVAILABLE"');
    expect(files()).toEqual([]);
    await traffic.waitForWrites();
    disks.free("keys");
    const ballotId = await open();
    await castSecretVotes(roundTable, ballotId, ["FOR", "FOR", "FOR", "AGAINST"]);

    disks.fill("keys");
    await expect(roundTable.chair.execute("CloseBallot", { ballotId })).rejects.toThrow('"code":"UNAVAILABLE"');
    await roundTable.chair.mutate("lockBallot", { ballotId, seconds: 3 });
    await eventually(() => node.output().includes("ballots could not be closed"), 30_000, "a failed count");
    await eventually(async () => (await node.readiness()) === "200 disk full");
    expect(await readBallot(roundTable.chair, ballotId)).toMatchObject({ decision: null, box: { fault: null } });
    disks.free("keys");
    await eventually(() => files().length === 0, RECOVERY_MS, "the count");
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({
      outcome: "ADOPTED",
      paperCount: 4,
    });
    expect(traffic.refusals).toEqual([]);
    await traffic.finish();
  });

  it("under the log costs only lines of the log, and the server says how many", async () => {
    // The server logs each refusal. Twenty of them need more than the rest of the last page of the file.
    disks.fill("log");
    disks.fill("data");
    await waitForRefusals();
    disks.free("log");
    await eventually(() => /"dropped":[1-9]\d*,"msg":"the log could not be written/.test(node.output()));
    disks.fill("log");
    await waitForRefusals();
    disks.free("data");
    await traffic.expectRecovery();
    await traffic.finish();
  });

  it("under the log does not keep a server from starting and stopping", async () => {
    disks.fill("log");
    const { process: second } = await installation.startNode(join(disks.outside("log"), "second.log"));
    installation.nodes.pop();
    second.kill("SIGTERM");
    expect(await once(second, "exit")).toEqual([0, null]);
  });
});
