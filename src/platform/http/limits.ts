import { LIMITS } from "../graphql/limits.js";

/** Limits of connections. Limits of operations are in graphql/limits.ts. */
export const CONNECTION_LIMITS = {
  payloadBytes: LIMITS.payloadBytes,
  /** HTTP requests of an account above `payloadBytes` that may run or wait at once. */
  largeRequestsPerIdentity: 8,
  /** The same for the messages on one socket. */
  largeMessagesPerSocket: 2,
  /**
   * Connections that the system keeps until the server accepts them. When the Wi-Fi of a hall returns, each device opens
   * several. Beyond Node's default of 511, they would be dropped and tried again only after seconds.
   */
  backlog: 4_096,
  headerBytes: 16 * 1024,
  subscriptionsPerSocket: 20,
  /** Before signing in, a socket needs few operations, and each that waits for its turn uses memory. */
  anonymousOperationsPerSocket: 2,
  /** When an account opens one more socket, its oldest socket is closed. */
  socketsPerIdentity: 5,
  /** The same for streams of server-sent events. A shared one carries as many subscriptions as a socket. */
  streamsPerIdentity: 20,
  /**
   * HTTP connections of an account above this number are the first to give way when there are too many. Browsers open up
   * to 6, and a person may use two devices.
   */
  httpPerIdentity: 12,
  /**
   * Each socket has a token bucket: this many messages at once, and `messagesPerMinute` on average. A change of page ends
   * and starts up to twenty subscriptions, and a chair looks into five regions in a row.
   */
  messageBurst: 150,
  messagesPerMinute: 100,
  /** Most bytes that the client has not confirmed yet. A single frame may exceed the limit. */
  windowBytes: 256 * 1024,
  /** Most bytes that wait in the write buffer of a socket. */
  bufferedBytes: 64 * 1024,
  /** A ping is sent after this many bytes, to find out how much the client has read. */
  pingBytes: 32 * 1024,
} as const;

/** Times of connections, in milliseconds. They are part of INTERVALS in server/app.ts, so that tests can set them. */
export const CONNECTION_INTERVALS = {
  /** A request whose headers or body take longer gets status 408. */
  headersTimeout: 5_000,
  requestTimeout: 12_000,
  /**
   * An idle connection is closed after this time. Reverse proxies keep theirs for up to 60 seconds by default. If the
   * server closed them first, a request could arrive at the same moment and fail.
   */
  keepAliveTimeout: 65_000,
  /** When the server stops, it closes a connection that has been idle for this time. A request may be on its way. */
  idleAtStop: 500,
  /** When the server stops, requests that have no response after this time get UNAVAILABLE. */
  finishRequests: 12_000,
  /** How often Node checks for requests that took too long. */
  checkRequests: 1_000,
  /** A socket is closed if the client does not send `connection_init` within this time. */
  initWait: 3_000,
  /** A socket is closed if its client does not sign in within this time. */
  signInWait: 30_000,
  /**
   * How often the server checks whether the sessions of open sockets have ended, and whether their clients read. Every
   * fourth check sends a ping. Every check sends a comment on each stream of server-sent events.
   */
  checkSockets: 3_000,
  /** A socket whose client does not respond to a ping within this time is closed. */
  pongWait: 12_000,
  /**
   * A socket whose client reads nothing for this time is closed with 1013. The client can resume without losing events.
   */
  stalledAfter: 30_000,
};

/** Close codes and reasons. Clients of graphql-ws reconnect after 1012 and 1013, but not after 44xx (except 4403). */
export const CLOSE = {
  restart: [1012, "The server restarts. Connect again and resume."],
  tooSlow: [1013, "The reader was too slow. Connect again and resume."],
  unavailable: [1013, "The server could not check the token right now. Connect again in a moment."],
  badRequest: [4400, "The message is not of the graphql-transport-ws protocol."],
  full: [1013, "The server has no room for clients that are not signed in. Connect again in a moment."],
  notSignedIn: [4401, "This socket has no token. Sign in, and send the token in connection_init.authorization."],
  sessionEnded: [4401, "Your sign-in has ended. Sign in again."],
  badToken: [
    4401,
    "The token in connection_init.authorization does not work. Sign in for a new one and send it as “Bearer …”.",
  ],
  tooManyMessages: [4429, "Too many messages on this socket."],
  tooManyLargeMessages: [4429, "Too many large messages on this socket. Wait for their results."],
  tooManySockets: [4429, "You opened another socket; this was the oldest."],
  tooManyStreams: [4429, "You opened another stream of events; this was the oldest."],
} as const satisfies Record<string, readonly [number, string]>;
