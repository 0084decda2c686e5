import { setImmediate as nextTurn } from "node:timers/promises";
import type { Database, SnapshotReader } from "../../platform/database/database.js";
import { isTemporary } from "../../platform/database/errors.js";
import type { Loaders } from "../../platform/graphql/context.js";
import { groupBy } from "../../platform/kernel/group-by.js";
import type { LiveCounters } from "../counters.js";
import { readEventsAfter, readHeads } from "../journal.js";
import { follows, type LiveEvent, type TopicHead } from "../live-event.js";
import { admissionEnded } from "../subscriber.js";
import type { Follower } from "./follower.js";
import type { LIVE_QUERY_INTERVALS } from "./limits.js";
import { SharedResult } from "./shared-result.js";
import type { LiveQueryTerms } from "./source.js";

/** After more events than these, a read executes everything. */
const MAX_EVENTS = 500;
/** After so many failed reads in a row the subscriptions end, so that no client takes an old result for the newest. */
const ATTEMPTS = 3;

export interface LiveDocumentOptions {
  readonly topicId: string;
  readonly attributesOf: LiveQueryTerms["attributesOf"];
  readonly database: Database;
  readonly counters: LiveCounters;
  readonly intervals: typeof LIVE_QUERY_INTERVALS;
  /** The size of all live results of this node. */
  readonly bytesOfNode: () => number;
}

interface Read {
  readonly snapshot: SnapshotReader;
  readonly loaders: Loaders;
  readonly head: TopicHead;
  /** The events since the previous read; null if anything may have changed. */
  readonly events: readonly LiveEvent[] | null;
}

/**
 * All followers of one object with one document. Their languages and roles share each read. A read takes the events, the
 * admissions and the data from one snapshot, so a result is what a query of the viewer would have returned at that moment,
 * however late this node hears of an event.
 */
export class LiveDocument {
  readonly followers = new Set<Follower>();
  private readonly results = new Map<string, SharedResult>();
  private readonly refreshTimer: NodeJS.Timeout;
  /** Where the last read stood; null if it failed. */
  private head: TopicHead | null = null;
  private isRefreshDue = false;
  private isDue = false;
  private isBusy = false;
  private failures = 0;

  constructor(private readonly options: LiveDocumentOptions) {
    this.refreshTimer = setInterval(() => {
      this.isRefreshDue = true;
      this.wake();
    }, options.intervals.liveQueryRefresh).unref();
  }

  get bytes(): number {
    return [...this.results.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** The results of a query go with its last follower, as its place in the quotas does. */
  remove(follower: Follower): void {
    const { query } = follower.options;
    this.followers.delete(follower);
    for (const other of this.followers) if (other.options.query === query) return;
    for (const [key, result] of this.results) if (result.query === query) this.results.delete(key);
  }

  /** Plans a read if one of the events matters. */
  notice(events: readonly LiveEvent[]): void {
    if (this.isDue) return;
    const queries = new Set([...this.followers].map(({ options }) => options.query));
    const parts = [...queries].flatMap(({ selection }) => selection.parts);
    if (events.some((event) => changesAccess(event) || parts.some((part) => part.isChangedBy(event)))) this.wake();
  }

  readonly wake = (): void => {
    this.isDue = true;
    if (!this.isBusy) void this.run();
  };

  close(): void {
    clearInterval(this.refreshTimer);
  }

  /** Never rejects. The pause is at least as long as the read, so an expensive document leaves time for other work. */
  private async run(): Promise<void> {
    this.isBusy = true;
    await nextTurn();
    while (this.isDue && this.followers.size > 0) {
      this.isDue = false;
      const start = performance.now();
      await this.read().catch((error: Error) => this.recover(error));
      const pause = Math.max(this.options.intervals.liveQueryPause, performance.now() - start);
      await new Promise((resolve) => setTimeout(resolve, pause).unref());
    }
    this.isBusy = false;
  }

  private recover(error: Error): void {
    this.head = null;
    this.failures += 1;
    if (isTemporary(error) && this.failures < ATTEMPTS) this.isDue = true;
    else for (const follower of this.followers) follower.fail(error);
  }

  private async read(): Promise<void> {
    // Those who come later wait for the next read, because this snapshot may be older than their request.
    const followers = [...this.followers];
    const snapshot = this.options.database.snapshot();
    try {
      const [head] = await snapshot.read((tx) => readHeads(tx, [this.options.topicId]));
      if (!head) throw admissionEnded();
      const read: Read = { snapshot, loaders: new Map(), head, events: await this.eventsUntil(head, snapshot) };
      await this.checkAdmissions(followers, read);
      const cohorts = groupBy(
        followers.filter(({ hasLeft }) => !hasLeft),
        ({ options, attributes }) => options.query.key + JSON.stringify(attributes),
      );
      for (const key of this.results.keys()) if (!cohorts.has(key)) this.results.delete(key);
      for (const [key, cohort] of cohorts) {
        await this.update(key, cohort, read);
        await nextTurn();
      }
      this.head = head;
      this.failures = 0;
    } finally {
      await snapshot.release();
    }
  }

  private async eventsUntil(head: TopicHead, snapshot: SnapshotReader): Promise<Read["events"]> {
    const last = this.isRefreshDue ? null : this.head;
    this.isRefreshDue = false;
    if (last?.epoch !== head.epoch || head.head - last.head > MAX_EVENTS) return null;
    if (head.head === last.head && head.mark === last.mark) return [];
    const events = await snapshot.read((tx) => readEventsAfter(tx, new Map([[head.topicId, last.head]]), MAX_EVENTS));
    return events[0] && follows(events[0], last.head, last.mark) ? events : null;
  }

  private async checkAdmissions(followers: readonly Follower[], { events, loaders, snapshot }: Read): Promise<void> {
    const checked = !events || events.some(changesAccess) ? followers : followers.filter((one) => !one.attributes);
    const found = await Promise.all(
      checked.map(({ options }) => this.options.attributesOf(options.context.withLoaders(loaders, snapshot))),
    );
    for (const [index, follower] of checked.entries()) {
      follower.attributes = found[index]!;
      if (!follower.attributes) follower.fail(admissionEnded());
    }
  }

  private async update(
    key: string,
    cohort: readonly Follower[],
    { events, head, loaders, snapshot }: Read,
  ): Promise<void> {
    if (cohort.every(({ hasLeft }) => hasLeft)) return;
    const { options, attributes } = cohort[0]!;
    const result = this.results.get(key) ?? new SharedResult(options.query, this.options.bytesOfNode);
    this.results.set(key, result);
    // A first result also has the changes without an event, such as erased words.
    const isWhole = !events || result.revision === 0 || cohort.some((follower) => follower.isNewTo(result));
    const parts = result.query.selection.parts.filter((part) => isWhole || events.some(part.isChangedBy));
    if (isWhole || parts.length > 0) {
      this.options.counters.liveQueryExecutions += 1;
      const context = options.context.forCohort(attributes!, loaders, snapshot);
      try {
        await result.update(parts, context);
      } catch (error) {
        if (isTemporary(error)) throw error;
        for (const follower of cohort) follower.fail(error as Error);
      }
    }
    for (const follower of cohort) if (follower.send(result, this.wake) && head.ended) follower.complete();
  }
}

function changesAccess({ revokes, rechecks }: LiveEvent): boolean {
  return revokes.length > 0 || rechecks.length > 0;
}
