import {
  FacilitatorReopenAgendaItemDocument,
  FacilitatorTakeUpAgendaItemDocument,
} from "../../api/generated/facilitator-actions.js";
import { useAction } from "../../parts/action.js";
import type { Item } from "../../features/chair/round-table-context.js";

/** Returns a function that takes up any agenda item, also one that was closed or deferred. The current one becomes PENDING. */
export function useGoToItem() {
  const takeUp = useAction(FacilitatorTakeUpAgendaItemDocument);
  const reopen = useAction(FacilitatorReopenAgendaItemDocument);
  const go = async ({ id, state }: Item): Promise<boolean> => {
    const variables = { input: { agendaItemId: id } };
    const outcome = state === "PENDING" ? await takeUp.run(variables) : await reopen.run(variables);
    return outcome?.kind === "done";
  };
  return { go, isBusy: takeUp.isBusy || reopen.isBusy, problem: takeUp.problem ?? reopen.problem };
}
