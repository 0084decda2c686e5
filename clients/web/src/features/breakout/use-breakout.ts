import { useSyncExternalStore } from "react";
import type { Api } from "../../live/client.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import type { SendAnswer } from "./answer-tracker.js";
import { BreakoutFeed, type BreakoutState } from "./breakout-feed.js";
import type { Change } from "./breakout-state.js";

export interface LiveBreakout extends BreakoutState {
  readonly reload: () => void;
  /** Notes what the user has done and no event tells: the own idea or support. */
  readonly change: (change: Change) => void;
  readonly sendAnswer: SendAnswer;
}

/** An agenda item as the main query of each page selects it. */
export interface BreakoutItem {
  readonly id: string;
  readonly position: number;
  readonly title: string;
  readonly breakout: { readonly id: string } | null;
}

/** The feeds of each signed-in user. They outlive their screens, which a tab or a ballot can replace for a moment. */
const feedsByUser = new WeakMap<Api, Map<string, BreakoutFeed>>();

/** Returns the breakout of an agenda item that has one, and keeps it current. `delegationId`: that of the viewer. */
export function useBreakout(item: Pick<BreakoutItem, "id" | "breakout">, delegationId: string | null): LiveBreakout {
  const { api, session } = useApp();
  const { roundTableId } = useFeed();
  const { id } = item.breakout!;
  const feeds = feedsByUser.get(api) ?? new Map<string, BreakoutFeed>();
  const key = `${id} ${delegationId}`;
  const feed =
    feeds.get(key) ?? new BreakoutFeed(api, session, { id, agendaItemId: item.id, roundTableId, delegationId });
  feedsByUser.set(api, feeds.set(key, feed));
  const state = useSyncExternalStore(feed.subscribe, feed.getState);
  return { ...state, reload: feed.reload, change: feed.change, sendAnswer: feed.answer.send };
}
