import type { EntityManager } from "typeorm";
import { queryPrepared } from "../platform/database/prepared-statements.js";
import { TIMESTAMP_FORMAT } from "../event-log/audit-rows.js";
import type { Json } from "../platform/kernel/json.js";
import type { ChainedEntry, Head } from "./trail-entry.js";

/** An event that is not in the audit trail yet. */
export interface PendingEvent {
  readonly topic_id: string;
  readonly seq: string;
  readonly kind: string;
  readonly at: string;
  readonly by: string | null;
  readonly body: { readonly [key: string]: Json };
  readonly record: Json;
  /** Number of omitted events of the topic between its newest entry and this batch. */
  readonly omitted: number;
}

/** The last processed event of a topic, and the number of omitted events since its newest entry. */
export interface TopicProgress {
  readonly seq: number;
  readonly omitted: number;
}

const moment = (of: string): string => `to_char(${of} AT TIME ZONE 'UTC', ${TIMESTAMP_FORMAT})`;

/** Locks the audit trail of a scope until the commit. Returns false if another sequencer has locked it. */
export async function tryLockTrail(tx: EntityManager, scopeId: string): Promise<boolean> {
  const [row]: { locked: boolean }[] = await queryPrepared(
    tx,
    "try_lock_trail",
    "SELECT pg_try_advisory_xact_lock(hashtextextended('trail ' || $1::text, 0)) AS locked",
    [scopeId],
  );
  return row!.locked;
}

/** Locks the audit trail of a scope until the commit. Waits for other sequencers. */
export async function lockTrail(tx: Pick<EntityManager, "query">, scopeId: string): Promise<void> {
  await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('trail ' || $1::text, 0))", [scopeId]);
}

/**
 * Waits for the transactions that have stored events of the scope. All later ones see the mark when they lock their topic.
 * The second statement also finds the topics that were created during the wait.
 */
export async function markTopicsClosed(tx: EntityManager, scopeId: string): Promise<void> {
  const ofScope = "scope_id = $1 AND parent_id IS NULL";
  await tx.query(`SELECT FROM live_topic WHERE ${ofScope} ORDER BY topic_id FOR NO KEY UPDATE`, [scopeId]);
  await tx.query(`UPDATE live_topic SET is_trail_closed = true WHERE ${ofScope}`, [scopeId]);
}

export async function hashAt(tx: EntityManager, scopeId: string, number: number): Promise<Buffer | null> {
  const [row]: { hash: Buffer }[] = await queryPrepared(
    tx,
    "trail_hash",
    "SELECT hash FROM trail_entry WHERE scope_id = $1 AND number = $2",
    [scopeId, number],
  );
  return row?.hash ?? null;
}

export async function headOf(tx: EntityManager, scopeId: string): Promise<(Head & { readonly kind: string }) | null> {
  const [row]: { number: string; hash: Buffer; kind: string }[] = await queryPrepared(
    tx,
    "trail_head",
    "SELECT number, hash, kind FROM trail_entry WHERE scope_id = $1 ORDER BY number DESC LIMIT 1",
    [scopeId],
  );
  return row ? { ...row, number: Number(row.number) } : null;
}

/** What entries about the audit trail itself record. Each kind and each version of the server has only some of it. */
interface OwnBody {
  readonly format?: string;
  readonly omitted?: readonly string[];
  readonly timeline?: number | null;
}

/** Returns the body of the newest entry of these kinds, up to the entry with the number `upTo`. */
export async function newestBody(
  tx: EntityManager,
  scopeId: string,
  kinds: readonly string[],
  upTo: number,
): Promise<OwnBody | null> {
  const [row]: { content: string }[] = await tx.query(
    "SELECT content FROM trail_entry WHERE scope_id = $1 AND kind = ANY($2) AND number <= $3 ORDER BY number DESC LIMIT 1",
    [scopeId, kinds, upTo],
  );
  return row ? (JSON.parse(row.content) as { body: OwnBody }).body : null;
}

export async function isDeleted(tx: EntityManager, scopeId: string): Promise<boolean> {
  const rows: unknown[] = await queryPrepared(tx, "has_scope", "SELECT FROM live_topic WHERE topic_id = $1", [scopeId]);
  return rows.length === 0;
}

export async function allScopes(tx: EntityManager): Promise<string[]> {
  const rows: { scope_id: string }[] = await tx.query("SELECT scope_id FROM live_topic WHERE topic_id = scope_id");
  return rows.map((row) => row.scope_id);
}

/**
 * Returns events that are not in the audit trail yet, oldest first. Events of one topic are in the order of their
 * numbers, even if the clock was set back. The log has no gaps, so events that are not visible yet are newer than
 * these.
 */
export async function pendingEvents(tx: EntityManager, scopeId: string, limit: number): Promise<PendingEvent[]> {
  return queryPrepared(
    tx,
    "pending_events",
    `SELECT e.topic_id, e.seq, e.kind, ${moment("e.at")} AS at, e.by, e.body, e.record, coalesce(k.omitted, 0) AS omitted
     FROM live_topic t LEFT JOIN live_taken k USING (topic_id)
     CROSS JOIN LATERAL (
       SELECT e.*, max(e.at) OVER (ORDER BY e.seq) AS sorted FROM (
         SELECT * FROM live_event WHERE topic_id = t.topic_id
           AND seq > greatest(k.seq, (SELECT max(topic_seq) FROM trail_entry n WHERE n.topic_id = t.topic_id), 0) ORDER BY seq LIMIT $2
       ) e
     ) e
     WHERE t.scope_id = $1 AND t.parent_id IS NULL AND t.last_seq > coalesce(k.seq, 0)
     ORDER BY e.sorted, e.topic_id, e.seq LIMIT $2`,
    [scopeId, limit],
  );
}

