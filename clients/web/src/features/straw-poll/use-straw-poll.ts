import { useSyncExternalStore } from "react";
import type { RoundTableFeed } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { StrawPollFeed, type StrawPollState } from "./straw-poll-feed.js";

/** They end with the feed of their round table, so a screen that returns to a straw poll does not load it again. */
const followed = new WeakMap<RoundTableFeed, Map<string, StrawPollFeed>>();

/** Returns a straw poll, and keeps it current. */
export function useStrawPoll(id: string): StrawPollState & { readonly feed: StrawPollFeed } {
  const { urql } = useApp().api;
  const roundTableFeed = useFeed();
  const feeds = followed.get(roundTableFeed) ?? new Map<string, StrawPollFeed>();
  followed.set(roundTableFeed, feeds);
  const key = `${id} ${locale()}`;
  const feed = feeds.get(key) ?? new StrawPollFeed(urql, roundTableFeed, { id, locale: locale() });
  feeds.set(key, feed);
  return { ...useSyncExternalStore(feed.subscribe, feed.getState), feed };
}
