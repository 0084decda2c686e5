import { randomUUID } from "node:crypto";
import { beforeAll, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { withLock, withRoundTableLocked } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";

const SHORT_LINES = new URL("../support/short-lines.mjs", import.meta.url);
const server = useServer({ NODE_OPTIONS: `--import ${SHORT_LINES.href}`, DATABASE_POOL: "20", DEMO: "off" });

/** Five round tables with an open ballot each. */
const rooms = [];
beforeAll(async () => {
  for (const africanDelegations of [7, 3, 3, 3, 3]) {
    const conference = await buildConference(server, { africanDelegations });
    const room = await openRoundTable(conference);
    rooms.push({ ...room, conference, ballotId: await openBallot(room), heads: [...room.heads.values()] });
  }
});

const waiting = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
const outcomeOf = ({ data, errors }) => errors?.[0].extensions.code ?? Object.values(data)[0].__typename;
const vote = ({ heads, ballotId }, voter) =>
  heads[voter].run("CastVote", { input: { ballotId, choice: "FOR" } }).then(outcomeOf);
const comment = ({ heads, recommendationId }, count) =>
  Array.from({ length: count }, (_, index) => {
    const input = { recommendationId, body: "Agreed.", idempotencyKey: randomUUID() };
    return heads[index % heads.length].run("PostComment", { input }).then(outcomeOf);
  });

it("a locked room with a full line holds up neither a vote nor a comment elsewhere, and loses nothing", async () => {
  const [locked, other] = rooms;
  let comments;
  let ownVote: Promise<string>;
  await withRoundTableLocked(server, locked.id, async (waits) => {
    comments = comment(locked, 4 + 20 + 1);
    expect(await Promise.race(comments)).toBe("UNAVAILABLE");
    ownVote = vote(locked, 6);
    expect(await waits(5)).toHaveLength(5);

    expect(await vote(other, 0)).toBe("CastVoteSuccess");
    expect(await Promise.all(comment(other, 1))).toEqual(["PostCommentSuccess"]);
  });
  expect(await ownVote).toBe("CastVoteSuccess");
  expect((await Promise.all(comments)).sort()).toEqual([...Array(24).fill("PostCommentSuccess"), "UNAVAILABLE"]);
  expect(await server.sql("SELECT FROM comment WHERE round_table_id = $1", [locked.id])).toHaveLength(24);
});

it.each([
  ["round tables", "SELECT pg_advisory_xact_lock(hashtextextended(id, 0)) FROM unnest($1::text[]) id", 1],
  [
    "ballots and texts",
    "SELECT FROM ballot b, recommendation r WHERE r.id = b.recommendation_id AND b.round_table_id = ANY($1) FOR UPDATE",
    2,
  ],
])("a vote succeeds while the comments and votes of four other rooms wait for their %s", async (_, lock, voter) => {
  const [free, ...locked] = rooms;
  let comments, votes;
  await withLock(server, lock, [locked.map(({ id }) => id)], async () => {
    comments = locked.flatMap((room) => comment(room, 6));
    await eventually(async () => (await server.sql(waiting)).length >= 10, 30_000);
    votes = locked.map((room) => vote(room, voter));
    await Promise.all(locked.map(({ heads }) => heads[voter].run("Me"))); // queries work too, and let these votes arrive first

    expect(await vote(free, voter)).toBe("CastVoteSuccess");
    const newcomer = await free.conference.as(["head-ca", "facilitator-americas"][voter - 1]); // signs in
    expect(await vote({ ballotId: randomUUID(), heads: [newcomer] }, 0)).toBe("NotFound");
    expect(await server.sql(waiting)).toHaveLength(10);
  });
  expect(await Promise.all(votes)).toEqual(Array(4).fill("CastVoteSuccess"));
  expect(await Promise.all(comments)).toEqual(Array(24).fill("PostCommentSuccess"));
});

it("the changes of a breakout keep the order in which they waited for it, so that none is passed over", async () => {
  const { chair, heads, agendaItemId } = rooms[0];
  const breakoutId = await openBreakout(chair, agendaItemId);
  const ideaIds = await Promise.all(heads.slice(0, 4).map((head) => postIdea(head, breakoutId, "We are offline")));
  for (let round = 0; round < 3; round += 1) {
    const sent = [];
    await withLock(server, "SELECT FROM breakout WHERE id = $1 FOR UPDATE", [breakoutId], async () => {
      for (const ideaId of ideaIds) {
        sent.push(chair.mutate("showInBreakout", { breakoutId, ideaId }));
        await eventually(async () => (await server.sql(waiting)).length >= sent.length, 30_000);
      }
    });
    await Promise.all(sent);
  }
  const shown = await server.sql(
    "SELECT body->>'shownIdeaId' AS id FROM live_event WHERE kind = 'SHOWN_IN_BREAKOUT' ORDER BY seq",
  );
  expect(shown.map(({ id }) => id)).toEqual([...ideaIds, ...ideaIds, ...ideaIds]);
});
