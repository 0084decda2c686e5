import type { ExecutionArgs } from "graphql";
import type { Database } from "../../platform/database/database.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError, retryAfterSeconds } from "../../platform/graphql/errors.js";
import type { Hub } from "../hub.js";
import type { Subscriber } from "../subscriber.js";
import type { SubscriptionEnd } from "../subscription-end.js";
import type { CohortSelector, EventFilter, Sink, SubscriptionGrant } from "../subscription.types.js";
import { type Encodings, Follower } from "./follower.js";
import { type LIVE_QUERY_INTERVALS, LIVE_QUERY_LIMITS } from "./limits.js";
import { LiveDocument } from "./live-document.js";
import { ReadQueue } from "./read-queue.js";
import { Selection } from "./selection.js";
import type { LiveQuery } from "./shared-result.js";
import type { LiveQueryTerms } from "./source.js";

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
  follow(terms: LiveQueryTerms, { args, documentKey, sink, accepts }: LiveQueryRequest): SubscriptionEnd {
    const { principalId, topic } = terms.grant;
    const commonKey = `${terms.objectId} ${documentKey}`;
    const query = this.queryFor(commonKey, terms, args);
    const context = args.contextValue as Context;
    const isPaced = terms.pacesWholeResults === true && !accepts.patches;
    const { counters } = this.hub;
    const follower = new Follower({ query, accountId: principalId, context, sink, accepts, isPaced, counters });
    const key = this.documents.get(commonKey)?.hasRoomFor(follower) === false ? query.key : commonKey;
    const releases: (() => unknown)[] = [];
    const leave = (): void => {
      follower.hasLeft = true;
      for (const release of releases.splice(0)) release();
    };
    follower.end.leave = leave;
    try {
      releases.push(this.ofAccounts.take(principalId, query));
      const isReserved = this.ofAccounts.countOf(principalId) <= LIVE_QUERY_LIMITS.reservedPerAccount;
      releases.push(this.ofTopics.take(topic.topicId, query, isReserved));
      releases.push(this.add(follower, key, terms));
      const subscriber = this.joinHub(follower, key, terms.grant);
      releases.push(() => subscriber.leave());
      releases.push(sink.whenClosed(leave));
    } catch (error) {
      leave();
      throw withoutCursor(error as Error);
    }
    // The admission or the connection may have ended already.
    if (follower.hasLeft) leave();
    return follower.end;
  }

  private queryFor(
    documentKey: string,
    { grant, info, changeRule, adviceFor }: LiveQueryTerms,
    { schema, variableValues }: ExecutionArgs,
  ): LiveQuery {
    // Coerced variables have the order of their definitions, and lack those that the operation does not declare.
    const key = `${documentKey} ${JSON.stringify(info.variableValues)}`;
    const running = this.ofTopics.find(grant.topic.topicId, key);
    return running ?? { key, schema, variableValues, selection: new Selection(info, changeRule, adviceFor) };
  }

  /** Returns a function that removes the follower. */
  private add(follower: Follower, key: string, { grant, attributesOf, readTopics }: LiveQueryTerms): () => void {
    const { database, intervals, hub, queue } = this;
    const bytesOfNode = (): number => [...this.documents.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    const options = {
      topicId: grant.topic.topicId,
      attributesOf,
      readTopics,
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
      document.remove(follower);
      if (document.followers.size > 0) return;
      document.close();
      this.documents.delete(key);
    };
  }

  /** The hub reports the end of the admission and of the topic, and a restored database. */
  private joinHub(follower: Follower, key: string, grant: SubscriptionGrant): Subscriber {
    return this.hub.join({ ...grant, filter: NO_EVENTS }, NO_RENDERING, NO_SINK, {
      // The read sends the last result, and then completes the subscription.
      complete: () => this.documents.get(key)?.wake(),
      fail: (error) => follower.fail(withoutCursor(error)),
    });
  }
}

/** A follower has no cursor that could be wrong. It only needs to subscribe again. */
function withoutCursor(error: Error): Error {
  const code = error instanceof RequestError && error.extensions["code"];
  if (code !== "EPOCH_CHANGED" && code !== "CURSOR_EXPIRED") return error;
  const message = "The server has lost its place in the events. Subscribe again.";
  return new RequestError("UNAVAILABLE", message, { retryAfterSeconds: retryAfterSeconds() });
}

/** Limits the different live queries of each owner. Another follower of a running query always fits. */
class QueryQuota {
  private readonly owners = new Map<string, Map<string, { readonly query: LiveQuery; followers: number }>>();

  constructor(
    private readonly limit: number,
    private readonly ownerName: string,
  ) {}

  find(ownerId: string, key: string): LiveQuery | undefined {
    return this.owners.get(ownerId)?.get(key)?.query;
  }

  countOf(ownerId: string): number {
    return this.owners.get(ownerId)?.size ?? 0;
  }

  /** Returns a function that gives the place back. */
  take(ownerId: string, query: LiveQuery, isReserved = false): () => void {
    const { limit, ownerName, owners } = this;
    if (!owners.has(ownerId)) owners.set(ownerId, new Map());
    const running = owners.get(ownerId)!;
    if (!isReserved && !running.has(query.key) && running.size >= limit) {
      const message = `${ownerName} can have at most ${limit} live queries with different documents or variables. End one first.`;
      throw new RequestError("LIMIT_EXCEEDED", message, { limit });
    }
    const use = running.get(query.key) ?? { query, followers: 0 };
    running.set(query.key, use);
    use.followers += 1;
    return () => {
      use.followers -= 1;
      if (use.followers === 0) running.delete(query.key);
      if (running.size === 0) owners.delete(ownerId);
    };
  }
}
