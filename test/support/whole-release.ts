import { expect } from "@jest/globals";
import { encodeCursor, parseCursor } from "../../src/event-log/cursor.js";
import { Client } from "./client.js";
import { query as queryDatabase } from "./chaos-database.js";
import { runCommand } from "./command.js";
import { recordOf } from "./drafting.js";
import { eventually } from "./eventually.js";
import { Follower } from "./follower.js";
import { eventsInLog, firstDifference, type ReceivedEvent } from "./received-events.js";
import { ballotCountOf, isAtLeast, readReleaseFile, type RestoredRelease } from "./releases.js";
import { freePort, startServer } from "./server-process.js";

const CURSOR = "query C($id: ID!) { roundTable(id: $id) { liveCursor } }";
/** A field that 0.6.0 has recorded and the API does not have, in a query or in its response. */
const REMOVED_FIELD = / hasRegionalPreview|"hasRegionalPreview":false,/g;

/** Takes the changelog's steps: `Recommendation.title` has the corrigenda, and a version the title that was voted on. */
function readContents(version: string): { by?: string; query: string; variables: object; data: any }[] {
  const recorded = readReleaseFile(version, "contents.json").replace(REMOVED_FIELD, "");
  const [both = "", voted, corrected] = /"title":"([^"]*)","correctedTitle":"([^"]*)"/.exec(recorded) ?? [];
  const upgraded = recorded
    .replace("{ title correctedTitle ", "{ title currentVersion { title } ")
    .replace(both, both && `"title":"${corrected}","currentVersion":{"title":"${voted}"}`);
  return JSON.parse(upgraded, (_, one) =>
    both && one?.versions && one.title === voted ? { ...one, title: corrected } : one,
  );
}

/** Up to 0.6.0, the lists of ballots lacked those on motions. */
function withoutMotions(data: unknown, ballotIds: readonly string[]): unknown {
  return JSON.parse(JSON.stringify(data), (key, value) =>
    key === "ballots" && Array.isArray(value) ? value.filter(({ id }) => !ballotIds.includes(id)) : value,
  );
}

/** The current code gives the responses that the release gave, delivers its events, and confirms its results and its audit trail. */
export async function expectWhole(version: string, release: RestoredRelease): Promise<void> {
  const contents = readContents(version);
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
  try {
    const token = await new Client(server.url).accessToken(release.accessCodes["Chair"]!);
    const motions = await queryDatabase(release.databaseUrl, "SELECT id FROM ballot WHERE motion_id IS NOT NULL");
    const motionBallotIds = isAtLeast("0.6.0", version) ? motions.map(({ id }) => id) : [];
    for (const { by, query, variables, data } of contents) {
      const sender = by ? await new Client(server.url).accessToken(release.accessCodes[by]!) : token;
      const response = await new Client(server.url, sender).send(query, variables);
      expect(response.errors).toBeUndefined();
      expect(withSortedDelegations(withoutMotions(response.data, motionBallotIds))).toEqual(
        withSortedDelegations(data),
      );
    }
    const records = await new Client(server.url, token).send("{ roundTables { summaryRecord { isIntact } } }");
    expect(new Set(records.data.roundTables.map(({ summaryRecord }: any) => summaryRecord.isIntact))).toEqual(
      new Set([true]),
    );
    await expectTimesInRecord(version, new Client(server.url, token), roundTableId);
    expect(storedEvents.map(({ kind }) => kind)).toContain("COMMENT_POSTED");
    expect(
      firstDifference(await replay(server.url, token, roundTableId, storedEvents.length), storedEvents),
    ).toBeNull();
    server.signal("SIGTERM");
    expect(await server.exited).toBe(0);
  } finally {
    server.signal("SIGKILL");
    await server.exited;
  }

  expect(await runCommand(release, "recount", [])).toMatchObject({
    code: 0,
    out: expect.stringContaining(`${ballotCountOf(version)} ballots`),
  });
  const audit = await runCommand(release, "audit", ["verify"]);
  expect(audit).toMatchObject({ code: 0, out: expect.stringContaining("RIVERS/1") });
  if (isAtLeast(version, "0.4.0")) expect(audit.out).not.toContain("not proved");
  else expect(audit.out).toMatch(/RIVERS\/1.*kinds and levels are not proved/s);
}

async function expectTimesInRecord(version: string, chair: Client, roundTableId: string): Promise<void> {
  const record = (await recordOf(chair, roundTableId)).join("\n");
  expect(record).toMatch(/was opened on .*had before it .*Proposer: /s);
  if (isAtLeast(version, "0.5.0"))
    expect(record).toMatch(/split into regions .* came together again .* that met: [^.]+\.$/m);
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
  try {
    await eventually(() => follower.events.length >= count || follower.errorCode !== null, 60_000, "the stored events");
  } finally {
    follower.stop();
  }
  expect(follower.errorCode).toBeNull();
  return follower.events.slice(0, count);
}
