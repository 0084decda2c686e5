import type { EntityManager } from "typeorm";
import type { Transport } from "../event-log/transport.js";
import type { Database } from "../platform/database/database.js";
import { repeat } from "../platform/kernel/repeat.js";
import type { Json } from "../platform/kernel/json.js";
import {
  BEGUN,
  type ChainedEntry,
  chainEntry,
  CLOSED,
  type EntryContent,
  FORMAT,
  type Head,
  TERMS_CHANGED,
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
const POLL_INTERVAL_MS = 1_000;

interface ChainedBatch {
  /** The number of events, including those that the audit trail omits. */
  readonly processed: number;
  /** The number of new entries. */
  readonly added: number;
  /** The last entry of the audit trail. */
  readonly head: Head;
}

/**
 * Adds committed events to the audit trails. There is one audit trail per scope, that is, per conference. This happens
 * after the commits, so that votes do not wait for it. All nodes run a sequencer. A lock ensures that only one works
 * on a scope at a time, and the primary key prevents duplicate entries in any case.
 */
export class Sequencer {
  /** How long the oldest event without an entry had waited at the last check, in seconds. */
  lag = 0;
  /** Number of entries that this node has written. */
  entries = 0;
  /** The newest entry that this node has written, by scope. */
  private readonly newest = new Map<string, Head>();
  private signSeconds = SIGN_SECONDS;
  /** Scopes whose audit trail records the current format and list of omitted event kinds. */
  private readonly scopesWithCurrentTerms = new Set<string>();
  private running: Promise<void> | null = null;
  private mustRunAgain = false;
  private wakeTimer: NodeJS.Timeout | undefined;
  private polling: { stop(): Promise<void> } | undefined;

  constructor(
    private readonly database: Database,
    private readonly terms: TrailTerms,
    private readonly onError: (message: string, error: unknown) => void = () => undefined,
  ) {}

  /** Starts to run shortly after each commit of this node and once per second. */
  start(transport: Pick<Transport, "onEvents">): void {
    this.polling = repeat(POLL_INTERVAL_MS, () => this.run(), this.onError);
    transport.onEvents(() => this.wake());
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
    if (this.running) {
      this.mustRunAgain = true;
      return this.running;
    }
    this.running = this.work().finally(() => (this.running = null));
    return this.running;
  }

  /** Closes an audit trail: later events of this scope are not added. Returns false if it was already closed. */
  async close(scopeId: string, by: string | null): Promise<boolean> {
    return this.database.transaction(async (tx) => {
      await store.lockTrail(tx, scopeId);
      if ((await store.headOf(tx, scopeId))?.kind === CLOSED) return false;
      while ((await this.chainIn(tx, scopeId)).processed === BATCH);
      const head = (await store.headOf(tx, scopeId))!;
      const entry = chainEntry(
        trailEntry(scopeId, head.number + 1, CLOSED, await store.databaseTime(tx), {}, by),
        head.hash,
      );
      await store.insertEntries(tx, [entry]);
      await this.signIn(tx, scopeId, headOf(entry));
      return true;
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
      const waiting = await this.database.read((tx) => store.scopesBehind(tx));
      this.lag = Math.max(0, ...waiting.map(({ seconds }) => seconds));
      const chainScope = async (scopeId: string): Promise<void> => {
        while ((await this.chain(scopeId)) === BATCH);
      };
      await this.forEach(
        waiting.map(({ scopeId }) => scopeId),
        chainScope,
        failures,
      );
      const unsigned = await this.database.read((tx) => store.scopesToSign(tx, this.signSeconds));
      await this.forEach(unsigned, (scopeId) => this.sign(scopeId), failures);
    } while (this.mustRunAgain && failures.length === 0);
    if (failures.length === 1) throw failures[0];
    if (failures.length > 1)
      throw new AggregateError(failures, `${failures.length} audit trails could not be extended`);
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
      (await store.tryLockTrail(tx, scopeId)) ? this.chainIn(tx, scopeId) : null,
    );
    if (!batch) return 0;
    this.entries += batch.added;
    this.newest.set(scopeId, batch.head);
    return batch.processed;
  }

  /** Adds one batch of events of a locked scope. */
  private async chainIn(tx: EntityManager, scopeId: string): Promise<ChainedBatch> {
    const head = await store.headOf(tx, scopeId);
    await this.requireUnchanged(tx, scopeId);
    if (head?.kind === CLOSED) return { processed: await skipUnchained(tx, scopeId), added: 0, head };
    const newEntries: ChainedEntry[] = await this.ownEntries(tx, scopeId, head);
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
    await store.insertEntries(tx, newEntries);
    await store.saveProgress(tx, progress);
    if (newEntries.some(({ content }) => this.terms.events.get(content.kind)?.isSigned))
      await this.signIn(tx, scopeId, last());
    return { processed: events.length, added: newEntries.length, head: last() };
  }

  /**
   * Throws if the newest entry that this node has written was changed, so that a rewritten audit trail is neither
   * extended nor signed.
   */
  private async requireUnchanged(tx: EntityManager, scopeId: string): Promise<void> {
    const newest = this.newest.get(scopeId);
    if (!newest || (await store.hashAt(tx, scopeId, newest.number))?.equals(newest.hash)) return;
    throw new Error(
      `The audit trail of conference ${scopeId} was rewritten: entry ${newest.number} no longer has the hash ${newest.hash.toString("hex")}. The server neither extends nor signs it.`,
    );
  }

  /** Returns the first entry if the audit trail is empty, or an entry about another format or list of omitted event kinds. */
  private async ownEntries(tx: EntityManager, scopeId: string, head: Head | null): Promise<ChainedEntry[]> {
    const omitted = [...this.terms.events.values()].flatMap(({ kind, isOmitted }) => (isOmitted ? [kind] : [])).sort();
    if (head && this.scopesWithCurrentTerms.has(scopeId)) return [];
    if (head) {
      const text = await store.termsOf(tx, scopeId, [BEGUN, TERMS_CHANGED]);
      const recorded = text && (JSON.parse(text) as { body: { format?: string; omitted: string[] } }).body;
      if (recorded && recorded.format === FORMAT && recorded.omitted.join() === omitted.join()) {
        this.scopesWithCurrentTerms.add(scopeId);
        return [];
      }
      const at = await store.databaseTime(tx);
      const body = { format: FORMAT, omitted, software: this.terms.software };
      return [chainEntry(trailEntry(scopeId, head.number + 1, TERMS_CHANGED, at, body), head.hash)];
    }
    const body = {
      format: FORMAT,
      software: this.terms.software,
      key: { ...(await this.terms.signer.key()) },
      omitted,
      beginnings: await store.beginningsOf(tx, scopeId),
      existed: await this.terms.existingRows(tx, scopeId),
    };
    return [chainEntry(trailEntry(scopeId, 0, BEGUN, await store.databaseTime(tx), body), ZERO_HASH)];
  }

  private contentOf(scope: string, number: number, event: store.PendingEvent, omitted: number): EntryContent {
    const { kind, at, by, record } = event;
    const body = withoutFreeText(event.body, this.terms.events.get(kind));
    const [topic, topicNumber] = [event.topic_id, Number(event.seq)];
    return { scope, number, topic, topicNumber, omitted, kind, at, by, body, record };
  }

  private sign(scopeId: string): Promise<void> {
    return this.database.transaction(async (tx) => {
      await this.requireUnchanged(tx, scopeId);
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
  await store.saveProgress(tx, progress);
  return events.length;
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
