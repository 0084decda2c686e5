import { useEffect } from "react";
import { BreakoutOurSupportDocument, BreakoutOwnSupportDocument } from "../../../api/generated/breakout.js";
import type { BreakoutOwnSupportSubscription } from "../../../api/generated/types.js";
import type { Api } from "../../../live/client.js";
import { ask, Store } from "../../../live/stores.js";
import { uncachedSubscribe } from "../../../live/uncached-subscribe.js";
import { useApp, useFeed } from "../../../parts/app-context.js";
import { sharedStore, useStore } from "../../../parts/use-store.js";
import type { Breakout, Change } from "./breakout-state.js";

/** Keeps `supported` current while names are hidden, when the events of the breakout do not tell of a colleague's support. */
export function useOwnSupport(
  breakout: Breakout | undefined,
  delegationId: string | null,
  change: (change: Change) => void,
): void {
  const { api } = useApp();
  const { roundTableId } = useFeed();
  const id = delegationId && breakout?.hidesNames && breakout.isOpen ? breakout.id : null;
  const store = id ? sharedStore(api, `support ${id} ${delegationId}`, () => createStore(api, id, roundTableId)) : null;
  const { data: supported } = useStore(store);
  useEffect(() => supported && change((before) => ({ ...before, supported })), [supported, change]);
}

function createStore(api: Api, id: string, roundTableId: string) {
  return new Store<ReadonlySet<string>, BreakoutOwnSupportSubscription>({
    load: async (signal) => {
      const { node } = await ask(api.uncached.urql, BreakoutOurSupportDocument, { id }, signal);
      return node && { data: new Set(node.supportedIdeaIds), cursor: node.agendaItem.roundTable.liveCursor };
    },
    subscription: { subscribe: uncachedSubscribe(api), query: BreakoutOwnSupportDocument, variables: { roundTableId } },
    apply: (before, messages) => {
      const supported = new Set(before);
      for (const { ideaId, isSupported } of messages.flatMap(({ myIdeaSupport }) => myIdeaSupport.changes))
        supported[isSupported ? "add" : "delete"](ideaId);
      return supported;
    },
  });
}
