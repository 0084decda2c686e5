import type { EntityManager } from "typeorm";
import { type DatabaseIdentity, IdentityReader } from "../event-log/database-identity.js";
import type { Transport } from "../event-log/transport.js";
import type { Database } from "../platform/database/database.js";
import { repeat } from "../platform/kernel/repeat.js";
import type { Json } from "../platform/kernel/json.js";
import { KnownHeads, type LostHead } from "./known-heads.js";
import { dueEntries, type TrailState } from "./own-entries.js";
import {
  type ChainedEntry,
  chainEntry,
  CLOSED,
  type EntryContent,
  FIRST_TIMELINE,
  type Head,
  TIMELINE_CHANGED,
  ZERO_HASH,
} from "./trail-entry.js";
import * as store from "./store.js";
import type { TrailTerms } from "./terms.js";
import { withoutFreeText } from "./without-free-text.js";

/** Maximum number of events that one transaction adds to an audit trail. */
const BATCH = 1_000;
const SIGN_SECONDS = 60;
/** Delay after the first new event, so that events that follow shortly after are added in the same batch. */
const WAKE_DELAY_MS = 250;
/** Runs follow each other at this interval, also under load: a run costs nearly the same for one event as for twenty. */
const POLL_INTERVAL_MS = 1_000;
/** How often the sequencer looks for heads that are due to be signed, unless an audit trail is new to it. */
const SIGN_CHECK_MS = 4_000;

interface ChainedBatch {
  /** The number of events, including those that the audit trail omits. */
  readonly processed: number;
  /** The number of new entries. */
  readonly added: number;
  /** The last entry of the audit trail. */
  readonly head: Head;
  readonly identity: DatabaseIdentity | null;
  readonly lost: LostHead | null;
}

/**
 * Adds committed events to the audit trails. There is one audit trail per scope, that is, per conference. This happens
 * after the commits, so that votes do not wait for it. All nodes run a sequencer. A lock ensures that only one works
 * on a scope at a time, and the primary key prevents duplicate entries in any case.
 */
export class Sequencer {
  /** Number of entries that this node has written. */
  entries = 0;
  private readonly knownHeads = new KnownHeads();
  private readonly identity = new IdentityReader();
  /** The timeline of PostgreSQL at the last check. */
  private timeline = FIRST_TIMELINE;
  /** Scopes that this node has not checked since the timeline changed. */
  private readonly unchecked = new Set<string>();
  private signSeconds = SIGN_SECONDS;
  /** By scope, the timeline on which its audit trail was found to need no entry about itself. */
  private readonly currentOn = new Map<string, number | null>();
  private running: Promise<void> | null = null;
  private mustRunAgain = false;
  /** When a run last added events, by `performance.now()`. */
  private busyAt = -Infinity;
  private nextSignCheckAt = 0;
  private wakeTimer: NodeJS.Timeout | undefined;
  private polling: { stop(): Promise<void> } | undefined;

  constructor(
    private readonly database: Database,
    private readonly terms: TrailTerms,
    private readonly onError: (message: string, error: unknown) => void = () => undefined,
  ) {}

  /** Starts to run once per second. After a pause, and for events that are signed, it also runs shortly after their commit. */
  start(transport: Pick<Transport, "onEvents">): void {
    this.polling = repeat(POLL_INTERVAL_MS, () => this.addWaiting(), this.onError);
    transport.onEvents((events) => {
      const isSigned = events.some(({ kind }) => this.terms.events.get(kind)?.isSigned);
      if (isSigned || performance.now() - this.busyAt > 2 * POLL_INTERVAL_MS) this.wake();
    });
  }

  /** Adds and signs all remaining events, so that the audit trails are complete when the server has stopped. */
  async stop(): Promise<void> {
    const { polling } = this;
    if (!polling) return;
    this.polling = undefined;
    clearTimeout(this.wakeTimer);
    await polling.stop();
    await this.running?.catch(() => undefined);
    this.signSeconds = 0;
    await this.run().catch((error: unknown) =>
      this.onError("the last events could not be added to the audit trail", error),
    );
  }

  /** Adds all waiting events. If a run is in progress, another one follows, and the promise resolves after it. */
  run(): Promise<void> {
    this.nextSignCheckAt = 0;
    return this.addWaiting();
  }

  /** Like `run`, but looks for heads to sign only from time to time. */
  private addWaiting(): Promise<void> {
    if (this.running) {
      this.mustRunAgain = true;
      return this.running;
    }
    this.running = this.work().finally(() => (this.running = null));
    return this.running;
  }

