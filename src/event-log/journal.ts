import { randomInt } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Database } from "../platform/database/database.js";
import { anyOf, queryPrepared } from "../platform/database/prepared-statements.js";
import type { Json } from "../platform/kernel/json.js";
import type { AuditRows } from "./audit-rows.js";
import { checkIdentity, IdentityReader, raiseEpochs } from "./database-identity.js";
import type { LiveEvent, TopicHead } from "./live-event.js";
import type { EventFilter } from "./subscription.types.js";

/** An event that a mutation publishes on a topic. */
export interface NewEvent extends EventOptions {
  readonly topicId: string;
  readonly kind: string;
  readonly payload: LiveEvent["payload"];
}

/** `LiveEvent` describes the first three. */
export interface EventOptions {
  readonly revokes?: readonly string[];
  readonly rechecks?: readonly string[];
  readonly ends?: boolean;
  /** The account that acted. Default: the account that the transaction runs for. */
  readonly by?: string | null;
  /** The rows that the mutation wrote, for the audit trail. Never sent to clients. */
  readonly record?: AuditRows;
  /** Stores the rows of `Transaction.audit()` with this event, because the first one is dropped if its topic has ended. */
  readonly carriesAuditRows?: boolean;
}

/** The columns that the database adds to a new event. */
interface StoredEvent {
  topic_id: string;
  seq: string;
  mark: number;
  prior: number;
  epoch: number;
  at: Date;
  by: string | null;
}

interface Row extends StoredEvent {
  kind: string;
  body: { [key: string]: Json };
  cuts: string[] | null;
  renews: string[] | null;
  ends: boolean;
}

// The lock on a topic's row lasts until the commit. Therefore `seq` has no gaps and follows the order of commits
// (reasons and proof: docs/decisions/0002-event-log.md). `locked` locks the rows in ascending order, and the UPDATE then
// sees the newest version of each row. Events for a topic that has ended are dropped. Events of a topic with a parent
// repeat events of the parent, so they are stored without the columns for the audit trail.
const APPEND = `
  WITH entry AS (
    SELECT e.*, t.topic_id
    FROM json_to_recordset($1::json) AS e(place int, mark int, topics uuid[], kind text, payload jsonb, revokes uuid[], rechecks uuid[], ends boolean, by uuid, record jsonb),
         unnest(e.topics) AS t(topic_id)
  ), locked AS (
    SELECT topic_id, mark FROM live_topic WHERE topic_id IN (SELECT topic_id FROM entry) AND NOT ended ORDER BY topic_id FOR NO KEY UPDATE
  ), counted AS (
    UPDATE live_topic t SET last_seq = t.last_seq + c.entries, mark = c.mark, ended = t.ended OR c.ends
    FROM (
      SELECT topic_id, count(*) AS entries, (array_agg(e.mark ORDER BY place DESC))[1] AS mark, bool_or(ends) AS ends, l.mark AS prior
      FROM entry e JOIN locked l USING (topic_id) GROUP BY topic_id, l.mark
    ) c
    WHERE t.topic_id = c.topic_id
    RETURNING t.topic_id, t.scope_id, t.parent_id, t.epoch, t.is_trail_closed, t.last_seq - c.entries AS before, c.prior
  ), stored AS (
    INSERT INTO live_event (scope_id, topic_id, seq, mark, prior, kind, body, cuts, renews, ends, by, record)
    SELECT scope_id, topic_id, before + row_number() OVER here, mark, coalesce(lag(mark) OVER here, prior), kind, payload, revokes, rechecks, ends,
           CASE WHEN parent_id IS NULL THEN by END, CASE WHEN parent_id IS NULL THEN record END
    FROM entry JOIN counted USING (topic_id) WINDOW here AS (PARTITION BY topic_id ORDER BY place)
    RETURNING topic_id, seq, mark, prior, at, by
  )
  SELECT e.topic_id, e.seq, e.mark, e.prior, t.epoch, e.at, e.by, t.is_trail_closed
  FROM stored e JOIN counted t USING (topic_id) ORDER BY e.topic_id, e.seq`;

const COLUMNS = "e.topic_id, e.seq, e.mark, e.prior, t.epoch, e.at, e.by, e.kind, e.body, e.cuts, e.renews, e.ends";
const MARKS = 2 ** 31;
/** The most events that one statement examines for a filter, so that it stays short. */
const MAX_EXAMINED = 20_000;

/**
 * Stores events and returns them with their numbers. Only `Transactions.run` calls this, once, as the last statement of a
 * transaction: it locks all topics in ascending order, which prevents deadlocks.
 */
