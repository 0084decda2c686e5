import { AgendaWithSpeakersDocument } from "../../api/generated/presentations.js";
import { ofType } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";

const changedBy = ofType(/^(PresentationChanged|AgendaChanged|PersonRenamed)Event/);

/** Loads the speakers and slides of the round table that the page follows. It sends nothing unless they are needed. */
export function usePresentedItems(isNeeded: boolean) {
  const { data, error, refetch } = useRoundTableQuery(
    AgendaWithSpeakersDocument,
    { id: useFeed().roundTableId, locale: locale() },
    { changedBy, spread: LONG_SPREAD, pause: !isNeeded },
  );
  const items = data?.roundTable?.agendaItems;
  return {
    items,
    error,
    refetch,
    presentationOf: (itemId: string) => items?.find(({ id }) => id === itemId)?.presentation,
  };
}
