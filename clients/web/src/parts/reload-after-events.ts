import type { Api } from "../live/client.js";
import { TextTitlesDocument } from "../api/generated/events.js";
import type { RoundTableEvent } from "../live/event-subjects.js";
import type { RoundTableFeed } from "../live/round-table-feed.js";
import { locale } from "../messages/messages.js";
import { LONG_SPREAD, refetchDelay } from "./use-round-table-query.js";

/** Events that can change translated titles. They do not contain them, because they are the same for all languages. */
const CHANGES_TITLES = ["RecommendationRevisedEvent", "RecommendationReceivedEvent", "TranslationFiledEvent"];

/** Loads the titles of the texts again after events that change them. Returns a function that stops this. */
export function reloadTitles({ urql }: Api, feed: RoundTableFeed): () => void {
  return loadAfter(feed, CHANGES_TITLES, () =>
    urql
      .query(TextTitlesDocument, { id: feed.roundTableId, locale: locale() }, { requestPolicy: "network-only" })
      .toPromise(),
  );
}

/** Calls `load` some time after events of these types, once for several events. Returns a function that stops this. */
export function loadAfter(
  feed: RoundTableFeed,
  types: readonly string[],
  load: (events: readonly RoundTableEvent[]) => Promise<unknown>,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const events: RoundTableEvent[] = [];
  const off = feed.onEvent((event) => {
    if (!types.includes(event.__typename)) return;
    events.push(event);
    timer ??= setTimeout(() => {
      timer = undefined;
      void load(events.splice(0));
    }, refetchDelay(LONG_SPREAD));
  });
  return () => {
    clearTimeout(timer);
    off();
  };
}
