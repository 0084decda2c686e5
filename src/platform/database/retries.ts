/** What queues of outgoing messages have in common. Their tables have `next_attempt_at`, `last_attempt_at` and `leased_until`. */

/** SQL for the time of the next attempt. Pauses are up to a tenth longer, so that what failed together is not repeated together. */
export function nextAttemptSql(pauseSeconds: string): string {
  return `now() + make_interval(secs => ${pauseSeconds} * (1 + random() / 10))`;
}

// The last part of both conditions is true only if the clock was set back. Without it, the queue would pause that long.

export function isFreeSql(leaseSeconds: number): string {
  return `(leased_until IS NULL OR leased_until < now() OR leased_until > clock_timestamp() + interval '${leaseSeconds} seconds')`;
}

/** `queuedAt`: the column with the time at which the row was queued. */
export function isDueSql(queuedAt: string): string {
  return `next_attempt_at IS NOT NULL AND (next_attempt_at <= now() OR coalesce(last_attempt_at, ${queuedAt}) > clock_timestamp())`;
}
