import { FacilitatorTextDocument } from "../../api/generated/facilitator.js";
import { ofText, ofType } from "../../live/event-subjects.js";
import { locale } from "../../messages/messages.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";

export { decidedAmendments, isOpen, openAmendments, numberOf } from "../../parts/text/voting-order.js";
export { ballotToRepeat } from "./questions.js";

export const changesText = (id: string | null) =>
  ofText(
    id,
    /^(Amendment|Corrigendum|Translation|Sponsorship|Recommendation|DecisionDeclared|Ballot(Opened|Closed|Cancelled|Annulled))/,
  );

/** These events do not say which text they are about. */
const mayChangeAnyText = ofType(/^(DraftingGroup|Annulment|Proposal)/);

/** Loads a text with its amendments, and keeps it up to date. */
export function useText(id: string | null) {
  const { data, ...rest } = useRoundTableQuery(
    FacilitatorTextDocument,
    { id: id ?? "", locale: locale() },
    { changedBy: (event) => changesText(id)(event) || mayChangeAnyText(event), pause: id === null },
  );
  return { text: id === null ? null : (data?.recommendation ?? null), ...rest };
}
