import type { DocumentNode } from "graphql";
import { type AnyVariables, type Client, CombinedError, type TypedDocumentNode } from "urql";
import type { Problem } from "../../../sdk/error-handling.js";
import { LiveStore, type StoreState } from "../../../sdk/store.js";
import { freshRequest } from "./fresh-request.js";
import { noteOutdated } from "./outdated.js";

/** A store of the SDK for the transports of `Api`. */
export class Store<Data, Event = Data> extends LiveStore<Data, Event, DocumentNode> {
  /** Like `subscribe`. The page says so while the store is behind. */
  readonly watch = (listener?: (state: StoreState<Data>) => void): (() => void) => {
    const note = (): void => noteOutdated(this, this.getState().isBehind);
    const unsubscribe = this.subscribe(() => {
      note();
      listener?.(this.getState());
    });
    watched.set(note, this);
    return () => {
      watched.delete(note);
      unsubscribe();
      note();
    };
  };
}

const watched = new Map<unknown, Pick<Store<unknown>, "getState" | "reload">>();

/** Starts the stores of the page again that have ended, for example with the admission. */
export function reloadEndedStores(): void {
  for (const store of watched.values()) if (store.getState().ended) store.reload();
}

/**
 * Sends the query of a store. Returns the data as the server has sent it, because the cache may have the cursor of another
 * query.
 */
export function ask<Data, Variables extends AnyVariables>(
  client: Client,
  query: TypedDocumentNode<Data, Variables>,
  variables: NoInfer<Variables>,
  signal: AbortSignal,
): Promise<Data> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const unsubscribe = (): void => running.unsubscribe();
    const running = client
      .executeQuery(freshRequest(query, variables), { requestPolicy: "network-only", isOfStore: true })
      .subscribe(({ data, error, extensions, stale }) => {
        const response = (extensions?.["response"] ?? (stale ? null : data)) as Data | null;
        if (!error && !response) return;
        queueMicrotask(unsubscribe);
        if (error) reject(error);
        else resolve(response!);
      });
    signal.addEventListener("abort", unsubscribe);
  });
}

/** Returns the problem of a store in the form in which urql reports it. */
export function errorOf(problem: Problem | null): CombinedError | undefined {
  if (!problem) return undefined;
  const { cause } = problem;
  return cause instanceof CombinedError
    ? cause
    : new CombinedError({ graphQLErrors: Array.isArray(cause) ? cause : [] });
}
