import { useMemo, useSyncExternalStore } from "react";
import type { CombinedError, TypedDocumentNode } from "urql";
import type { StoreState } from "../../../sdk/store.js";
import { errorOf, Store } from "../live/stores.js";
import { useApp } from "./app-context.js";

export type Followed<Data> = Partial<StoreState<Data>> & { readonly error: CombinedError | undefined };

const NO_STORE = { watch: () => () => undefined, getState: () => undefined };

/** Keeps a store running while the component is mounted, and returns its state. */
export function useStore<Data, Event>(store: Store<Data, Event> | null): Followed<Data> {
  const { watch, getState } = store ?? NO_STORE;
  const state = useSyncExternalStore<StoreState<Data> | undefined>(watch, getState);
  const problem = state?.problem ?? null;
  return { ...state, error: useMemo(() => errorOf(problem), [problem]) };
}

/** Returns the newest message of a subscription that sends the state of an object. A new `version` subscribes again. */
export function useStateOf<Data>(
  query: TypedDocumentNode<Data, { id: string }>,
  id: string | null,
  version?: number,
): Data | undefined {
  const { subscribe } = useApp().api;
  const store = useMemo(
    () => (id === null ? null : new Store<Data>({ subscription: { subscribe, query, variables: { id } } })),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `version` only starts a new store
    [subscribe, query, id, version],
  );
  return useStore(store).data;
}

const stores = new WeakMap<object, Map<string, unknown>>();

/** Returns the same store to all components. It outlives them, since a tab or a ballot can replace a screen for a moment. */
export function sharedStore<Shared>(owner: object, key: string, create: () => Shared): Shared {
  const owned = stores.get(owner) ?? new Map<string, unknown>();
  if (!owned.has(key)) stores.set(owner, owned.set(key, create()));
  return owned.get(key) as Shared;
}