export async function appendEvents(
  tx: EntityManager,
  events: readonly NewEvent[],
  actorId: string | null,
): Promise<{ stored: LiveEvent[]; isTrailClosed: boolean }> {
  const all = [...events, ...(await eventsForChildTopics(tx, events))];
  const stored = await queryPrepared<StoredEvent & { is_trail_closed: boolean }>(tx, "live_append", APPEND, [
    JSON.stringify(groupEvents(all, actorId)),
  ]);
  return { stored: toLiveEvents(all, stored), isTrailClosed: stored.some((row) => row.is_trail_closed) };
}

/**
 * Returns one event for each child topic, with all changes of access in its parent. One is enough, because the subscribers
 * of a child topic receive only its newest state.
 */
async function eventsForChildTopics(tx: EntityManager, events: readonly NewEvent[]): Promise<NewEvent[]> {
  const byParent = Map.groupBy(events.filter(changesAccess), ({ topicId }) => topicId);
  if (byParent.size === 0) return [];
  const parents: { id: string; childIds: string[] }[] = await tx.query(
    'SELECT parent_id AS id, array_agg(topic_id) AS "childIds" FROM live_topic WHERE parent_id = ANY($1) GROUP BY 1',
    [[...byParent.keys()]],
  );
  return parents.flatMap(({ id, childIds }) => {
    const changes = byParent.get(id)!;
    const { kind, payload } = changes.at(-1)!;
    const revokes = changes.flatMap((event) => event.revokes ?? []);
    const rechecks = changes.flatMap((event) => event.rechecks ?? []);
    const ends = changes.some((event) => event.ends);
    return childIds.map((topicId) => ({ topicId, kind, payload, revokes, rechecks, ends }));
  });
}

const changesAccess = ({ revokes = [], rechecks = [], ends = false }: NewEvent): boolean =>
  revokes.length > 0 || rechecks.length > 0 || ends;

/** Returns the heads of the topics, without those that do not exist. */
export async function readHeads(tx: EntityManager, topicIds: readonly string[]): Promise<TopicHead[]> {
  const readAt = performance.now();
  const rows: HeadRow[] = await queryPrepared(
    tx,
    "live_heads",
    `SELECT ${HEAD} FROM live_topic l WHERE topic_id = ${anyOf("$1")}`,
    [topicIds],
  );
  return rows.map((row) => toHead(row, readAt));
}

/** Returns up to `limit` events per topic that follow the given `seq`, in order. One query reads all topics. */
export async function readEventsAfter(
  tx: EntityManager,
  after: ReadonlyMap<string, number>,
  limit: number,
): Promise<LiveEvent[]> {
  const rows: Row[] = await tx.query(
    `SELECT ${COLUMNS} FROM unnest($1::uuid[], $2::bigint[]) AS w(topic_id, after)
     JOIN live_topic t ON t.topic_id = w.topic_id
     CROSS JOIN LATERAL (SELECT * FROM live_event WHERE topic_id = w.topic_id AND seq > w.after ORDER BY seq LIMIT $3) e
     ORDER BY e.topic_id, e.seq`,
    [[...after.keys()], [...after.values()], limit],
  );
  return rows.map(toEvent);
}

/** Reads and manages the event log: the tables `live_topic` and `live_event`. */
export class Journal {
  private readonly identity = new IdentityReader();

  constructor(private readonly database: Database) {}

  readHeads(topicIds: readonly string[]): Promise<TopicHead[]> {
    return this.database.read((tx) => readHeads(tx, topicIds));
  }

  eventsAfter(after: ReadonlyMap<string, number>, limit: number): Promise<LiveEvent[]> {
    return this.database.read((tx) => readEventsAfter(tx, after, limit));
  }

  /** The same before other reads, for the one query that brings the events of other nodes to all subscribers. */
  newEventsAfter(after: ReadonlyMap<string, number>, limit: number): Promise<LiveEvent[]> {
    return this.database.readUrgently((tx) => readEventsAfter(tx, after, limit));
  }

  /**
   * Returns up to `limit` events of a range that fulfil a condition, in order. Also returns the first and the last event that it
   * has examined: the first shows that nothing was deleted, and the last where to go on.
   */
  async eventsWhere(
    { sql, values }: EventFilter["condition"],
    { topicId, after, until }: { readonly topicId: string; readonly after: number; readonly until: number },
    limit: number,
  ): Promise<LiveEvent[]> {
    const rows: Row[] = await this.database.read((tx) =>
      tx.query(
        `SELECT ${COLUMNS} FROM live_event e JOIN live_topic t USING (topic_id)
         WHERE e.topic_id = $1 AND e.seq BETWEEN $2 AND $3 AND (e.seq IN ($2, $3) OR e.ends OR (${sql})) ORDER BY e.seq LIMIT $4`,
        [topicId, after + 1, Math.min(until, after + MAX_EXAMINED), limit, ...values],
      ),
    );
    return rows.map(toEvent);
  }

