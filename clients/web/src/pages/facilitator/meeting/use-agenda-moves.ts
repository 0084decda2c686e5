import {
  FacilitatorCloseAgendaItemDocument,
  FacilitatorDeferAgendaItemDocument,
  FacilitatorOpenRoundTableDocument,
  FacilitatorReopenAgendaItemDocument,
  FacilitatorSuspendAgendaItemDocument,
  FacilitatorTakeUpAgendaItemDocument,
  FacilitatorUndoRoundTableOpeningDocument,
} from "../../../api/generated/facilitator-actions.js";
import { nextItem } from "../../../features/chair/next-step.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import type { Item, RoundTable } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { t } from "../../../messages/messages.js";

/** The ways through the agenda. Each happens at once, with Undo. */
interface AgendaMoves {
  /** Opens the sitting, and with it `firstItem()`. */
  readonly open: () => Promise<void>;
  /** Finishes the item under discussion and opens the next one, as far as they exist. */
  readonly goOn: () => Promise<void>;
  /** Opens any item, also one that was finished or postponed. The current one becomes pending. */
  readonly goToItem: (item: Item) => Promise<void>;
  readonly postpone: () => Promise<void>;
}

/** Returns the item that opens with the sitting: that of a split, the one that the chair has chosen, or else the first one. */
export const firstItem = ({ agendaItems, splitItem }: RoundTable, chosen: Item | undefined): Item | undefined =>
  agendaItems.find(({ id }) => id === splitItem?.id) ?? (chosen?.state === "PENDING" ? chosen : nextItem(agendaItems));

const on = ({ id }: Item) => ({ input: { agendaItemId: id } });

export function useAgendaMoves(): AgendaMoves {
  const { roundTable, otherItem, goTo } = useRoundTable();
  const { act, send, report } = useAct();
  const current = currentItem(roundTable);
  const reopen = () => send(FacilitatorReopenAgendaItemDocument, on(current!));
  return {
    open: async () => {
      const input = { roundTableId: roundTable.id };
      const first = firstItem(roundTable, otherItem);
      if (!(await act(FacilitatorOpenRoundTableDocument, { input }))) return;
      if (first && !(await act(FacilitatorTakeUpAgendaItemDocument, on(first)))) return;
      report(t("steps.sittingIsOpen"), () => send(FacilitatorUndoRoundTableOpeningDocument, { input }));
    },
    goOn: async () => {
      const next = nextItem(roundTable.agendaItems);
      if (current && !(await act(FacilitatorCloseAgendaItemDocument, on(current)))) return;
      if (next && !(await act(FacilitatorTakeUpAgendaItemDocument, on(next)))) return;
      goTo({});
      const finished = current ? t("steps.itemIsFinished", { number: current.position }) : "";
      const opened = next ? t("steps.itemIsOpen", { number: next.position }) : "";
      report(
        `${finished} ${opened}`.trim(),
        current ? reopen : () => send(FacilitatorSuspendAgendaItemDocument, on(next!)),
      );
    },
    goToItem: async (item) => {
      const isPending = item.state === "PENDING";
      const opening = isPending
        ? act(FacilitatorTakeUpAgendaItemDocument, on(item))
        : act(FacilitatorReopenAgendaItemDocument, on(item));
      const undo = async () => {
        goTo({});
        const resume = () => send(FacilitatorTakeUpAgendaItemDocument, on(current!));
        if (isPending) return current ? resume() : send(FacilitatorSuspendAgendaItemDocument, on(item));
        const left = await (item.state === "DEFERRED"
          ? send(FacilitatorDeferAgendaItemDocument, on(item))
          : send(FacilitatorCloseAgendaItemDocument, on(item)));
        return current && left.kind === "done" ? resume() : left;
      };
      if (await opening) report(t("steps.itemIsOpen", { number: item.position }), undo);
    },
    postpone: async () => {
      if (!(await act(FacilitatorDeferAgendaItemDocument, on(current!)))) return;
      goTo({});
      report(t("other.deferred", { number: current!.position }), reopen);
    },
  };
}
