import type { ExecutionArgs } from "graphql";
import type { Database } from "../../platform/database/database.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError, retryAfterSeconds } from "../../platform/graphql/errors.js";
import type { Hub } from "../hub.js";
import type { SubscriptionEnd } from "../subscription-end.js";
import type { CohortSelector, EventFilter, Sink, SubscriptionGrant } from "../subscription.types.js";
import { type Encodings, Follower } from "./follower.js";
import { type LIVE_QUERY_INTERVALS, LIVE_QUERY_LIMITS } from "./limits.js";
import { LiveDocument } from "./live-document.js";
import { MovingFollower } from "./moving-follower.js";
import { Outlet } from "./outlet.js";
import { Placement } from "./placement.js";
import { QueryQuota } from "./query-quota.js";
import { ReadQueue } from "./read-queue.js";
import { Selection, type SelectionTerms } from "./selection.js";
import type { LiveQuery } from "./shared-result.js";
import type { LiveQueryTerms, MovingQueryTerms, ObjectTerms, Scope } from "./source.js";

export interface LiveQueryRequest {
  readonly args: ExecutionArgs;
  /** Identifies the document and the operation. */
  readonly documentKey: string;
  readonly sink: Sink;
  readonly accepts: Encodings;
}

// The hub sends nothing to a follower, so it has nothing to render and never waits for the client.
const NO_RENDERING: CohortSelector = { cohortFor: () => ({ key: "live query", render: async () => "" }) };
const NO_EVENTS: EventFilter = { key: "none", condition: { sql: "false", values: [] }, select: () => [] };
const NO_SINK: Sink = {
  isReady: () => true,
  write: () => true,
  whenReady: () => undefined,
  whenClosed: () => () => undefined,
};

/** All live queries of this node: subscriptions that send an object instead of its events. */
export class LiveQueries {
  private readonly documents = new Map<string, LiveDocument>();
  private readonly placements = new Map<string, Placement>();
  private readonly ofAccounts = new QueryQuota(LIVE_QUERY_LIMITS.differentPerAccount, "One account");
  private readonly ofTopics = new QueryQuota(LIVE_QUERY_LIMITS.differentPerTopic, "One round table");
  private readonly queue: ReadQueue;

  constructor(
    private readonly hub: Hub,
    private readonly database: Database,
    private readonly intervals: typeof LIVE_QUERY_INTERVALS,
  ) {
    this.queue = new ReadQueue(intervals.liveQueryBurst);
  }

  /** Throws a `RequestError` if the subscription is refused. */
  follow(terms: LiveQueryTerms | MovingQueryTerms, request: LiveQueryRequest): SubscriptionEnd {
    return "scope" in terms ? this.followPerson(terms, request) : this.followObject(terms, request);
  }

  private followObject(terms: LiveQueryTerms, request: LiveQueryRequest): SubscriptionEnd {
    const { args, documentKey, sink, accepts } = request;
    const { principalId: accountId, topic } = terms.grant;
    const key = queryKey(terms.objectId, terms, request);
    const query = this.ofTopics.find(topic.topicId, key) ?? newQuery(key, args, new Selection(terms));
    const outlet = new Outlet(sink, this.hub.counters, terms.pacesWholeResults === true && !accepts.patches);
    const context = args.contextValue as Context;
    const follower = new Follower({ query, accountId, context, outlet, receives: accepts });
    holdUntilEnd(follower.end, [
      () => this.ofAccounts.take(accountId, query),
      ...this.stepsToAttach(follower, terms, documentKey),
      () => sink.whenClosed(() => follower.end.leave()),
    ]);
    return follower.end;
  }

  /** The query keeps its place in the account's quota through all moves. */
  private followPerson(terms: MovingQueryTerms, request: LiveQueryRequest): SubscriptionEnd {
    const { args, documentKey, sink } = request;
    const { accountId, scope } = terms;
    const query = newQuery(queryKey(scope.id, terms, request), args, new Selection(terms, terms.objectField));
    const moving = new MovingFollower({
      terms,
      context: args.contextValue as Context,
      sink,
      counters: this.hub.counters,
      queryAt: (object) => (object && this.ofTopics.find(object.grant.topic.topicId, query.key)) ?? query,
      attach: (follower, object) => holdUntilEnd(follower.end, this.stepsToAttach(follower, object, documentKey)),
      onDisplaced: () => this.placements.get(scope.id)?.wake(),
    });
    holdUntilEnd(moving.end, [
      () => this.ofAccounts.take(accountId, query),
      () => this.place(moving, scope),
      () => sink.whenClosed(() => moving.end.leave()),
    ]);
    return moving.end;
  }

