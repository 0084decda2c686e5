import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { isFreeSql } from "../../platform/database/retries.js";
import { FAILURE_SHOWN_SECONDS } from "../../platform/kernel/retry-pauses.js";
import type { MailPauseReason } from "./mail.enums.js";

export const ATTEMPT_SECONDS = 60;
/** If a node crashes, another one takes over after this time. */
export const LEASE_SECONDS = ATTEMPT_SECONDS + 30;
/** Shorter than the lease, so that no two nodes are connected. Longer than the shortest pause, which so needs no sign-in. */
export const IDLE_SECONDS = LEASE_SECONDS - 10;
export const LEASE_END = `clock_timestamp() + interval '${LEASE_SECONDS} seconds'`;

/** Leases also expire while the database is down. Their node gets this time to record what it has sent. */
const GRACE_SECONDS = 30;
const SHORTEST_PAUSE_SECONDS = 60;
const LONGEST_PAUSE_SECONDS = 900;
/** A slot of the rate can be used one poll late. The slots of a minute are spread over that much more, so none has too many. */
const LATE_SECONDS = 1;
const RATE_SECONDS = 60 + LATE_SECONDS;

/** What the queue allows one node at this moment. */
export interface QueueState {
  readonly isOwn: boolean;
  readonly isPaused: boolean;
  /** Which of the due mails may go to the mail server. */
  readonly admits: "all" | "untried" | "none";
}

/** The same on all nodes. */
export interface QueueMetrics {
  readonly waitingCount: number;
  /** How long the pause has lasted; 0 if it holds up no mail. */
  readonly pauseSeconds: number;
  /** Mails that were refused or put off since one was last accepted. A first attempt that pauses the queue does not count. */
  readonly rejectedCount: number;
  /** Likewise, those whose attempt timed out or lost its connection. */
  readonly unansweredCount: number;
}

/** A time that is further ahead than it can be shows that the clock was set back. */
const isAhead = (column: string, mostSeconds: number): string =>
  `${column} BETWEEN clock_timestamp() AND clock_timestamp() + interval '${mostSeconds} seconds'`;

export async function readQueue(
  tx: EntityManager,
  senderId: string,
  lock: "" | "FOR UPDATE" = "",
): Promise<QueueState> {
  const [state]: QueueState[] = await tx.query(
    `SELECT sender_id IS NOT DISTINCT FROM $1 AS "isOwn", pause_reason IS NOT NULL AS "isPaused",
       CASE WHEN sender_id <> $1 AND NOT ${isFreeSql(LEASE_SECONDS)} OR ${isAhead("next_slot_at", RATE_SECONDS)} THEN 'none'
         WHEN pause_reason IS NULL THEN 'all'
         WHEN EXISTS (SELECT FROM mail WHERE next_attempt_at IS NOT NULL AND NOT ${isFreeSql(LEASE_SECONDS)}) THEN 'none'
         WHEN NOT ${isAhead("resumes_at", LONGEST_PAUSE_SECONDS)} THEN 'all'
         WHEN admits_untried THEN 'untried' ELSE 'none' END AS admits
     FROM mail_queue ${lock}`,
    [senderId],
  );
  return state!;
}

export async function hasWaitingMails(tx: EntityManager): Promise<boolean> {
  const rows = await queryPrepared(tx, "mail_waits", "SELECT FROM mail WHERE next_attempt_at IS NOT NULL LIMIT 1", []);
  return rows.length > 0;
}

export async function readQueueMetrics(tx: EntityManager): Promise<QueueMetrics> {
  const [metrics]: QueueMetrics[] = await tx.query(
    `SELECT count AS "waitingCount", rejected AS "rejectedCount", unanswered AS "unansweredCount",
       CASE WHEN count > 0 THEN greatest(ceil(extract(epoch FROM now() - paused_at)), 0)::int ELSE 0 END AS "pauseSeconds"
     FROM mail_queue, (SELECT count(*)::int FROM mail WHERE next_attempt_at IS NOT NULL) waiting,
       (SELECT count(*) FILTER (WHERE failure IN ('REFUSED', 'DEFERRED'))::int AS rejected,
          count(*) FILTER (WHERE failure IN ('CONNECTION_FAILED', 'TIMED_OUT'))::int AS unanswered
        FROM mail WHERE attempt_count > 0 AND last_attempt_at > greatest(now() - make_interval(secs => $1),
          (SELECT max(last_attempt_at) FROM mail WHERE state = 'DELIVERED'))) failed`,
    [FAILURE_SHOWN_SECONDS],
  );
  return metrics!;
}

/** Makes this node the one that sends. */
export async function takeQueue(tx: EntityManager, senderId: string): Promise<void> {
  await tx.query(`UPDATE mail_queue SET sender_id = $1, leased_until = ${LEASE_END}`, [senderId]);
  await tx.query(
    `UPDATE mail SET leased_until = greatest(leased_until, now() + interval '${GRACE_SECONDS} seconds')
     WHERE next_attempt_at IS NOT NULL AND lease_id IS NOT NULL`,
  );
}

/** Counts an attempt against the rate, and renews the lease. */
export async function takeSlot(tx: EntityManager, rate: number | null): Promise<void> {
  await tx.query(
    `UPDATE mail_queue SET leased_until = ${LEASE_END}, next_slot_at = make_interval(secs => $1) +
       greatest(least(next_slot_at, clock_timestamp()), clock_timestamp() - interval '${LATE_SECONDS} seconds')`,
    [rate && RATE_SECONDS / rate],
  );
}

export async function renewQueue(tx: EntityManager, senderId: string): Promise<void> {
  await tx.query(`UPDATE mail_queue SET leased_until = ${LEASE_END} WHERE sender_id = $1`, [senderId]);
}

export async function releaseQueue(tx: EntityManager, senderId: string): Promise<void> {
  await tx.query("UPDATE mail_queue SET sender_id = NULL, leased_until = NULL WHERE sender_id = $1", [senderId]);
}

/**
 * Begins a pause or, after a probe, prolongs it by half of its duration. Returns false if it changes nothing, because a mail
 * that was sent at the same time has begun the pause.
 */
export async function pauseQueue(
  tx: EntityManager,
  reason: MailPauseReason,
  isProbe: boolean,
  admitsUntried: boolean,
): Promise<boolean> {
  const [, count]: [unknown, number] = await tx.query(
    `UPDATE mail_queue SET pause_reason = $1, admits_untried = $3, paused_at = least(paused_at, now()),
       resumes_at = now() + least(greatest((now() - paused_at) / 2, interval '${SHORTEST_PAUSE_SECONDS} seconds'),
         interval '${LONGEST_PAUSE_SECONDS} seconds')
     WHERE $2 OR pause_reason IS NULL`,
    [reason, isProbe, admitsUntried],
  );
  return count > 0;
}

export async function resumeQueue(tx: EntityManager): Promise<void> {
  await tx.query("UPDATE mail_queue SET pause_reason = NULL, paused_at = NULL, resumes_at = NULL");
}

/** A node that starts may have corrected settings, so the next probe is due at once. Settings lift no limit. */
export async function shortenPause(tx: EntityManager): Promise<void> {
  await tx.query("UPDATE mail_queue SET resumes_at = now() WHERE pause_reason <> 'LIMIT_REACHED'");
}
