import type { Client, FormattedExecutionResult, Sink, SubscribePayload } from "graphql-ws";
import { type Problem, problemOf } from "./error-handling.js";
import type { LiveClientSettings } from "./live-client.js";
import { isStartingResumable } from "./resumable-start.js";
import { isLiveQuery } from "./retries.js";
import { jitter } from "./timers.js";

type Backoff = NonNullable<LiveClientSettings["backoff"]>;
type ResultSink = Sink<FormattedExecutionResult<Record<string, unknown>, unknown>>;

/**
 * Makes a client of `createLiveClient` subscribe again where graphql-ws gives up: once with a new token after close code 4401,
 * and for a live query after `UNAVAILABLE`. Apollo Client, urql and Relay do neither.
 */
export function keepSubscribed(client: Client, backoff: Backoff = { from: 500, to: 10_000 }): void {
  const plain = { ...client };
  const waiting = new Set<KeptSubscription>();
  client.subscribe = (payload, sink) => {
    if (isStartingResumable(payload)) return plain.subscribe(payload, sink);
    const subscription = new KeptSubscription(plain, payload, sink as ResultSink, backoff, waiting);
    return () => subscription.stop();
  };
  // That of graphql-ws does not call the replaced `subscribe`.
  client.iterate = (payload) => iteratorOf((sink) => client.subscribe(payload, sink));
  client.dispose = () => {
    for (const subscription of waiting) subscription.stop();
    return plain.dispose();
  };
}

class KeptSubscription {
  private unsubscribe: () => void = () => undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private failures = 0;
  private isStopped = false;
  /** The close event that has asked for a new token, until a connection with that token works. */
  private refusal: unknown = null;
  private readonly stopListening: () => void;

  constructor(
    private readonly client: Client,
    private readonly payload: SubscribePayload,
    private readonly sink: ResultSink,
    private readonly backoff: Backoff,
    /** The subscriptions that wait for their next attempt, of which graphql-ws knows nothing. */
    private readonly waiting: Set<KeptSubscription>,
  ) {
    // Over server-sent events, the acknowledgement does not come from the server.
    this.stopListening = client.on("message", ({ type }) => {
      if (String(type) !== "connection_ack") this.refusal = null;
    });
    this.start();
  }

  stop(): void {
    this.isStopped = true;
    this.stopListening();
    this.unsubscribe();
    clearTimeout(this.timer);
    // graphql-ws completes all others.
    if (this.waiting.delete(this)) queueMicrotask(() => this.sink.complete());
  }

  private start(): void {
    this.waiting.delete(this);
    let isReplaced = false;
    const replace = (error: unknown): boolean => (isReplaced = this.startAgainAfter(problemOf(error)));
    this.unsubscribe = this.client.subscribe(this.payload, {
      next: (message) => {
        // A subscription that cannot start sends its errors as a result, and then completes.
        if (isReplaced || (message.errors && !message.data && replace(message.errors))) return;
        this.failures = 0;
        this.sink.next(message);
      },
      error: (error) => {
        if (isReplaced || replace(error)) return;
        this.stopListening();
        // The close event says why the session has ended.
        this.sink.error(problemOf(error).code === "SIGNED_OUT" ? (this.refusal ?? error) : error);
      },
      complete: () => {
        if (isReplaced) return;
        this.stopListening();
        this.sink.complete();
      },
    });
  }

  /** Returns false if the problem ends the subscription. */
  private startAgainAfter({ code, cause, retryAfter }: Problem): boolean {
    const needsToken = code === "CLOSE_4401" && this.refusal === null;
    // After a renewal has failed, graphql-ws closes the socket with 4005, and may take that for the end of its next one.
    const isTemporary = code === "CLOSE_4005" || (code === "UNAVAILABLE" && isLiveQuery(this.payload));
    if (this.isStopped || !(needsToken || isTemporary)) return false;
    if (needsToken) this.refusal = cause;
    const delay = needsToken ? 0 : retryAfter + jitter(this.backoff, (this.failures += 1));
    // Without this, graphql-ws would keep its next connection open for the subscription that has failed.
    this.unsubscribe();
    this.unsubscribe = () => undefined;
    this.waiting.add(this);
    this.timer = setTimeout(() => this.start(), delay);
    return true;
  }
}

/** Subscribes at once, and keeps the results until they are read. */
function iteratorOf<Result>(subscribe: (sink: Sink<Result>) => () => void): AsyncIterableIterator<Result> {
  const results: Result[] = [];
  let end: { readonly error?: unknown } | undefined;
  let wake = (): void => undefined;
  const finish = (how: NonNullable<typeof end>): void => {
    end ??= how;
    wake();
  };
  const unsubscribe = subscribe({
    next: (result) => {
      results.push(result);
      wake();
    },
    error: (error) => finish({ error }),
    complete: () => finish({}),
  });
  async function* read(): AsyncGenerator<Result, void> {
    while (results.length > 0 || !end) {
      if (results.length > 0) yield results.shift()!;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
    if ("error" in end) throw end.error;
  }
  // Those of a generator would wait for the next result.
  const leave = (how: NonNullable<typeof end>): Promise<IteratorResult<Result>> => {
    finish(how);
    unsubscribe();
    return Promise.resolve({ done: true, value: undefined });
  };
  return Object.assign(read(), { return: () => leave({}), throw: (error: unknown) => leave({ error }) });
}
