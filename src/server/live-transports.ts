import type { ExecutionArgs } from "graphql";
import type { Config } from "../config.js";
import type { Hub } from "../event-log/hub.js";
import { subscribeToEvents } from "../event-log/subscribe.js";
import type { Sink } from "../event-log/subscription.types.js";
import { maskAll } from "../platform/graphql/errors.js";
import { EventStreams, type EventStreamsOptions } from "../platform/http/event-streams.js";
import { LiveConnections } from "../platform/http/live-connections.js";
import { Sockets, type SocketsOptions } from "../platform/http/sockets.js";
import type { Infrastructure } from "./infrastructure.js";

/** Connects WebSockets and server-sent events to the hub. */
export function liveTransports(
  { maxSockets }: Config,
  { signIns }: Infrastructure,
  hub: Hub,
  common: Omit<SocketsOptions & EventStreamsOptions, "liveConnections" | "endedSessions" | "subscribe">,
): { sockets: Sockets; streams: EventStreams; connections: LiveConnections } {
  const endedSessions = (ids: readonly string[]): Promise<string[]> => signIns.endedSessions(ids);
  const liveConnections = new LiveConnections({ ...common, maximum: maxSockets, endedSessions });
  signIns.onSessionsEnded((ids) => liveConnections.endSessions(ids));
  const subscribe = (args: ExecutionArgs, sink: Sink): ReturnType<typeof subscribeToEvents> =>
    subscribeToEvents(args, sink, { hub, maskErrors: (errors) => maskAll(errors, common.mask) });
  const options = { ...common, liveConnections, endedSessions, subscribe };
  return { sockets: new Sockets(options), streams: new EventStreams(options), connections: liveConnections };
}
