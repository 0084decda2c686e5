// Covers: platform/sealing/ domain/ballot/secret/
import { mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { expectMetrics } from "../support/metrics.js";
import { type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { ballotsWithKeys, castSecretVote, openSecretBallot, optionsOf, readBallot } from "../support/secret-ballots.js";
import { type OpenServer, openServer, type TestServer, useServer } from "../support/server.js";

const NEVER = 1_000_000_000;
const CAST = { __typename: "CastSecretVoteSuccess" };

/** It does not look after keys by itself, so it repairs nothing that the other node has stored. */
const healthy = useServer({}, { deleteBallotKeys: NEVER });
/** Its BALLOT_KEY_DIR is a link to that of `healthy`, so that it can lose the folder alone. */
let other: OpenServer;
let roundTable: OpenRoundTable;
const directory = mkdtempSync(join(tmpdir(), "rotunda-lost-keys-"));
const mount = join(directory, "ballots");
const folder = (): string => healthy.ballotKeyDir;

function remount(): void {
  rmSync(mount, { recursive: true, force: true });
  symlinkSync(folder(), mount);
}

beforeAll(async () => {
  remount();
  const environment = { DATABASE_URL: healthy.databaseUrl, KEY_DIR: healthy.keyDir, BALLOT_KEY_DIR: mount };
  other = await openServer(environment, { deleteBallotKeys: 50, closeDueBallots: 10 });
  roundTable = await openRoundTable(await buildConference(healthy));
});
afterAll(async () => {
  await other?.close();
  rmSync(directory, { recursive: true });
});

const head = (node: TestServer, place = 0): Client => node.client([...roundTable.heads.values()][place]!.token);
const chair = (node: TestServer): Client => node.client(roundTable.chair.token);
const linesAbout = (ballotId: string): string[] => other.logged.filter((line) => line.includes(ballotId));
const keyName = (ballotId: string): string => readdirSync(folder()).find((name) => name.includes(ballotId))!;

async function faultEvents(ballotId: string): Promise<string[]> {
  const sql = "SELECT kind FROM live_event WHERE topic_id = $1 AND kind LIKE 'SEAL_FAULT%' ORDER BY seq";
  return (await healthy.sql(sql, [ballotId])).map(({ kind }) => kind);
}

async function withoutTriggers(...statements: string[]): Promise<void> {
  await healthy.sql(["SET LOCAL session_replication_role = replica", ...statements].join(";"));
}

async function doctorOnKeys(ballotKeyDir: string): Promise<string[]> {
  const { out } = await runCommand(healthy, "doctor", [], { PORT: "0", BALLOT_KEY_DIR: ballotKeyDir });
  return out.split("\n").filter((line) => /^(error|warning) +BALLOT_KEY_DIR/.test(line));
}

/** Returns an open ballot for which `other` has stored that its key is missing. */
async function ballotWithoutKeyOnOther(): Promise<string> {
  remount();
  const { ballotId } = await openSecretBallot(roundTable);
  rmSync(mount);
  symlinkSync(mkdtempSync(join(directory, "empty-")), mount);
  await eventually(async () => (await faultEvents(ballotId)).length > 0);
  return ballotId;
}

describe("while one node lacks the key of a ballot", () => {
  it("the node with the key accepts votes and counts them at the scheduled close", async () => {
    const ballotId = await ballotWithoutKeyOnOther();
    const options = await optionsOf(head(healthy), ballotId);
    expect(await castSecretVote(head(other), ballotId, options.FOR)).toMatchObject({ fault: "KEY_MISSING" });
    expect(await castSecretVote(head(healthy), ballotId, options.FOR)).toMatchObject(CAST);
    expect((await readBallot(head(healthy), ballotId)).box).toMatchObject({ state: "SEALED", fault: null });
    expect((await readBallot(head(other), ballotId)).box).toMatchObject({ state: "FAULTY", fault: "KEY_MISSING" });
    expect(await doctorOnKeys(mount)).toEqual([expect.stringMatching(`^warning .*${ballotId} is missing`)]);
    await expectMetrics(other, { ballot_keys_missing: 1 });
    await expectMetrics(healthy, { ballot_keys_missing: 0 });
    await withoutTriggers(`UPDATE ballot SET closes_at = clock_timestamp() WHERE id = '${ballotId}'`);
    await eventually(async () => (await readBallot(head(healthy), ballotId)).state === "CLOSED");
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({ paperCount: 1 });
    expect(linesAbout(ballotId)).toEqual([expect.stringContaining("is missing")]);
    await expectMetrics(other, { ballot_keys_missing: 0 });
  });

  it("it does not report the fault again after a node with the key has withdrawn it", async () => {
    const ballotId = await ballotWithoutKeyOnOther();
    await withoutTriggers(`UPDATE ballot_seal SET fault = NULL WHERE ballot_id = '${ballotId}'`);
    expect(await chair(other).mutate("closeBallot", { ballotId })).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    const later = (await openSecretBallot(roundTable)).ballotId;
    await eventually(async () => (await faultEvents(later)).length > 0); // so it has checked its keys again
    expect(await faultEvents(ballotId)).toEqual(["SEAL_FAULT_FOUND"]);
    expect((await readBallot(head(other), ballotId)).box).toMatchObject({ fault: "KEY_MISSING" });
    for (const id of [ballotId, later]) await chair(healthy).mutate("closeBallot", { ballotId: id });
  });

  it("it does not hide that the papers were changed", async () => {
    remount();
    const { ballotId } = await openSecretBallot(roundTable);
    const options = await optionsOf(head(healthy), ballotId);
    await withoutTriggers(`UPDATE ballot_seal SET fault = 'PAPER_DAMAGED' WHERE ballot_id = '${ballotId}'`);
    rmSync(mount);
    expect(await chair(other).mutate("closeBallot", { ballotId })).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    expect(await castSecretVote(head(healthy), ballotId, options.FOR)).toMatchObject({ fault: "PAPER_DAMAGED" });
    await chair(healthy).mutate("cancelBallot", { ballotId, reason: "A paper is damaged." });
  });
});

it.each([
  ["has vanished", () => undefined],
  ["has become a file", () => writeFileSync(mount, "")],
])("a node whose key folder %s reports KEY_MISSING and opens no secret ballot until it is back", async (_, replace) => {
  remount();
  const { ballotId } = await openSecretBallot(roundTable);
  const options = await optionsOf(head(other), ballotId);
  rmSync(mount);
  replace();
  expect(await castSecretVote(head(other), ballotId, options.FOR)).toMatchObject({ fault: "KEY_MISSING" });
  expect(await chair(other).mutate("closeBallot", { ballotId })).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
  expect(await readBallot(head(other), ballotId)).toMatchObject({ options: null, box: { fault: "KEY_MISSING" } });
  const next = { recommendationId: roundTable.recommendationId, mode: "SECRET" };
  expect(await chair(other).mutate("openBallot", next)).toMatchObject({ code: "MODE_NOT_AVAILABLE" });
  await expectMetrics(other, { ballot_keys_missing: 1 });
  remount();
  await expectMetrics(other, { ballot_keys_missing: 0 });
  expect(await castSecretVote(head(other), ballotId, options.FOR)).toMatchObject(CAST);
  expect(await chair(other).mutate("closeBallot", { ballotId })).toMatchObject({ __typename: "CloseBallotSuccess" });
});

describe("the key of a ballot that the database has lost", () => {
  /** The name of a key begins with a hash of the database server and its timeline, which a failover changes. */
  async function loseBallot(owner?: string): Promise<{ ballotId: string; name: string }> {
    remount();
    const { ballotId } = await openSecretBallot(roundTable);
    const tables = ["ballot_eligibility", "ballot_seal"];
    await withoutTriggers(
      ...tables.map((table) => `DELETE FROM ${table} WHERE ballot_id = '${ballotId}'`),
      `DELETE FROM ballot WHERE id = '${ballotId}'`,
    );
    const name = owner ? `${owner}.${ballotId}.key` : keyName(ballotId);
    renameSync(join(folder(), keyName(ballotId)), join(folder(), name));
    utimesSync(join(folder(), name), 1, 1);
    return { ballotId, name };
  }

  it("is kept after a failover, and named by the log once and by doctor", async () => {
    const { ballotId, name } = await loseBallot("earlier-timeline");
    await eventually(() => linesAbout(name).length > 0);
    expect(await doctorOnKeys(folder())).toEqual([expect.stringMatching(`^warning .*${name}.*failover`)]);
    expect(linesAbout(name)).toEqual([expect.stringContaining("failover")]);
    expect(ballotsWithKeys(healthy)).toContain(ballotId);
  });

  it("is destroyed with a line in the log if no other database can have the ballot", async () => {
    const { ballotId } = await loseBallot();
    await eventually(() => linesAbout(ballotId).some((line) => line.includes("was destroyed")));
    expect(ballotsWithKeys(healthy)).not.toContain(ballotId);
  });
});