  /** Closes an audit trail: later events are not added. Returns false if it was closed before. `check` can throw to prevent it. */
  async close(scopeId: string, by: string | null, check: (tx: EntityManager) => Promise<void>): Promise<boolean> {
    await this.checkTimeline();
    return this.database.transaction(async (tx) => {
      await store.lockTrail(tx, scopeId);
      if ((await store.headOf(tx, scopeId))?.kind === CLOSED) return false;
      await store.markTopicsClosed(tx, scopeId);
      await check(tx);
      while ((await this.chainIn(tx, scopeId)).processed === BATCH);
      const head = (await store.headOf(tx, scopeId))!;
      const entry = chainEntry(
        trailEntry(scopeId, head.number + 1, CLOSED, await store.databaseTime(tx), {}, by),
        head.hash,
      );
      await store.save(tx, [entry]);
      await this.signIn(tx, scopeId, headOf(entry));
      return true;
    });
  }

  /** Adds all waiting events of one scope, and signs its head. */
  async complete(scopeId: string): Promise<void> {
    await this.checkTimeline();
    await this.database.transaction(async (tx) => {
      await store.lockTrail(tx, scopeId);
      while ((await this.chainIn(tx, scopeId)).processed === BATCH);
      await this.signIn(tx, scopeId, (await store.headOf(tx, scopeId))!);
    });
  }

  private wake(): void {
    if (!this.polling || this.wakeTimer) return;
    this.wakeTimer = setTimeout(() => {
      this.wakeTimer = undefined;
      this.run().catch((error: unknown) => this.onError("chaining failed and will be tried again", error));
    }, WAKE_DELAY_MS);
    this.wakeTimer.unref();
  }

  private async work(): Promise<void> {
    const failures: unknown[] = [];
    do {
      this.mustRunAgain = false;
      await this.checkTimeline();
      const waiting = await this.database.read((tx) => store.scopesBehind(tx));
      if (waiting.length > 0) this.busyAt = performance.now();
      const chainScope = async (scopeId: string): Promise<void> => {
        while ((await this.chain(scopeId)) === BATCH);
      };
      const scopeIds = new Set([...waiting.map(({ scopeId }) => scopeId), ...this.unchecked]);
      const isNew = [...scopeIds].some((scopeId) => !this.knownHeads.has(scopeId));
      await this.forEach([...scopeIds], chainScope, failures);
      if (isNew || performance.now() >= this.nextSignCheckAt) await this.signDueHeads(failures);
    } while (this.mustRunAgain && failures.length === 0);
    if (failures.length === 1) throw failures[0];
    if (failures.length > 1)
      throw new AggregateError(failures, `${failures.length} audit trails could not be extended`);
  }

  private async signDueHeads(failures: unknown[]): Promise<void> {
    this.nextSignCheckAt = performance.now() + SIGN_CHECK_MS;
    const unsigned = await this.database.read((tx) => store.scopesToSign(tx, this.signSeconds));
    await this.forEach(unsigned, (scopeId) => this.sign(scopeId), failures);
  }

  /**
   * After a change of the timeline, all audit trails are checked at once, also those without new events. Otherwise the change
   * would still excuse a loss days later.
   */
  private async checkTimeline(): Promise<void> {
    const timeline = (await this.database.read((tx) => this.identity.read(tx)))?.timeline ?? this.timeline;
    if (timeline === this.timeline) return;
    for (const scopeId of await this.database.read(store.allScopes)) this.unchecked.add(scopeId);
    this.timeline = timeline;
  }

  /** Collects failures, so that a failure in one scope does not affect the others. */
  private async forEach(
    scopeIds: readonly string[],
    work: (scopeId: string) => Promise<void>,
    failures: unknown[],
  ): Promise<void> {
    for (const scopeId of scopeIds) await work(scopeId).catch((error: unknown) => failures.push(error));
  }

  private async chain(scopeId: string): Promise<number> {
    const batch = await this.database.transaction(async (tx) =>
      (await store.tryLockTrail(tx, scopeId)) && !(await store.isDeleted(tx, scopeId))
        ? this.chainIn(tx, scopeId)
        : null,
    );
    if (!batch) return 0;
    this.entries += batch.added;
    this.knownHeads.remember(scopeId, batch.head, batch.identity);
    this.unchecked.delete(scopeId);
    if (batch.lost) this.onError("a failover has lost changes", lossOf(scopeId, batch.lost));
    return batch.processed;
  }

