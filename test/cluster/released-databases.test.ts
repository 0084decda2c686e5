// Covers: migrations/ releases/ former-names/ verification/ domain/structure/
import { rmSync } from "node:fs";
import { afterEach, describe, expect, it } from "@jest/globals";
import { encodeCursor, parseCursor } from "../../src/event-log/cursor.js";
import { expectChangeable } from "../support/change-release.js";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";
import { Follower } from "../support/follower.js";
import { eventsInLog, firstDifference, type ReceivedEvent } from "../support/received-events.js";
import {
  ballotCountOf,
  copyKeysOfRelease,
  isAtLeast,
  isExtended,
  readReleaseFile,
  releasePath,
  RELEASES,
  releasesSince,
  renewAccessCodes,
  type RestoredRelease,
  restoreRelease,
} from "../support/releases.js";
import { freePort, startServer } from "../support/server-process.js";
import { databaseOnServer } from "../support/services.js";

const CURSOR = "query C($id: ID!) { roundTable(id: $id) { liveCursor } }";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe.each(RELEASES)("the database of release %s", (version) => {
  it.each([
    ["the embedded PostgreSQL", emptyDatabase],
    ["a PostgreSQL server", databaseOnServer],
  ])("opens whole with the current code on %s", async (_, create) => {
    const database = await create();
    if (!database) return;
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    await expectWhole(version, release);
    if (create === emptyDatabase) await expectChangeable(release);
  });
});

describe.each(RELEASES.filter(isExtended))("the recorded responses of release %s", (version) => {
  it("show a breakout, an agreed amendment, a motion, an erasure and published conclusions", () => {
    const contents: { data: unknown }[] = JSON.parse(readReleaseFile(version, "contents.json"));
    expect(contents.slice(-3).map(({ data }) => data)).toMatchObject([
      { node: { breakout: { ranking: { result: [{ count: 7 }, { count: 3 }] } } } },
      {
        recommendation: {
          amendments: [{ state: "ADOPTED", ballots: [{ mode: "CONSENSUS" }] }],
          motions: [{ result: "DEFEATED" }],
          comments: { nodes: [{ body: null }] },
        },
      },
      {
        conference: { conclusionsDocument: { publishedAt: expect.any(String), items: [{ number: 1 }, { number: 2 }] } },
      },
    ]);
    for (const name of ["database.sql", "trail.jsonl"]) {
      expect(readReleaseFile(version, name)).toContain("TEXT_ERASED");
      expect(readReleaseFile(version, name)).not.toContain("Mill Lane"); // from the erased comment
    }
  });
});

describe.each(RELEASES.filter((version) => isAtLeast(version, "0.4.0")))("the dump of release %s", (version) => {
  it("has rows in each table that the release has added", () => {
    const tables = (release: string, statement: string): string[] =>
      readReleaseFile(release, "database.sql").match(new RegExp(`(?<=^${statement} public\\.)\\S+`, "gm"))!;
    const earlier = tables(RELEASES[RELEASES.indexOf(version) - 1]!, "CREATE TABLE");
    const filled = tables(version, "INSERT INTO");
    const added = tables(version, "CREATE TABLE").filter((table) => !earlier.includes(table));
    expect(added.filter((table) => !filled.includes(table))).toEqual([]);
  });
});

describe.each(releasesSince("backup.dump"))("the backup of release %s", (version) => {
  it("is restored by the current code and opens whole", async () => {
    const database = await databaseOnServer();
    if (!database) return;
    cleanups.push(() => database.drop());
    const release = { databaseUrl: database.url, ...copyKeysOfRelease(version) };
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    expect(await runCommand(release, "restore", [releasePath(version, "backup.dump")])).toMatchObject({
      code: 0,
      out: expect.stringMatching(`RIVERS/1 +${ballotCountOf(version)} `),
    });
    await renewAccessCodes(database.url);
    await expectWhole(version, release);
  });
});

/** The current code gives the responses that the release gave, delivers its events, and confirms its results and its audit trail. */
async function expectWhole(version: string, release: RestoredRelease): Promise<void> {
  const contents: { query: string; variables: Record<string, unknown>; data: any }[] = JSON.parse(
    readReleaseFile(version, "contents.json"),
  );
  const roundTableId: string = contents[0]!.data.conferences.edges[0].node.roundTables[0].id;
  // The table has a placeholder for an erased comment. Subscribers get no text.
  const storedEvents = (await eventsInLog(release.databaseUrl, roundTableId)).map((event) =>
    event.about === "[erased]" ? { ...event, about: null } : event,
  );
  const server = await startServer({
    NODE_ENV: "production",
    DATABASE_URL: release.databaseUrl,
    KEY_DIR: release.keyDir,
    PORT: String(await freePort()),
  });
  cleanups.push(() => (server.signal("SIGKILL"), server.exited));

  const token = await new Client(server.url).accessToken(release.accessCodes["Chair"]!);
  for (const { query, variables, data } of contents) {
    const response = await new Client(server.url, token).send(query, variables);
    expect(response.errors).toBeUndefined();
    expect(withSortedDelegations(response.data)).toEqual(withSortedDelegations(data));
  }
  expect(storedEvents.map(({ kind }) => kind)).toContain("COMMENT_POSTED");
  expect(firstDifference(await replay(server.url, token, roundTableId, storedEvents.length), storedEvents)).toBeNull();
  server.signal("SIGTERM");
  expect(await server.exited).toBe(0);

  expect(await runCommand(release, "recount", [])).toMatchObject({
    code: 0,
    out: expect.stringContaining(`${ballotCountOf(version)} ballots`),
  });
  const audit = await runCommand(release, "audit", ["verify"]);
  expect(audit).toMatchObject({ code: 0, out: expect.stringContaining("RIVERS/1") });
  if (isAtLeast(version, "0.4.0")) expect(audit.out).not.toContain("not proved");
  else expect(audit.out).toMatch(/RIVERS\/1.*kinds and levels are not proved/s);
}

/** Release 0.0.1 lists delegations and their votes by country code, and later ones by name. */
function withSortedDelegations(data: unknown): unknown {
  const idOf = (item: any): string => (item.delegation ?? item).id;
  return JSON.parse(JSON.stringify(data), (key, value) =>
    value && ["delegations", "votes"].includes(key)
      ? value.toSorted((one: any, other: any) => idOf(one).localeCompare(idOf(other)))
      : value,
  );
}

/** Returns the first events of a round table, as a subscriber receives them. */
async function replay(url: string, token: string, topicId: string, count: number): Promise<ReceivedEvent[]> {
  const { liveCursor } = (await new Client(url, token).send(CURSOR, { id: topicId })).data.roundTable;
  const start = encodeCursor({ topicId, epoch: parseCursor(liveCursor)!.epoch, seq: 0, mark: 0 });
  const follower = new Follower(() => url, token, topicId, start);
  cleanups.push(() => follower.stop());
  await eventually(() => follower.events.length >= count || follower.errorCode !== null, 60_000, "the stored events");
  follower.stop();
  expect(follower.errorCode).toBeNull();
  return follower.events.slice(0, count);
}
