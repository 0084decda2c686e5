import type { Logger } from "pino";
import { FeedService, OPEN_VOTE_KINDS, VOTE_KINDS } from "../domain/feed/feed.service.js";
import type { DeliveryObserver } from "../event-log/cohort.js";
import { Hub } from "../event-log/hub.js";
import type { Services } from "../platform/graphql/context.js";
import type { Infrastructure } from "./infrastructure.js";

interface HubSettings {
  readonly intervals: { readonly pollEvents: number; readonly recheckSubscribers: number };
  readonly log: Logger;
  readonly onDelivery: DeliveryObserver | undefined;
}

/** Creates the hub of the subscriptions, and tells it which events may wait, and for whom they must not. */
export function createHub(
  { journal, transport }: Infrastructure,
  services: Services,
  { intervals, log, onDelivery }: HubSettings,
): Hub {
  const feed = services.get(FeedService);
  return new Hub(journal, transport, {
    pollMilliseconds: intervals.pollEvents,
    recheckMilliseconds: intervals.recheckSubscribers,
    ringSize: 256,
    pageSize: 200,
    maxCatchUps: 8,
    kindsThatMayWait: VOTE_KINDS,
    priorityKinds: OPEN_VOTE_KINDS,
    hasPriority: ({ viewerRole }) => viewerRole === "STAFF",
    maxRenderedBytes: 32 * 1024 * 1024,
    recheck: (requests) => feed.recheck(requests),
    onDelivery,
    onError: (error) => log.error({ err: error }, "reading the event log failed; retrying"),
  });
}