  /** Adds one batch of events of a locked scope. */
  private async chainIn(tx: EntityManager, scopeId: string): Promise<ChainedBatch> {
    const head = await store.headOf(tx, scopeId);
    const identity = await this.identity.read(tx);
    const lost = await this.knownHeads.check(tx, scopeId, identity, head);
    if (head?.kind === CLOSED) return { processed: await skipUnchained(tx, scopeId), added: 0, head, identity, lost };
    const newEntries = await this.ownEntries(tx, { scopeId, head, timeline: identity?.timeline ?? null, lost });
    const events = await store.pendingEvents(tx, scopeId, BATCH);
    const last = (): Head => (newEntries.at(-1) ? headOf(newEntries.at(-1)!) : head!);
    const progress = new Map<string, store.TopicProgress>();
    for (const event of events) {
      const omitted = progress.get(event.topic_id)?.omitted ?? event.omitted;
      const isOmitted = this.terms.events.get(event.kind)?.isOmitted;
      progress.set(event.topic_id, { seq: Number(event.seq), omitted: isOmitted ? omitted + 1 : 0 });
      if (isOmitted) continue;
      const before = last();
      newEntries.push(chainEntry(this.contentOf(scopeId, before.number + 1, event, omitted), before.hash));
    }
    await store.save(tx, newEntries, progress);
    if (newEntries.some(({ content: { kind } }) => kind === TIMELINE_CHANGED || this.terms.events.get(kind)?.isSigned))
      await this.signIn(tx, scopeId, last());
    return { processed: events.length, added: newEntries.length, head: last(), identity, lost };
  }

  private async ownEntries(tx: EntityManager, state: TrailState): Promise<ChainedEntry[]> {
    const { scopeId, head, timeline } = state;
    if (head && this.currentOn.get(scopeId) === timeline) return [];
    const entries: ChainedEntry[] = [];
    let last = head ?? { number: -1, hash: ZERO_HASH };
    for (const { kind, body } of await dueEntries(tx, this.terms, state)) {
      const entry = chainEntry(
        trailEntry(scopeId, last.number + 1, kind, await store.databaseTime(tx), body),
        last.hash,
      );
      entries.push(entry);
      last = headOf(entry);
    }
    if (entries.length === 0) this.currentOn.set(scopeId, timeline);
    return entries;
  }

  private contentOf(scope: string, number: number, event: store.PendingEvent, omitted: number): EntryContent {
    const { kind, at, by, record } = event;
    const body = withoutFreeText(event.body, this.terms.events.get(kind));
    const [topic, topicNumber] = [event.topic_id, Number(event.seq)];
    return { scope, number, topic, topicNumber, omitted, kind, at, by, body, record };
  }

  private sign(scopeId: string): Promise<void> {
    return this.database.transaction(async (tx) => {
      if (await this.knownHeads.check(tx, scopeId, await this.identity.read(tx))) return; // the next run records the loss
      const head = await store.headOf(tx, scopeId);
      if (head) await this.signIn(tx, scopeId, head);
    });
  }

  private async signIn(tx: EntityManager, scopeId: string, head: Head): Promise<void> {
    const at = await store.databaseTime(tx);
    await store.writeHead(tx, scopeId, head, await this.terms.signer.sign(scopeId, head, at), at);
  }
}

/**
 * Marks the events after the end of a closed audit trail as processed, so that the log may delete them. The verifier
 * reports them.
 */
async function skipUnchained(tx: EntityManager, scopeId: string): Promise<number> {
  const events = await store.pendingEvents(tx, scopeId, BATCH);
  const progress = new Map(events.map((event) => [event.topic_id, { seq: Number(event.seq), omitted: 0 }]));
  await store.save(tx, [], progress);
  return events.length;
}

function lossOf(scopeId: string, { number, hash, timeline }: LostHead): Error {
  return new Error(
    `The audit trail of conference ${scopeId} had the entry ${number}:${hash.toString("hex")} on timeline ${timeline} of PostgreSQL, but not on the new one. It records the change of the timeline and continues.`,
  );
}

function headOf({ content, hash }: ChainedEntry): Head {
  return { number: content.number, hash };
}

/** Returns the content of an entry about the audit trail itself. */
function trailEntry(
  scope: string,
  number: number,
  kind: string,
  at: string,
  body: Json,
  by: string | null = null,
): EntryContent {
  return { scope, number, topic: null, topicNumber: null, omitted: 0, kind, at, by, body, record: null };
}
