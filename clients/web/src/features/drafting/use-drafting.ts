import { useMemo } from "react";
import type { CombinedError } from "urql";
import { LiveTextDocument } from "../../api/generated/drafting.js";
import type { LiveTextSubscription, Locale } from "../../api/generated/types.js";
import { Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { locale } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { sharedStore, useStore } from "../../parts/use-store.js";
import { type Drafting, draftingOf } from "./drafting-state.js";
import { type Outline, outlineOf } from "./outline.js";

export type TextStore = Store<LiveTextSubscription>;

export interface LiveText {
  /** Undefined until the text has loaded. */
  readonly outline: Outline | undefined;
  readonly error: CombinedError | undefined;
  readonly isCurrent: boolean;
  readonly store: TextStore;
}

/** How long after the response to a mutation its change may take to arrive, in milliseconds. */
const PATIENCE = 3_000;

/**
 * Returns a text with its brackets and positions, and keeps it current. Components with the same `owner` share a subscription.
 * Without a language, nothing is loaded.
 */
export function useDrafting(id: string, owner: object | null = null, language: Locale | null = locale()): LiveText {
  const { api } = useApp();
  const store = useMemo(
    (): TextStore =>
      sharedStore(
        owner ?? {},
        `live text ${id} ${language}`,
        () =>
          new Store({
            subscription: {
              subscribe: uncachedSubscribe(api),
              query: LiveTextDocument,
              variables: { id, locale: language! },
            },
          }),
      ),
    [api, id, owner, language],
  );
  const { data, error, isCurrent = false } = useStore(language && store);
  const outline = data && sharedStore(data, "outline", () => outlineOf(draftingOf(data.text)));
  return { outline, error, isCurrent, store };
}

/**
 * Resolves when the page shows what the user has done, so that the next click acts on it. If that takes long, somebody else
 * has changed it again or the connection is dead, and a new subscription finds out which.
 */
export function untilShown(store: TextStore, isShown: (drafting: Drafting) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      unwatch();
      resolve();
    };
    const check = (): void => void (isShown(draftingOf(store.getState().data!.text)) && end());
    const timer = setTimeout(() => (end(), store.reload()), PATIENCE);
    const unwatch = store.watch(() => queueMicrotask(check));
    check();
  });
}

/** Returns the outcome of a mutation, or null as soon as the page shows its change: the response may never come. */
export function unlessShown<Outcome>(
  sending: Promise<Outcome>,
  store: TextStore,
  isShown: (drafting: Drafting) => boolean,
): Promise<Outcome | null> {
  return new Promise((resolve, reject) => {
    const unwatch = store.watch(({ data }) => isShown(draftingOf(data!.text)) && resolve(null));
    sending.then(resolve, reject).finally(unwatch);
  });
}
