import { hash } from "node:crypto";
import { EntityManager } from "typeorm";
import type { TransactionKind } from "../platform/database/connection-shares.js";
import type { Database, Reader } from "../platform/database/database.js";
import { inOneRoundTrip, queryPrepared } from "../platform/database/prepared-statements.js";
import type { Json } from "../platform/kernel/json.js";
import { type AuditedContent, ContentChanges } from "./audit-content.js";
import { type AuditedTable, type AuditRow, toAuditRow } from "./audit-rows.js";
import { declarationOf, type EventClass, type Payload } from "./declared-event.js";
import { appendEvents, type EventOptions, type NewEvent } from "./journal.js";
import type { Transport } from "./transport.js";

/** What a transaction has collected for its end. */
interface Collected {
  readonly events: NewEvent[];
  /** Rows for the audit trail, by table. */
  readonly auditRows: { [table: string]: readonly AuditRow[] };
  readonly content: ContentChanges;
  readonly lastSteps: (() => Promise<unknown>)[];
  readonly callbacks: (() => void)[];
}

const nothingCollected = (): Collected => ({
  events: [],
  auditRows: {},
  content: new ContentChanges(),
  lastSteps: [],
  callbacks: [],
});

/** A transaction that `Transactions` runs. It collects events and rows for the audit trail. */
export class Transaction extends EntityManager {
  constructor(
    manager: EntityManager,
    /** The account that the transaction runs for; null for the server itself. */
    readonly actorId: string | null,
    private readonly collected: Collected,
  ) {
    super(manager.dataSource, manager.queryRunner);
  }

  /**
   * Adds an event to one topic or to each of several. Events are stored in this order at the end of the transaction, and
   * sent to subscribers after the commit. The payload must have the declared keys and no others.
   */
  publish<Own extends Payload, Given extends Own>(
    Class: EventClass<Own>,
    topicIds: string | readonly string[],
    payload: Given & { readonly [Key in Exclude<keyof Given, keyof Own>]: never },
    options: EventOptions = {},
  ): void {
    const { kind, isOmitted } = declarationOf(Class);
    // By `content`, the verifier tells these events from those of releases that changed content without recording it.
    const marked = isOmitted ? options : { ...options, record: { content: [], ...options.record } };
    this.append([topicIds].flat().map((topicId) => ({ ...marked, topicId, kind, payload })));
  }

  /** Like `publish`, for events that are not declared. The tests and benchmarks of the event log need it. */
  append(events: readonly NewEvent[]): void {
    this.collected.events.push(...events);
  }

  /**
   * Adds rows to the audit trail: those that have the given values by column, or one value of a list. Call it after writing
   * them. They are stored with the first event of the transaction.
   */
  async audit(
    { table, columns, hidden }: AuditedTable,
    values: { readonly [column: string]: string | readonly string[] },
  ): Promise<void> {
    const where = Object.entries(values).map(([column, value], index) =>
      typeof value === "string" ? `${column} = $${index + 1}` : `${column} = ANY($${index + 1})`,
    );
    const sql = `SELECT to_jsonb(r) AS row FROM (SELECT ${columns.join(", ")} FROM ${table} WHERE ${where.join(" AND ")}) r`;
    const name = `audit ${hash("sha1", sql)}`;
    const rows = await queryPrepared<{ row: { [column: string]: Json } }>(this, name, sql, Object.values(values));
    if (rows.length === 0) return;
    const { auditRows } = this.collected;
    auditRows[table] = [...(auditRows[table] ?? []), ...rows.map(({ row }) => toAuditRow(row, hidden))];
  }

  /** Adds new content to the audit trail, as it is at the end of the transaction. */
  auditNew(content: AuditedContent, id: string): void {
    this.collected.content.addNew(content, id);
  }

  /** Adds a change of content to the audit trail. Call it before writing, with a lock that keeps other writers out. */
  auditChange(content: AuditedContent, ids: string | readonly string[]): Promise<void> {
    return this.collected.content.addExisting(this, content, [ids].flat());
  }

  /** Creates a topic. Events of the parent topic that revoke or recheck access, or end it, also apply to this topic. */
  async createTopic(topicId: string, scopeId: string, parentId: string | null = null): Promise<void> {
    const values = [topicId, scopeId, parentId];
    await this.query("INSERT INTO live_topic (topic_id, scope_id, parent_id) VALUES ($1, $2, $3)", values);
  }

  /**
   * Lets a topic that has ended take events again. It has dropped those in between, so it gets a new epoch, and clients with
   * an earlier cursor reload.
   */
  async restartTopic(topicId: string): Promise<void> {
    await this.query("UPDATE live_topic SET ended = false, epoch = epoch + 1 WHERE topic_id = $1 AND ended", [topicId]);
  }

