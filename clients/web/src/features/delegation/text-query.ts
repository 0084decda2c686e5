import type { DelegateTextQuery } from "../../api/generated/types.js";
import { DelegateTextDocument } from "../../api/generated/delegate.js";
import { isOfDraftingGroup, textIdOf } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { locale } from "../../messages/messages.js";

export type Text = NonNullable<DelegateTextQuery["recommendation"]>;

export function useText(id: string, pause = false) {
  return useRoundTableQuery(
    DelegateTextDocument,
    { id, locale: locale() },
    {
      // Events contain all that a ballot on the whole text changes. A ballot on an amendment changes the voting order.
      changedBy: (event) =>
        isOfDraftingGroup(event) ||
        event.__typename.startsWith("Proposal") ||
        (textIdOf(event) === id && !("ballot" in event && "amendment" in event.ballot && !event.ballot.amendment)),
      pause,
      spread: LONG_SPREAD,
    },
  );
}
