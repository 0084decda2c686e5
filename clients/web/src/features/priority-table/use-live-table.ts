import { useMemo } from "react";
import type { CombinedError, TypedDocumentNode } from "urql";
import type { Locale } from "../../api/generated/types.js";
import { ask, Store } from "../../live/stores.js";
import { locale } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { useStore } from "../../parts/use-store.js";

type Variables = { id: string; locale: Locale };
type Events<Plenary> = {
  readonly roundTableEvents: { readonly __typename: string; readonly roundTable?: Plenary };
};

export interface LiveTable<Plenary> {
  readonly plenary?: Plenary | undefined;
  /** Why the last attempt to load has failed. */
  readonly error?: CombinedError | undefined;
  readonly reload: () => void;
}

/** Loads the plenary with its table once, and follows it while the component is shown. Each change brings the whole table. */
export function useLiveTable<Plenary>(
  id: string,
  query: TypedDocumentNode<{ readonly roundTable: (NoInfer<Plenary> & { liveCursor: string }) | null }, Variables>,
  subscription: TypedDocumentNode<Events<Plenary>, Variables>,
  itemId?: string | null,
): LiveTable<Plenary> {
  const { urql, subscribe } = useApp().api;
  const store = useMemo(() => {
    const variables = { id, locale: locale(), ...(itemId !== undefined && { itemId }) };
    return new Store<Plenary, Events<Plenary>>({
      load: async (signal) => {
        const { roundTable } = await ask(urql, query, variables, signal);
        return roundTable && { data: roundTable, cursor: roundTable.liveCursor };
      },
      subscription: { subscribe, query: subscription, variables },
      apply: (plenary, events) => events.reduce((last, event) => event.roundTableEvents.roundTable ?? last, plenary),
    });
  }, [urql, subscribe, query, subscription, id, itemId]);
  const { data, error } = useStore(store);
  return { plenary: data, error, reload: store.reload };
}
