import {
  FacilitatorReopenAgendaItemDocument,
  FacilitatorSuspendAgendaItemDocument,
  FacilitatorTakeUpAgendaItemDocument,
} from "../../../api/generated/facilitator-actions.js";
import { type Item, useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";

/** Returns a function that takes up any agenda item, also one that was closed or deferred. The current one becomes PENDING. */
export function useGoToItem() {
  const { roundTable, textId, draftId, chooseText } = useRoundTable();
  const takeUp = useAction(FacilitatorTakeUpAgendaItemDocument);
  const reopen = useAction(FacilitatorReopenAgendaItemDocument);
  const suspend = useAction(FacilitatorSuspendAgendaItemDocument);
  const report = useReportChange();
  const go = async ({ id, state, position, recommendations }: Item): Promise<boolean> => {
    const before = currentItem(roundTable);
    const variables = { input: { agendaItemId: id } };
    const outcome = state === "PENDING" ? await takeUp.run(variables) : await reopen.run(variables);
    if (outcome?.kind !== "done") return false;
    if (!draftId && recommendations.every((text) => text.id !== textId)) chooseText(null);
    const undo = () => {
      chooseText(null);
      return before ? takeUp.run({ input: { agendaItemId: before.id } }) : suspend.run(variables);
    };
    report(t("steps.itemIsOpen", { number: position }), state === "PENDING" ? undo : null);
    return true;
  };
  return { go, isBusy: takeUp.isBusy || reopen.isBusy, problem: takeUp.problem ?? reopen.problem };
}
