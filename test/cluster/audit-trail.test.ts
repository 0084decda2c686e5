// Covers: audit-trail/ domain/audit-trail/
import { expect, it } from "@jest/globals";
import { createHash } from "node:crypto";
import pg from "pg";
import { canonicalJson } from "../../src/platform/kernel/json.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { openServer, type TestServer, useServer } from "../support/server.js";

const server = useServer({});

it("the audit trail stays valid and contains each event once if several servers write it and one is stopped", async () => {
  const conference = await buildConference(server);
  const roundTable = await openRoundTable(conference);
  const { recommendationId } = roundTable;
  const ballotId = await openBallot(roundTable);
  const other = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir });
  const post = async (count: number, at: TestServer): Promise<void> => {
    const heads = [...roundTable.heads.values()].map(({ token }) => at.client(token));
    for (let n = 0; n < count; n += 1)
      await Promise.all(heads.map((head) => head.execute("PostComment", { recommendationId, body: `Remark ${n}` })));
  };
  await Promise.all([post(20, server), post(20, other)]);
  const voting = [...roundTable.heads.values()].map((head) => head.execute("CastVote", { ballotId, choice: "FOR" }));
  await Promise.all([post(5, server), ...voting, other.close()]);
  await roundTable.chair.mutate("closeBallot", { ballotId });
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  const counts = await server.sql(
    `SELECT kind, count(*)::int AS count FROM trail_entry
     WHERE scope_id = $1 AND kind IN ('VOTE_CAST', 'COMMENT_POSTED') GROUP BY 1 ORDER BY 1`,
    [conference.id],
  );
  expect(counts).toEqual([
    { kind: "COMMENT_POSTED", count: 6 * 45 },
    { kind: "VOTE_CAST", count: 6 },
  ]);
});

it("an audit trail in the old format is continued in the new one and stays valid", async () => {
  const conference = await buildConference(server, { number: 2 });
  const roundTable = await openRoundTable(conference);
  await waitForCompleteTrail(server, conference.id);
  await rewriteInOldFormat(conference.id);
  // The first server notices that its entries were changed and no longer extends this audit trail.
  const upgraded = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir });
  const { recommendationId } = roundTable;
  await upgraded.client(roundTable.chair.token).execute("PostComment", { recommendationId, body: "A remark" });
  expect((await verifiedTrail(upgraded, conference.id)).findings).toEqual([]);
  const kinds = await server.sql(
    "SELECT kind, content LIKE '%\"random\"%' AS random FROM trail_entry WHERE scope_id = $1 ORDER BY number DESC LIMIT 3",
    [conference.id],
  );
  expect(kinds).toEqual([
    { kind: "COMMENT_POSTED", random: true },
    { kind: "TRAIL_TERMS_CHANGED", random: true },
    { kind: expect.any(String), random: false },
  ]);
  await upgraded.close();
});

/** Writes the entries as the first version of the format had them: without random values. */
async function rewriteInOldFormat(scope: string): Promise<void> {
  const client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
  await client.query("SET session_replication_role = replica"); // without the triggers that forbid this
  await client.query("DELETE FROM trail_head WHERE scope_id = $1", [scope]);
  const { rows } = await client.query<{ number: string; content: string }>(
    "SELECT number, content FROM trail_entry WHERE scope_id = $1 ORDER BY number",
    [scope],
  );
  let previous = Buffer.alloc(32);
  for (const { number, content } of rows) {
    const { random: _, ...entry } = JSON.parse(content.replace("rotunda-trail/2", "rotunda-trail/1"));
    const text = canonicalJson(entry);
    const hash = createHash("sha256").update(previous).update(text).digest();
    await client.query(
      "UPDATE trail_entry SET content = $3, previous = $4, hash = $5 WHERE scope_id = $1 AND number = $2",
      [scope, number, text, previous, hash],
    );
    previous = hash;
  }
  await client.end();
}