  /** Runs `work` only to learn whether it throws. Its rows, events and callbacks are dropped. */
  async tryOut(work: (tx: Transaction) => Promise<void>): Promise<void> {
    await this.query("SAVEPOINT trial");
    try {
      await work(new Transaction(this, this.actorId, nothingCollected()));
    } finally {
      await this.query("ROLLBACK TO SAVEPOINT trial");
    }
  }

  /** Runs a step whose result nobody needs at the end, in the round trip that stores the events. See `inOneRoundTrip`. */
  beforeEvents(step: () => Promise<unknown>): void {
    this.collected.lastSteps.push(step);
  }

  /** Calls `callback` after the commit, and never if the transaction is rolled back. */
  afterCommit(callback: () => void): void {
    this.collected.callbacks.push(callback);
  }
}

/** The account for which a transaction runs. */
interface Actor {
  /** Null if neither the events nor the audit trail may name the account. */
  readonly accountId: string | null;
  /** Stores the idempotency key of the request in the transaction, and throws if it is used. */
  readonly keyClaim?: { runOnce<T>(tx: Transaction, work: () => Promise<T>): Promise<T> } | undefined;
}

/** Runs transactions that publish events, and reads for which they are not needed. */
export class Transactions implements Reader {
  constructor(
    private readonly database: Database,
    private readonly transport: Pick<Transport, "publish">,
    /** Runs before the commit of events whose audit trail is closed. It throws to roll the transaction back. */
    private readonly checkAfterTrail?: (events: readonly NewEvent[]) => void,
  ) {}

  read<T>(work: (manager: EntityManager) => Promise<T>): Promise<T> {
    return this.database.read(work);
  }

  /**
   * Runs `work` in a transaction for an account, or for the server itself (null). See `Database.transaction`. The last
   * statement before the commit stores the events. It locks their topics, so a statement after it could cause a deadlock.
   */
  async run<T>(
    actor: Actor | null,
    work: (tx: Transaction) => Promise<T>,
    kind: TransactionKind = actor ? "request" : "ahead",
  ): Promise<T> {
    const { value, callbacks } = await this.database.transaction(async (manager) => {
      const collected = nothingCollected();
      const tx = new Transaction(manager, actor?.accountId ?? null, collected);
      const result = await (actor?.keyClaim ? actor.keyClaim.runOnce(tx, () => work(tx)) : work(tx));
      const changes = await collected.content.read(tx);
      if (changes.length > 0) collected.auditRows["content"] = changes;
      const events = withAuditRows(collected);
      const steps = collected.lastSteps.map((step) => step());
      await inOneRoundTrip([...steps, this.store(tx, events)]);
      return { value: result, callbacks: collected.callbacks };
    }, kind);
    for (const callback of callbacks) callback();
    return value;
  }

  /**
   * Runs `work` like `run`, then rolls back and returns the result of `work`. Nothing remains: no rows, no events, no
   * callbacks of `afterCommit`. Until then it holds the same locks as the real work, so `work` must be as short.
   */
  async dryRun<T>(actor: Actor | null, work: (tx: Transaction) => Promise<T>): Promise<T> {
    try {
      return await this.run(actor, async (tx) => {
        const value = await work(tx);
        await tx.query("SET CONSTRAINTS ALL IMMEDIATE"); // also checks what a commit would check
        throw new RolledBack(value);
      });
    } catch (error) {
      if (error instanceof RolledBack) return error.value as T;
      throw error;
    }
  }

  private async store(tx: Transaction, events: readonly NewEvent[]): Promise<void> {
    if (events.length === 0) return;
    const { stored, isTrailClosed } = await appendEvents(tx, events, tx.actorId);
    if (isTrailClosed) this.checkAfterTrail?.(events);
    tx.afterCommit(() => this.transport.publish(stored));
  }
}

/** Returns the events, with the rows for the audit trail in the one that asks for them, or else the first. */
function withAuditRows({ events, auditRows }: Collected): readonly NewEvent[] {
  const carrier = events.find(({ carriesAuditRows }) => carriesAuditRows) ?? events[0];
  if (Object.keys(auditRows).length === 0) return events;
  if (!carrier) throw new Error("Rows for the audit trail need an event, with which they are stored.");
  return events.map((one) => (one === carrier ? { ...one, record: { ...one.record, ...auditRows } } : one));
}

/** Ends the transaction of a dry run and carries its result. */
class RolledBack extends Error {
  constructor(readonly value: unknown) {
    super("The dry run was rolled back.");
  }
}
