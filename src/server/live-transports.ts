import type { Config } from "../config.js";
import type { Hub } from "../event-log/hub.js";
import type { LIVE_QUERY_INTERVALS } from "../event-log/live-queries/limits.js";
import { LiveQueries } from "../event-log/live-queries/live-queries.js";
import { subscribeToEvents, type SubscriptionArgs } from "../event-log/subscribe.js";
import type { Sink } from "../event-log/subscription.types.js";
import { maskAll } from "../platform/graphql/errors.js";
import { EventStreams, type EventStreamsOptions } from "../platform/http/event-streams.js";
import { LiveConnections } from "../platform/http/live-connections.js";
import { Sockets, type SocketsOptions } from "../platform/http/sockets.js";
import type { Infrastructure } from "./infrastructure.js";

/** Connects WebSockets and server-sent events to the hub. */
export function liveTransports(
  { maxSockets }: Config,
  { signIns, database }: Infrastructure,
  hub: Hub,
  common: Omit<SocketsOptions & EventStreamsOptions, "liveConnections" | "endedSessions" | "subscribe"> & {
    readonly intervals: typeof LIVE_QUERY_INTERVALS;
  },
): { sockets: Sockets; streams: EventStreams; connections: LiveConnections } {
  const endedSessions = (ids: readonly string[]): Promise<string[]> => signIns.endedSessions(ids);
  const liveConnections = new LiveConnections({ ...common, maximum: maxSockets, endedSessions });
  signIns.onSessionsEnded((ids) => liveConnections.endSessions(ids));
  const liveQueries = new LiveQueries(hub, database, common.intervals);
  const subscribe = (args: SubscriptionArgs, sink: Sink): ReturnType<typeof subscribeToEvents> =>
    subscribeToEvents(args, sink, { hub, liveQueries, maskErrors: (errors) => maskAll(errors, common.mask) });
  const options = { ...common, liveConnections, endedSessions, subscribe };
  return { sockets: new Sockets(options), streams: new EventStreams(options), connections: liveConnections };
}
