import type { CombinedError } from "urql";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { sharedStore, useStore } from "../../parts/use-store.js";
import { type StrawPoll, StrawPollStore } from "./straw-poll-store.js";

interface LivePoll {
  readonly poll: StrawPoll | undefined;
  readonly error: CombinedError | undefined;
  readonly store: StrawPollStore;
}

/** Returns a straw poll, and keeps it current. */
export function useStrawPoll(id: string): LivePoll {
  const { urql } = useApp().api;
  const feed = useFeed();
  const store = sharedStore(feed, `straw poll ${id}`, () => new StrawPollStore(urql, feed, { id, locale: locale() }));
  const { data, error } = useStore(store);
  return { poll: data, error, store };
}
