/**
 * The messages between the runner and its child processes (over IPC). All times are CLOCK_MONOTONIC nanoseconds in
 * decimal digits.
 */

/** Commands for a server. */
export type ServerCommand =
  /** Sends `count` events in one tick. `text` is the number of characters in each; the default is a small event. */
  | { readonly do: "emit"; readonly count: number; readonly text?: number }
  | { readonly do: "usage"; readonly gc: boolean }
  | { readonly do: "startProfile" }
  | { readonly do: "saveProfile"; readonly file: string }
  /** Removes everything that the server created outside of its process, because it will be stopped. */
  | { readonly do: "close" };

export interface Emitted {
  /** The time from which the events count as sent. For Rotunda: when COMMIT had returned. */
  readonly at: string;
}

export interface Usage {
  /** CPU microseconds since the start of the process. */
  readonly user: number;
  readonly system: number;
  /** Resident bytes. */
  readonly rss: number;
  /** Bytes of JavaScript objects, including buffers outside of the heap. Exact only after garbage collection. */
  readonly inUse: number;
}

/** Commands for the sink, the process with the client sockets. */
export type SinkCommand =
  /** Opens `count` more sockets and subscribes each to the topic. Returns when all have subscribed. */
  | {
      readonly do: "connect";
      readonly port: number;
      readonly path: string;
      readonly count: number;
      /** Default: `TOPIC_ID`. */
      readonly topicId?: string;
    }
  /** Returns when every socket that reads has received `event` events since it was opened. */
  | { readonly do: "await"; readonly event: number }
  /** The last `count` sockets stop reading. */
  | { readonly do: "pause"; readonly count: number }
  | { readonly do: "resume" }
  /** Returns when each event from number `from` on reached the first and the last socket. */
  | { readonly do: "times"; readonly from: number }
  | { readonly do: "counts" }
  /** Starts to record when each event reaches each socket. */
  | { readonly do: "record" }
  /** Returns the recorded delays of the events from number `from` on. `since` has the start time of each event. */
  | { readonly do: "delays"; readonly from: number; readonly since: readonly string[] }
  | { readonly do: "disconnect" };

/** Milliseconds. */
export interface Delays {
  readonly deliveries: number;
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

/** When an event reached the first and the last socket. */
export interface ArrivalTimes {
  readonly first: string;
  readonly last: string;
}

export interface SinkCounts {
  readonly sockets: number;
  readonly frames: number;
  readonly bytes: number;
  /** Frames of the socket that has received the fewest, and of the one with the most. */
  readonly fewestFrames: number;
  readonly mostFrames: number;
  /** Frames of each paused socket. */
  readonly pausedFrames: readonly number[];
  /** Why sockets were closed. */
  readonly closeReasons: readonly string[];
  /** CPU microseconds of the sink itself. */
  readonly cpu: number;
}

/** Commands for the client that stops reading. Each returns a `StalledClientStatus`. */
export type StalledClientCommand =
  | { readonly do: "connect"; readonly port: number; readonly path: string }
  | { readonly do: "stop" }
  /** Reads again. `reconnect`: first drops the connection with all unread data. */
  | { readonly do: "resume"; readonly reconnect: boolean }
  | { readonly do: "status" }
  | { readonly do: "disconnect" };

export interface StalledClientStatus {
  /** The number of received events. */
  readonly events: number;
  /** The `seq` of the newest event. */
  readonly lastSeq: number;
  /** How often the client reconnected with its cursor. */
  readonly reconnects: number;
  /** Errors, such as events that were missing, repeated or in the wrong order. */
  readonly faults: readonly string[];
  /** Why connections ended. */
  readonly closeReasons: readonly string[];
}

/** A command for a child process. The response has the same `id`. */
export interface CommandMessage<T> {
  readonly id: number;
  readonly command: T;
}

export type ChildMessage =
  | { readonly ready: true; readonly port: number }
  | { readonly failed: string }
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: string };

/** A command for the load generator: sends all requests over persistent connections. */
export interface LoadCommand {
  readonly port: number;
  readonly requests: readonly GraphqlRequest[];
  /** How often all requests are sent. */
  readonly repeat: number;
  /** The number of parallel requests. Each uses its own connection. */
  readonly concurrency: number;
  /** Text that every response must contain. */
  readonly expectedText: string;
}

export interface GraphqlRequest {
  readonly token?: string | undefined;
  readonly query: string;
  readonly operationName: string;
  readonly variables: object;
}

export interface LoadResult {
  readonly requests: number;
  readonly seconds: number;
  /** Milliseconds. */
  readonly p50: number;
  readonly p99: number;
}
