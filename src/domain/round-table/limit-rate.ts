import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { RATE_MINUTES } from "../quotas.rules.js";
import { refuseState } from "../refusals.js";
import type { Admission } from "./admission.policy.js";

/** The keys are stored. */
const KINDS = {
  comments: "comments",
  commentReactions: "reactions to comments",
  drafting: "texts, versions, amendments and sponsorships",
  ideas: "ideas, topics, priorities and changes of them",
  strawPollAnswers: "answers to straw polls",
  positions: "positions",
  paragraphSteps: "steps through the paragraphs of texts",
  floorRequests: "requests for the floor",
  spokenEntries: "entries for delegations",
} as const;

interface Counter {
  readonly actor_id: string;
  readonly count: number;
  /** Until the period ends. */
  readonly seconds: number;
}

/**
 * Counts a mutation for the viewer's delegation, or for the viewer if they have no seat, and refuses it above `rate`. A period
 * begins with its first mutation. A mutation that is refused later does not count, because the count is rolled back with it.
 * The counter stays locked until the commit, so lock the recommendation first.
 */
export async function limitRate(
  tx: EntityManager,
  admission: Admission,
  kind: keyof typeof KINDS,
  rate: number,
): Promise<void> {
  const [counter] = await addCounts(tx, admission.roundTableId, kind, new Map([[actorOf(admission), 1]]));
  if (counter!.count > rate) refuseRate(admission, kind, rate, counter!);
}

/** Counters that change in memory until `write`. */
interface LockedRates {
  /** Refuses if one more mutation would be above the rate. */
  check(admission: Admission): void;
  /** Checks and counts a mutation. Call it after all other checks, because nothing takes the count back. */
  count(admission: Admission): void;
  write(): Promise<void>;
}

/** Like `limitRate`, for requests at one round table that share a transaction. */
export async function lockRates(
  tx: EntityManager,
  requests: readonly { readonly admission: Admission }[],
  kind: keyof typeof KINDS,
  rate: number,
): Promise<LockedRates> {
  const roundTableId = requests[0]?.admission.roundTableId;
  const actorIds = [...new Set(requests.map(({ admission }) => actorOf(admission)))];
  const rows = roundTableId ? await queryPrepared<Counter>(tx, "lock_rates", LOCK, [roundTableId, kind, actorIds]) : [];
  const counters = new Map(rows.map((row) => [row.actor_id, row]));
  const added = new Map<string, number>();
  const addedBy = (admission: Admission): number => added.get(actorOf(admission)) ?? 0;
  const check = (admission: Admission): void => {
    const counter = counters.get(actorOf(admission))!;
    if (counter.count + addedBy(admission) >= rate) refuseRate(admission, kind, rate, counter);
  };
  return {
    check,
    count(admission) {
      check(admission);
      added.set(actorOf(admission), addedBy(admission) + 1);
    },
    async write() {
      if (added.size > 0) await addCounts(tx, roundTableId!, kind, added);
    },
  };
}

// In one order, so that two batches cannot block each other. The period of a new row is over, so locking begins none.
const LOCK = `
  INSERT INTO rate_counter AS c (round_table_id, kind, actor_id, count, ends_at)
  SELECT $1::uuid, $2::text, id, 0, to_timestamp(0) FROM unnest($3::uuid[]) id ORDER BY id
  ON CONFLICT (round_table_id, actor_id, kind) DO UPDATE SET count = c.count
  RETURNING actor_id, CASE WHEN ends_at > now() THEN count ELSE 0 END AS count,
    CASE WHEN ends_at > now() THEN ceil(extract(epoch FROM ends_at - now()))::int ELSE ${RATE_MINUTES} * 60 END AS seconds`;

const ADD = `
  INSERT INTO rate_counter AS c (round_table_id, kind, actor_id, count, ends_at)
  SELECT $1, $2, key::uuid, value::int, now() + interval '${RATE_MINUTES} minutes' FROM json_each_text($3)
  ON CONFLICT (round_table_id, actor_id, kind) DO UPDATE SET
    count = excluded.count + CASE WHEN c.ends_at > now() THEN c.count ELSE 0 END,
    ends_at = CASE WHEN c.ends_at > now() THEN c.ends_at ELSE excluded.ends_at END
  RETURNING actor_id, count, ceil(extract(epoch FROM ends_at - now()))::int AS seconds`;

function addCounts(
  tx: EntityManager,
  roundTableId: string,
  kind: string,
  byActor: ReadonlyMap<string, number>,
): Promise<Counter[]> {
  return queryPrepared<Counter>(tx, "count_rate", ADD, [
    roundTableId,
    kind,
    JSON.stringify(Object.fromEntries(byActor)),
  ]);
}

function actorOf({ seat, participationId }: Admission): string {
  return seat?.delegationId ?? participationId;
}

function refuseRate({ seat }: Admission, kind: keyof typeof KINDS, rate: number, { seconds }: Counter): never {
  return refuseState(
    "TOO_FREQUENT",
    "FULL",
    `${seat ? "A delegation" : "A person"} can send ${rate} ${KINDS[kind]} in ${RATE_MINUTES} minutes. Try again in ${seconds} seconds.`,
  );
}
