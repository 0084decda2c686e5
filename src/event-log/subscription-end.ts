import type { SubscriptionControl } from "./subscription.types.js";

type Done = IteratorResult<never, undefined>;

/**
 * The iterator that graphql-ws receives. It yields nothing, because the hub writes events to the socket directly. It
 * ends when the subscription completes and throws when the subscription fails.
 */
export class SubscriptionEnd implements AsyncIterableIterator<never>, SubscriptionControl {
  private readonly end = Promise.withResolvers<Done>();
  /** Called when the client or graphql-ws ends the subscription. */
  leave: () => unknown = () => undefined;

  constructor() {
    this.end.promise.catch(() => undefined); // prevents an unhandled rejection if it fails before it is iterated
  }

  complete(): void {
    this.end.resolve({ done: true, value: undefined });
  }

  fail(error: Error): void {
    this.end.reject(error);
  }

  next(): Promise<Done> {
    return this.end.promise;
  }

  async return(): Promise<Done> {
    this.leave();
    this.complete();
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