/** SQL for the scopes with waiting events, and how long the oldest one has waited in seconds. */
export const SCOPES_BEHIND = `SELECT t.scope_id AS "scopeId", coalesce(max(extract(epoch FROM clock_timestamp() - e.at)), 0)::float8 AS seconds
     FROM live_topic t LEFT JOIN live_taken k USING (topic_id)
     LEFT JOIN live_event e ON e.topic_id = t.topic_id AND e.seq = coalesce(k.seq, 0) + 1
     WHERE t.parent_id IS NULL AND (t.last_seq > coalesce(k.seq, 0)
       OR (t.topic_id = t.scope_id AND NOT EXISTS (SELECT FROM trail_entry n WHERE n.scope_id = t.scope_id AND n.number = 0)))
     GROUP BY t.scope_id`;

export interface ScopeBehind {
  readonly scopeId: string;
  readonly seconds: number;
}

export function scopesBehind(tx: EntityManager): Promise<ScopeBehind[]> {
  return queryPrepared(tx, "scopes_behind", SCOPES_BEHIND, []);
}

const SAVE = `
  WITH entries AS (
    INSERT INTO trail_entry (scope_id, number, topic_id, topic_seq, kind, at, by, content, previous, hash)
    SELECT * FROM unnest($1::uuid[], $2::bigint[], $3::uuid[], $4::bigint[], $5::text[], $6::timestamptz[], $7::uuid[], $8::text[], $9::bytea[], $10::bytea[])
  )
  INSERT INTO live_taken (topic_id, seq, omitted) SELECT * FROM unnest($11::uuid[], $12::bigint[], $13::integer[])
  ON CONFLICT (topic_id) DO UPDATE SET seq = EXCLUDED.seq, omitted = EXCLUDED.omitted`;

/** Stores new entries, and the last processed event of each topic. The log may then delete the events up to it. */
export async function save(
  tx: EntityManager,
  entries: readonly ChainedEntry[],
  progress: ReadonlyMap<string, TopicProgress> = new Map(),
): Promise<void> {
  const column = <T>(valueOf: (entry: ChainedEntry) => T): T[] => entries.map(valueOf);
  const topics = [...progress.values()];
  await queryPrepared(tx, "save_trail", SAVE, [
    column(({ content }) => content.scope),
    column(({ content }) => content.number),
    column(({ content }) => content.topic),
    column(({ content }) => content.topicNumber),
    column(({ content }) => content.kind),
    column(({ content }) => content.at),
    column(({ content }) => content.by),
    column(({ text }) => text),
    column(({ previous }) => previous),
    column(({ hash }) => hash),
    [...progress.keys()],
    topics.map(({ seq }) => seq),
    topics.map(({ omitted }) => omitted),
  ]);
}

/**
 * Returns the topics whose first events were deleted before the audit trail began, with the number of their first
 * remaining event.
 */
export async function beginningsOf(tx: EntityManager, scopeId: string): Promise<Json> {
  const rows: { topic: string; from: string }[] = await tx.query(
    'SELECT topic_id AS topic, low_seq AS "from" FROM live_topic WHERE scope_id = $1 AND parent_id IS NULL AND low_seq > 1 ORDER BY topic_id',
    [scopeId],
  );
  return rows.map(({ topic, from }) => ({ topic, from: Number(from) }));
}

export async function databaseTime(tx: EntityManager): Promise<string> {
  const [row]: { at: string }[] = await tx.query(`SELECT ${moment("clock_timestamp()")} AS at`);
  return row!.at;
}

/**
 * Returns the scopes with new entries whose last signed head is at least `seconds` old, and those without a signed
 * head. A head from the future counts as old, because the clock was set back.
 */
export async function scopesToSign(tx: EntityManager, seconds: number): Promise<string[]> {
  const rows: { scope_id: string }[] = await queryPrepared(
    tx,
    "scopes_to_sign",
    `SELECT t.scope_id FROM live_topic t
     CROSS JOIN LATERAL (SELECT number FROM trail_entry WHERE scope_id = t.scope_id ORDER BY number DESC LIMIT 1) e
     LEFT JOIN LATERAL (SELECT number, at FROM trail_head WHERE scope_id = t.scope_id ORDER BY number DESC LIMIT 1) h ON true
     WHERE t.topic_id = t.scope_id AND (h.number IS NULL OR (h.number < e.number AND h.at NOT BETWEEN clock_timestamp() - make_interval(secs => $1) AND clock_timestamp()))`,
    [seconds],
  );
  return rows.map((row) => row.scope_id);
}

export async function writeHead(
  tx: EntityManager,
  scopeId: string,
  { number, hash }: Head,
  signed: string,
  at: string,
): Promise<void> {
  await tx.query(
    "INSERT INTO trail_head (scope_id, number, hash, signed, at) VALUES ($1, $2, $3, $4, $5) ON CONFLICT (scope_id, number) DO NOTHING",
    [scopeId, number, hash, signed, at],
  );
}
