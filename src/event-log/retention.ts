import type { EntityManager } from "typeorm";
import type { Database } from "../platform/database/database.js";

export interface PruneOptions {
  /** An SQL expression: the last `seq` of the topic `t` that another reader of the log has processed, or NULL. */
  readonly lastReadSql?: string;
  /** Ends the work after the current transaction. */
  readonly signal?: AbortSignal;
}

/** Events deleted in one transaction. Mutations of their topic wait for it, so it must take only milliseconds. */
const BATCH_SIZE = 2_000;

// The topics whose first event is too old. Only this event is read, so the time does not depend on the size of the log.
// `last` is the last event that may be deleted. The newest event of a topic stays, so that its `seq` never seems to decrease.
// So do events that the audit trail or the other reader has not processed yet. least() ignores NULL.
const oldTopics = (lastReadSql: string): string => `
  SELECT t.topic_id AS "topicId", t.low_seq::float8 AS low, c.cutoff::text,
         least(t.last_seq - 1, CASE WHEN t.parent_id IS NULL THEN coalesce(k.seq, 0) END, ${lastReadSql})::float8 AS last
  FROM live_topic t LEFT JOIN live_retention r USING (scope_id) LEFT JOIN live_taken k USING (topic_id),
       LATERAL (SELECT now() - make_interval(days => coalesce(r.days, $1)) AS cutoff) c
  WHERE t.low_seq < t.last_seq
    AND (SELECT e.at FROM live_event e WHERE e.topic_id = t.topic_id AND e.seq = t.low_seq) < c.cutoff`;

interface OldTopic {
  readonly topicId: string;
  readonly low: number;
  readonly last: number;
  /** Events before this time are too old. */
  readonly cutoff: string;
}

/**
 * Deletes events that are older than the retention time of their conference, which is `days` unless it has its own.
 * Clients with an older cursor get `CURSOR_EXPIRED` and reload. Votes and decisions are stored elsewhere and stay.
 * Returns the number of deleted events.
 */
export async function pruneEvents(
  database: Database,
  days: number,
  { lastReadSql = "NULL", signal }: PruneOptions = {},
): Promise<number> {
  const topics: OldTopic[] = await database.read((tx) => tx.query(oldTopics(lastReadSql), [days]));
  let deleted = 0;
  for (const topic of topics) {
    for (let from = topic.low; from <= topic.last && !signal?.aborted; from += BATCH_SIZE) {
      const end = Math.min(from + BATCH_SIZE, topic.last + 1);
      const { low, count } = await database.transaction((tx) => deleteBatch(tx, topic, from, end));
      deleted += count;
      if (low < end) break;
    }
  }
  return deleted;
}

/**
 * Deletes the events from `from` up to the first one that is not too old, and at most up to `end`, which stays. So an event
 * that got a wrong time from the clock never takes newer ones with it. Returns the first `seq` that stays.
 */
async function deleteBatch(
  tx: EntityManager,
  { topicId, cutoff }: OldTopic,
  from: number,
  end: number,
): Promise<{ low: number; count: number }> {
  const [{ low }]: [{ low: number }] = await tx.query(
    `SELECT coalesce(min(seq) FILTER (WHERE at >= $4::timestamptz), $3)::float8 AS low
     FROM live_event WHERE topic_id = $1 AND seq >= $2 AND seq < $3`,
    [topicId, from, end, cutoff],
  );
  // The topic's row is locked first, so that `low_seq` always matches the events.
  await tx.query("UPDATE live_topic SET low_seq = greatest(low_seq, $2) WHERE topic_id = $1", [topicId, low]);
  const [, count]: [unknown, number] = await tx.query(
    "DELETE FROM live_event WHERE topic_id = $1 AND seq >= $2 AND seq < $3",
    [topicId, from, low],
  );
  return { low, count };
}