  private stepsToAttach(follower: Follower, object: ObjectTerms, documentKey: string): Step[] {
    const { query, accountId } = follower.options;
    const commonKey = `${object.objectId} ${documentKey}`;
    const hasRoom = this.documents.get(commonKey)?.hasRoomFor(follower) !== false;
    const key = hasRoom ? commonKey : `${object.objectId} ${query.key}`;
    const isReserved = (): boolean => this.ofAccounts.countOf(accountId) <= LIVE_QUERY_LIMITS.reservedPerAccount;
    return [
      () => this.ofTopics.take(object.grant.topic.topicId, query, isReserved()),
      () => this.add(follower, key, object),
      () => this.joinHub(follower, key, object.grant),
    ];
  }

  /** Returns a function that removes the follower. */
  private place(follower: MovingFollower, scope: Scope): () => void {
    const placement = this.placements.get(scope.id) ?? new Placement(scope, this.hub, this.database, this.intervals);
    this.placements.set(scope.id, placement);
    placement.followers.add(follower);
    placement.wake();
    return () => {
      follower.leave();
      placement.followers.delete(follower);
      if (placement.followers.size > 0) return;
      placement.close();
      this.placements.delete(scope.id);
    };
  }

  /** Returns a function that removes the follower. */
  private add(follower: Follower, key: string, { grant, attributesOf, readTopics, own }: ObjectTerms): () => void {
    const { database, intervals, hub, queue } = this;
    const bytesOfNode = (): number => [...this.documents.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    const options = {
      topicId: grant.topic.topicId,
      attributesOf,
      readTopics,
      own,
      database,
      intervals,
      bytesOfNode,
      hub,
      queue,
    };
    const document = this.documents.get(key) ?? new LiveDocument(options);
    this.documents.set(key, document);
    document.followers.add(follower);
    document.wake();
    return () => {
      follower.hasLeft = true;
      document.remove(follower);
      if (document.followers.size > 0) return;
      document.close();
      this.documents.delete(key);
    };
  }

  /** The hub reports the end of the admission and of the topic, and a restored database. */
  private joinHub(follower: Follower, key: string, grant: SubscriptionGrant): () => void {
    const subscriber = this.hub.join({ ...grant, filter: NO_EVENTS }, NO_RENDERING, NO_SINK, {
      // The read sends the last result, and then completes the subscription.
      complete: () => this.documents.get(key)?.wake(),
      fail: (error) => follower.fail(withoutCursor(error)),
    });
    return () => void subscriber.leave();
  }
}

/** Coerced variables have the order of their definitions, and lack those that the operation does not declare. */
function queryKey(id: string, { info }: SelectionTerms, { documentKey }: LiveQueryRequest): string {
  return `${id} ${documentKey} ${JSON.stringify(info.variableValues)}`;
}

function newQuery(key: string, { schema, variableValues }: ExecutionArgs, selection: Selection): LiveQuery {
  return { key, schema, variableValues, selection };
}

/** Takes something that a subscription needs, and returns a function that gives it back. */
type Step = () => () => void;

/** Takes the steps, and undoes them when the subscription ends or one of them throws. */
function holdUntilEnd(end: SubscriptionEnd, steps: readonly Step[]): void {
  const releases: (() => void)[] = [];
  let hasLeft = false;
  end.leave = () => {
    hasLeft = true;
    for (const release of releases.splice(0)) release();
  };
  try {
    for (const step of steps) releases.push(step());
  } catch (error) {
    end.leave();
    throw withoutCursor(error as Error);
  }
  // The admission or the connection may have ended already.
  if (hasLeft) end.leave();
}

/** A follower has no cursor that could be wrong. It only needs to subscribe again. */
function withoutCursor(error: Error): Error {
  const code = error instanceof RequestError && error.extensions["code"];
  if (code !== "EPOCH_CHANGED" && code !== "CURSOR_EXPIRED") return error;
  const message = "The server has lost its place in the events. Subscribe again.";
  return new RequestError("UNAVAILABLE", message, { retryAfterSeconds: retryAfterSeconds() });
}
