import * as mutations from "../../../api/generated/facilitator-actions.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { nextItem } from "../../../features/chair/next-step.js";
import { type RoundTable, useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useReportChange } from "../../../features/chair/undo.js";

/** Ends the current agenda item and takes up the next one, as far as they exist. This can be undone. */
export function useNextItem(roundTable: RoundTable) {
  const close = useAction(mutations.FacilitatorCloseAgendaItemDocument);
  const takeUp = useAction(mutations.FacilitatorTakeUpAgendaItemDocument);
  const reopen = useAction(mutations.FacilitatorReopenAgendaItemDocument);
  const suspend = useAction(mutations.FacilitatorSuspendAgendaItemDocument);
  const report = useReportChange();
  const { chooseText } = useRoundTable();
  return {
    run: async (): Promise<void> => {
      const [current, next] = [currentItem(roundTable), nextItem(roundTable.agendaItems)];
      if (current && (await close.run({ input: { agendaItemId: current.id } }))?.kind !== "done") return;
      if (next && (await takeUp.run({ input: { agendaItemId: next.id } }))?.kind !== "done") return;
      chooseText(null);
      const finished = current ? t("steps.itemIsFinished", { number: current.position }) : "";
      const opened = next ? t("steps.itemIsOpen", { number: next.position }) : "";
      report(`${finished} ${opened}`.trim(), () =>
        current
          ? reopen.run({ input: { agendaItemId: current.id } })
          : suspend.run({ input: { agendaItemId: next!.id } }),
      );
    },
    problem: close.problem ?? takeUp.problem,
    isBusy: close.isBusy || takeUp.isBusy,
  };
}