  /** Raises all epochs if the database was restored, copied or failed over since the last check. */
  async checkIdentity(): Promise<void> {
    await checkIdentity(this.database, this.identity);
  }

  /** Makes all existing cursors invalid, so that every client reloads. */
  async raiseEpoch(): Promise<void> {
    await this.database.transaction((tx) => raiseEpochs(tx));
  }

  /** Sets how many days the events of a scope (a conference) are kept, instead of the server's default. */
  async setRetention(tx: EntityManager, scopeId: string, days: number): Promise<void> {
    await tx.query(
      "INSERT INTO live_retention (scope_id, days) VALUES ($1, $2) ON CONFLICT (scope_id) DO UPDATE SET days = EXCLUDED.days",
      [scopeId, days],
    );
  }
}

/** The columns of `live_topic l` that `toHead` needs. */
export const HEAD = "l.topic_id, l.epoch, l.last_seq, l.mark, l.low_seq, l.ended";

export interface HeadRow {
  topic_id: string;
  epoch: number;
  last_seq: string;
  mark: number;
  low_seq: string;
  ended: boolean;
}

export function toHead(row: HeadRow, readAt: number): TopicHead {
  return {
    topicId: row.topic_id,
    epoch: row.epoch,
    head: Number(row.last_seq),
    mark: row.mark,
    low: Number(row.low_seq),
    ended: row.ended,
    readAt,
  };
}

/** One event that goes to several topics. The property names are the column names in APPEND. */
interface EventGroup {
  readonly place: number;
  readonly mark: number;
  readonly topics: string[];
  readonly kind: string;
  readonly payload: NewEvent["payload"];
  readonly revokes: readonly string[] | null;
  readonly rechecks: readonly string[] | null;
  readonly ends: boolean;
  readonly by: string | null;
  readonly record: AuditRows | undefined;
}

/**
 * Returns the input of APPEND. Successive events that differ only in their topic share a row, so their payload is sent
 * once.
 */
function groupEvents(events: readonly NewEvent[], actor: string | null): EventGroup[] {
  const rows: EventGroup[] = [];
  for (const [place, event] of events.entries()) {
    const { topicId, kind, payload, ends = false, by = actor, record } = event;
    const revokes = event.revokes?.length ? event.revokes : null;
    const rechecks = event.rechecks?.length ? event.rechecks : null;
    const row = { place, topics: [topicId], kind, payload, revokes, rechecks, ends, by, record };
    const last = rows.at(-1);
    const isSame = last && SHARED.every((key) => last[key] === row[key]) && (!record || record === last.record);
    if (isSame && !last.topics.includes(topicId)) last.topics.push(topicId);
    else rows.push({ ...row, mark: randomInt(1, MARKS) });
  }
  return rows;
}

const SHARED = ["kind", "payload", "by", "revokes", "rechecks", "ends"] as const;

/** Combines the new events with their stored columns. Both lists have the events of each topic in the same order. */
function toLiveEvents(events: readonly NewEvent[], stored: readonly StoredEvent[]): LiveEvent[] {
  const byTopic = Map.groupBy(events, ({ topicId }) => topicId);
  const used = new Map<string, number>();
  return stored.map((row) => {
    const index = used.get(row.topic_id) ?? 0;
    used.set(row.topic_id, index + 1);
    const { kind, payload, revokes, rechecks, ends } = byTopic.get(row.topic_id)![index]!;
    return {
      ...positionOf(row),
      kind,
      payload,
      revokes: revokes ?? [],
      rechecks: rechecks ?? [],
      ends: ends ?? false,
    };
  });
}

function toEvent(row: Row): LiveEvent {
  const { kind, body: payload, cuts, renews, ends } = row;
  return { ...positionOf(row), kind, payload, revokes: cuts ?? [], rechecks: renews ?? [], ends };
}

function positionOf(row: StoredEvent): Omit<LiveEvent, "kind" | "payload" | "revokes" | "rechecks" | "ends"> {
  const { topic_id: topicId, seq, mark, prior, epoch, at, by } = row;
  return { topicId, seq: Number(seq), mark, prior, epoch, at, by };
}
