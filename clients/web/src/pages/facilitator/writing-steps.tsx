import { lazy } from "react";
import type { ComponentType } from "react";
import { t, withMessages } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { nextItem } from "../../features/chair/next-step.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import type { OtherStep, TextDetails } from "../../features/chair/types.js";

const load = () => withMessages("writing", import("../../features/writing/staff-dialogs.js"));

export const StaffDraft = lazy(async () => ({ default: (await load()).StaffDraft }));
export const ShowTextDialog = lazy(async () => ({ default: (await load()).ShowTextDialog }));
export const ChairsTextDialog = lazy(async () => ({ default: (await load()).ChairsTextDialog }));
const SaidAloudDialog = lazy(async () => ({ default: (await load()).SaidAloudDialog }));
const ReviseDialog = lazy(async () => ({ default: (await load()).ReviseDialog }));
const WithdrawDialog = lazy(async () => ({ default: (await load()).WithdrawDialog }));

/** The other steps with which all staff write, also the rapporteur. */
export function useWritingSteps(text: TextDetails | null): OtherStep[] {
  const { roundTable, liveBallotId, drafts, draftId, chooseDraft } = useRoundTable();
  const openDialog = useDialogs();
  const { state, agendaItems } = roundTable;
  if (liveBallotId || state === "CLOSED" || state === "CANCELLED") return [];
  const current = agendaItems.find((one) => one.state === "UNDER_DISCUSSION");
  const item = (current ?? nextItem(agendaItems))!;
  const step = <Props,>(
    isPossible: unknown,
    label: string,
    StepDialog: ComponentType<Props & { readonly onClose: () => void }>,
    props: Props,
  ): OtherStep => [!!isPossible, `${label} …`, () => openDialog((close) => <StepDialog {...props} onClose={close} />)];
  const own = text?.isChairsText ? text.state : null;
  const ofText = { id: text?.id ?? "" };
  return [
    ...drafts.map(({ id, title }): OtherStep => [
      id !== draftId,
      t("other.openDraft", { title }),
      () => chooseDraft(id),
    ]),
    step(item, t("other.write"), ChairsTextDialog, { item }),
    step(current && state === "OPEN", t("other.saidAloud"), SaidAloudDialog, { item }),
    step(own && own !== "DRAFT" && text!.canBeRevised, t("other.revise"), ReviseDialog, ofText),
    step(own === "PROPOSED" || own === "UNDER_CONSIDERATION", t("other.withdraw"), WithdrawDialog, ofText),
  ];
}

/** Returns the id of the staff's draft for the item under discussion: the one that is open, or else the oldest. */
export function useItemDraft(): string | undefined {
  const { roundTable, drafts, draftId } = useRoundTable();
  const item = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");
  const own = drafts.filter(({ agendaItemId }) => agendaItemId === item?.id);
  return (draftId ? own.find(({ id }) => id === draftId) : own[0])?.id;
}
