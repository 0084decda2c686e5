import pg from "pg";
import { exampleRequest } from "../operations.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { median, medianRatio, roundTo } from "../statistics.js";
import { table, verdict } from "../tables.js";
import {
  codeOf,
  measureVotes,
  type OtherWork,
  roundTableFor,
  type VotingHall,
  type VotingPlan,
  type VotingRound,
} from "../voting-hall.js";

interface Plan extends VotingPlan {
  /** Requests for bilateral meetings that both delegations have accepted. */
  readonly requests: number;
}
const FULL: Plan = { rounds: 5, delegations: 150, startWithin: 10_000, requests: 600 };
const SHORT: Plan = { rounds: 1, delegations: 12, startWithin: 1_000, requests: 20 };
/** The 95th percentile of the votes may be this many times as high as on a quiet server. */
const TARGET = 1.2;

const DAYS = 3;
const SLOTS_PER_DAY = 12;
const TABLES = 20;
/** Each delegation belongs to one of these groups, and each group meets in a third of the slots. */
const GROUPS = ["red", "green", "blue"];

/** The seconds that each arrangement took. */
type Round = VotingRound<readonly number[]>;

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const rounds = await measureVotes(
    { ...plan, rounds: settings.rounds ?? plan.rounds },
    arrangingMeetings(plan.requests),
    ({ quiet, busy, other }) =>
      logProgress(
        `votes ${roundTo(quiet)} ms, during arrangements ${roundTo(busy)} ms; they took ${other.map((one) => roundTo(one)).join(", ")} s`,
      ),
  );
  return { ...report(plan, rounds), failures: [] };
}

/** The secretariat arranges the bilateral meetings, again and again until everybody has voted. */
const arrangingMeetings = (requests: number): OtherWork<readonly number[]> => ({
  conference: (refs) => ({
    roundTables: GROUPS.map((group, number) =>
      roundTableFor(
        group,
        refs.filter((_ref, index) => index % GROUPS.length === number),
      ),
    ),
    sittings: Array.from({ length: DAYS * SLOTS_PER_DAY }, (_, slot) => sittingsAt(slot)).flat(),
  }),
  prepare: async (hall) => {
    const conferenceId = await insertRequests(hall, requests);
    return async (votes) => {
      const seconds: number[] = [];
      let isVoting = true;
      void votes.finally(() => (isVoting = false)).catch(() => undefined);
      while (isVoting) seconds.push(await arrange(hall, conferenceId));
      return seconds;
    };
  },
});

/** Returns a slot of half an hour for bilateral meetings, and the sitting of the group that meets at the same time. */
function sittingsAt(slot: number): object[] {
  const start = Date.UTC(2019, 3, 9 + Math.floor(slot / SLOTS_PER_DAY), 8, (slot % SLOTS_PER_DAY) * 30);
  const [startsAt, endsAt] = [start, start + 30 * 60_000].map((time) => new Date(time).toISOString());
  return [
    { title: "Bilateral meetings", startsAt, endsAt, bilateralTables: TABLES },
    { roundTable: GROUPS[Math.floor(slot / 4) % GROUPS.length], startsAt, endsAt },
  ];
}

/** Inserts accepted requests. Some delegations are asked much more often than others. Returns the id of the conference. */
function insertRequests(hall: VotingHall, count: number): Promise<string> {
  return withDatabase(hall, async (database) => {
    const { rows } = await database.query<{ id: string }>("SELECT id FROM conference WHERE number = 1003");
    const { id } = rows[0]!;
    await database.query(
      `WITH d AS (SELECT id, row_number() OVER (ORDER BY position) AS n FROM delegation WHERE conference_id = $1),
            pair AS (SELECT one.id AS one, other.id AS other, ('x' || left(md5(one.n || ' ' || other.n), 8))::bit(32)::bigint * other.n AS place
                     FROM d one JOIN d other ON one.n < other.n)
       INSERT INTO bilateral_request (id, conference_id, first_delegation_id, second_delegation_id, requester_id, priority, state)
       SELECT gen_random_uuid(), $1, least(one, other), greatest(one, other), one,
              CASE WHEN row_number() OVER (ORDER BY place) % 4 = 0 THEN 'MUST' ELSE 'WISH' END, 'ACCEPTED'
       FROM pair ORDER BY place LIMIT $2`,
      [id, count],
    );
    return id;
  });
}

/** Uses a plain connection, because this also runs while votes are measured. */
async function withDatabase<T>({ location }: VotingHall, work: (database: pg.Client) => Promise<T>): Promise<T> {
  const database = new pg.Client({ connectionString: location.databaseUrl! });
  await database.connect();
  try {
    return await work(database);
  } finally {
    await database.end();
  }
}

/** Arranges the meetings as if for the first time, which takes longest. Returns the time in seconds. */
async function arrange(hall: VotingHall, conferenceId: string): Promise<number> {
  const { client } = hall;
  await withDatabase(hall, (database) => database.query("DELETE FROM bilateral_attendee"));
  const token = await client.token(codeOf("secretariat"));
  const startedAt = performance.now();
  const request = exampleRequest("ArrangeBilateralMeetings", { input: { conferenceId } }, token);
  const { arrangeBilateralMeetings: result } = await client.send<{ arrangeBilateralMeetings: { __typename: string } }>(
    request,
  );
  if (!result.__typename.endsWith("Success")) throw new Error(JSON.stringify(result));
  return (performance.now() - startedAt) / 1_000;
}

function report({ delegations, startWithin, requests }: Plan, rounds: readonly Round[]): Omit<Outcome, "failures"> {
  const ratio = medianRatio(rounds.map(({ quiet, busy }) => [busy, quiet]));
  const text = `${delegations} delegations vote within ${startWithin / 1_000} s. Meanwhile ${requests} bilateral meetings are arranged in ${DAYS * SLOTS_PER_DAY} slots.`;
  const target = [
    [
      "votes, during the arrangement / quiet server",
      `at most ${TARGET}`,
      ratio.toFixed(2),
      verdict(ratio, TARGET, "at most"),
    ],
  ];
  const rows = [
    ["votes, quiet server, ms (95th percentile)", median(rounds.map(({ quiet }) => quiet))],
    ["votes, during the arrangement, ms (95th percentile)", median(rounds.map(({ busy }) => busy))],
    ["an arrangement, s", median(rounds.flatMap(({ other }) => other))],
  ].map(([name, value]) => [String(name), String(roundTo(Number(value)))]);
  return {
    data: { delegations, startWithin, requests, ratio: roundTo(ratio, 2), rounds },
    markdown: [
      text,
      table(["ratio of the 95th percentiles", "target", "measured", ""], target),
      table(["median of all rounds", "measured"], rows),
    ].join("\n\n"),
  };
}

export const arrangement: Scenario = {
  name: "arrangement",
  group: "votes",
  description: "votes while 600 bilateral meetings are arranged",
  run,
};
