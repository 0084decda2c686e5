// Covers: migrations/ platform/database/
import { expect, it } from "@jest/globals";
import pg from "pg";
import { multiplyRows } from "../../bench/multiply-rows.js";
import { KEEP_PLANS } from "../../src/platform/database/plan-keeping-client.js";
import { buildConference } from "../support/conference.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { followRoundTable, openBallot, openRoundTable } from "../support/open-round-table.js";
import { webOperations } from "../support/operations.js";
import { useServer } from "../support/server.js";
import { waitForCompleteTrail } from "../support/verified-trail.js";

/** 4,000 delegations with their votes are twenty times a real conference. */
const DELEGATIONS = 40;
const COPIES = 100;
/** A table with more rows must not be read as a whole. */
const LARGE = 3_000;
const EVENT = `... on VoteEvent { ballot { outlook myVote { choice } } eligibleDelegation { vote { choice } } }
  ... on CommentEvent { comment { author { delegation { id } } recommendation { id } } }`;

const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS, DEMO: "off" });

it("no prepared statement of a sitting reads a whole table when the database has grown", async () => {
  const conference = await buildConference(server, { africanDelegations: DELEGATIONS });
  const roundTable = await openRoundTable(conference);
  const { chair, heads, recommendationId, id } = roundTable;
  const watch = await followRoundTable(chair, id, EVENT);
  const ballotId = await openBallot(roundTable);
  for (const [ref, head] of heads) {
    await head.execute("PostComment", { recommendationId, body: "Agreed.", idempotencyKey: ref });
    await head.execute("CastVote", { ballotId, choice: "FOR" });
  }
  await chair.mutate("closeBallot", { ballotId });
  await chair.run("Room", { roundTableId: id });
  const unread = "query ($id: ID!) { roundTable(id: $id) { agendaItems { unreadCount } } }";
  expect((await chair.send(unread, { id })).data.roundTable.agendaItems[0].unreadCount).toBe(heads.size);
  const kept =
    "query ($id: ID!) { recommendation(id: $id) { currentVersion { languages { keptAfterCorrection { text } } } } }";
  expect((await chair.send(kept, { id: recommendationId })).errors).toBeUndefined();
  const page = { id, locale: "FR", into: "FR", parentId: recommendationId };
  for (const name of ["DelegateRoundTable", "Translations"])
    expect((await heads.get("head-zm")!.send(webOperations.get(name)!, page)).errors).toBeUndefined();
  const place = "query ($id: ID!) { conference(id: $id) { myRoundTable { id } regions { isMeeting } } }";
  expect((await heads.get("head-zm")!.send(place, { id: conference.id })).errors).toBeUndefined();
  await watch.until(2 * heads.size);
  await waitForCompleteTrail(server, conference.id);
  const logged = server.logged.filter((line) => line.includes('"statement"')).map((line) => JSON.parse(line));
  const statements = new Set<string>(logged.filter(({ name }) => name).map(({ statement }) => statement));
  expect(statements.size).toBeGreaterThan(40);
  // Every phone needs this one with each text, and it is slow to plan.
  expect([...statements].filter((one) => one.includes('"presentOriginal"'))).toHaveLength(1);

  const client = new pg.Client({ connectionString: server.databaseUrl });
  await client.connect();
  try {
    // The server never sees the copies.
    await client.query("BEGIN");
    const large = [...(await multiplyRows(client, COPIES))].filter(([, rows]) => rows > LARGE).map(([table]) => table);
    expect(large).toEqual(expect.arrayContaining(["vote", "comment", "live_event", "sign_in_session", "trail_entry"]));
    const problems: string[] = [];
    for (const statement of statements)
      for (const table of wholeTablesIn(await genericPlanOf(client, statement)))
        if (large.includes(table)) problems.push(`${table}: ${statement.replaceAll(/\s+/g, " ")}`);
    expect(problems).toEqual([]);
  } finally {
    await client.end();
  }
});

/** Returns the plan that a connection keeps. */
async function genericPlanOf(client: pg.Client, statement: string): Promise<any> {
  const parameters = new Set(statement.match(/\$\d+/g)).size;
  const values = parameters > 0 ? `(${Array(parameters).fill("NULL").join()})` : "";
  const settings = Object.entries(KEEP_PLANS).map(([name, value]) => `SET LOCAL ${name} = ${value}`);
  await client.query(`DEALLOCATE ALL; ${settings.join("; ")}; PREPARE tested AS ${statement}`);
  return (await client.query(`EXPLAIN (FORMAT JSON) EXECUTE tested${values}`)).rows[0]["QUERY PLAN"][0].Plan;
}

function wholeTablesIn(plan: any): string[] {
  const isWhole = /^(Seq|Index|Index Only) Scan$/.test(plan["Node Type"]) && !plan["Index Cond"];
  return [...(isWhole ? [plan["Relation Name"]] : []), ...(plan.Plans ?? []).flatMap(wholeTablesIn)];
}
