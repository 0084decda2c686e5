import { EventEmitter } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Database, SnapshotReader } from "../../platform/database/database.js";
import { isTemporary } from "../../platform/database/errors.js";
import type { Loaders } from "../../platform/graphql/context.js";
import type { Hub } from "../hub.js";
import { changesAccess, type LiveEvent, type TopicHead } from "../live-event.js";
import { admissionEnded } from "../subscriber.js";
import type { Follower } from "./follower.js";
import { type LIVE_QUERY_INTERVALS, LIVE_QUERY_SHARES, READ_ATTEMPTS } from "./limits.js";
import type { Payer, ReadQueue } from "./read-queue.js";
import { SharedResult } from "./shared-result.js";
import type { ObjectTerms } from "./source.js";
import { TopicPositions } from "./topic-positions.js";

export interface LiveDocumentOptions extends Pick<ObjectTerms, "attributesOf" | "readTopics" | "own"> {
  readonly topicId: string;
  readonly database: Database;
  readonly hub: Hub;
  readonly queue: ReadQueue;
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
  private readonly positions: TopicPositions;
  /** Emits "close", so that the queue forgets a read that waits. */
  private readonly lifetime = new EventEmitter();
  private isRefreshDue = false;
  private isDue = false;
  private isBusy = false;
  private failures = 0;

  constructor(private readonly options: LiveDocumentOptions) {
    this.positions = new TopicPositions(options.hub, (event) => this.notice(event));
    this.refreshTimer = setInterval(() => {
      this.isRefreshDue = true;
      this.wake();
    }, options.intervals.liveQueryRefresh).unref();
  }

  get bytes(): number {
    return [...this.results.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** An account can bring only one set of variables, so that it cannot make everybody's reads long. */
  hasRoomFor({ options: { query, accountId } }: Follower): boolean {
    const all = [...this.followers].map(({ options }) => options);
    return all.some((other) => other.query === query) || all.every((other) => other.accountId !== accountId);
  }

  /** The results of a query go with its last follower, as its place in the quotas does. */
  remove(follower: Follower): void {
    const { query } = follower.options;
    this.followers.delete(follower);
    for (const other of this.followers) if (other.options.query === query) return;
    for (const [key, result] of this.results) if (result.query === query) this.results.delete(key);
  }

  readonly wake = (): void => {
    this.isDue = true;
    if (!this.isBusy) void this.run();
  };

  close(): void {
    clearInterval(this.refreshTimer);
    this.positions.moveTo([]);
    this.lifetime.emit("close");
  }

  /** Plans a read if the event matters. */
  private notice(event: LiveEvent | null): void {
    if (this.isDue) return;
    const parts = [...this.results.values()].flatMap(({ query }) => query.selection.parts);
    if (!event || this.changesPersonal(event) || parts.some((part) => part.isChangedBy(event))) this.wake();
  }

  /** Whether the event can change what is read for each follower: the admission or the own data. */
  private changesPersonal(event: LiveEvent): boolean {
    return changesAccess(event) || this.options.own?.isChangedBy(event) === true;
  }

  /** Never rejects. */
  private async run(): Promise<void> {
    this.isBusy = true;
    await nextTurn();
    while (this.isDue && this.followers.size > 0) {
      const { queue, intervals } = this.options;
      await queue.run(this.payer(), this.lifetime, () => this.read().catch((error: Error) => this.recover(error)));
      await new Promise((resolve) => setTimeout(resolve, intervals.liveQueryPause).unref());
    }
    this.isBusy = false;
  }

  private payer(): Payer {
    const accountIds = [...new Set([...this.followers].map(({ options }) => options.accountId))];
    const isShared = accountIds.length >= LIVE_QUERY_SHARES.peopleOfSharedDocument;
    return isShared ? { topicId: this.options.topicId } : { accountId: accountIds[0]! };
  }

  private recover(error: Error): void {
    this.positions.moveTo([]);
    this.failures += 1;
    if (isTemporary(error) && this.failures < READ_ATTEMPTS) this.isDue = true;
    else for (const follower of this.followers) follower.fail(error);
  }

  private async read(): Promise<void> {
    // Those who come later wait for the next read, because this snapshot may be older than their request.
    const followers = [...this.followers];
    this.isDue = false;
    if (followers.length === 0) return;
    const snapshot = this.options.database.snapshot();
    try {
      const heads = await snapshot.read(this.options.readTopics);
      const head = heads.find(({ topicId }) => topicId === this.options.topicId);
      if (!head) throw admissionEnded();
      const isRefresh = this.isRefreshDue;
      this.isRefreshDue = false;
      const events = isRefresh ? null : await this.positions.eventsUntil(heads, snapshot);
      const read: Read = { snapshot, loaders: new Map(), head, events };
      await this.checkAdmissions(followers, read);
      await this.updateOwnData(followers, read);
      const cohorts = Map.groupBy(
        followers.filter(({ hasLeft }) => !hasLeft),
        ({ options, attributes }) => options.query.key + JSON.stringify(attributes),
      );
      for (const key of this.results.keys()) if (!cohorts.has(key)) this.results.delete(key);
      for (const [key, cohort] of cohorts) {
        await this.update(key, cohort, read);
        await nextTurn();
      }
      this.positions.moveTo(heads);
      this.failures = 0;
    } finally {
      // The document may have been closed during the read.
      if (this.followers.size === 0) this.positions.moveTo([]);
      await snapshot.release();
    }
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

  private async updateOwnData(followers: readonly Follower[], { events, snapshot }: Read): Promise<void> {
    const { own } = this.options;
    const mayHaveChanged = !events || events.some((event) => this.changesPersonal(event));
    const due = followers.filter(
      ({ personal, hasLeft }) => personal && !hasLeft && (mayHaveChanged || personal.lacksOwn),
    );
    if (due.length === 0) return;
    const accountIds = due.map(({ options }) => options.accountId);
    const found = own && (await snapshot.read((tx) => own.read(tx, accountIds)));
    await Promise.all(
      due.map((follower) =>
        follower
          .personal!.setOwn(found?.get(follower.options.accountId) ?? null)
          .catch((error: Error) => follower.fail(error)),
      ),
    );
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
      this.options.hub.counters.liveQueryExecutions += 1;
      const context = options.context.forCohort(attributes!, loaders, snapshot);
      context.rows.giveWay();
      try {
        await result.update(parts, context);
      } catch (error) {
        if (isTemporary(error)) throw error;
        for (const follower of cohort) follower.fail(error as Error);
      }
    }
    for (const follower of cohort)
      // A person stays at an object that has ended until the placement moves them.
      if (follower.send(result, this.wake) && head.ended && !follower.personal) follower.complete();
    result.forgetFramed();
  }
}
