import { FacilitatorFocusParagraphDocument } from "../../api/generated/facilitator-actions.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { useReportChange } from "../../features/chair/undo.js";
import { useSend } from "../../parts/use-send.js";

/** Returns a function that starts the drafting screens with a text, or returns to them. */
export function useGoingThrough(): (recommendationId: string) => Promise<void> {
  const { roundTable, chooseText } = useRoundTable();
  const send = useSend();
  const report = useReportChange();
  return async (recommendationId) => {
    if (roundTable.focus?.recommendationId === recommendationId) return chooseText(null);
    const outcome = await send(FacilitatorFocusParagraphDocument, { input: { recommendationId, paragraphId: null } });
    if (outcome.kind === "done") chooseText(null);
    else report(outcome.message, null);
  };
}
