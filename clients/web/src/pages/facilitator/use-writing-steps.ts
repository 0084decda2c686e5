import { StaffWordDialog } from "../../features/amend-in-word/lazy-staff-dialog.js";
import { nextItem } from "../../features/chair/next-step.js";
import { possibleWriting } from "../../features/chair/possible-steps.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import type { OtherStep, TextDetails } from "../../features/chair/types.js";
import { t } from "../../messages/messages.js";
import { useOpening } from "../../features/chair/use-opening.js";
import { ChairsTextDialog, ReviseDialog, SaidAloudDialog, WithdrawDialog } from "./text/lazy-dialogs.js";

/** The other steps with which all staff write, also the rapporteur. */
export function useWritingSteps(text: TextDetails | null): OtherStep[] {
  const { roundTable, liveBallotId, drafts, draftId, chooseDraft } = useRoundTable();
  const opening = useOpening();
  const { state, agendaItems } = roundTable;
  if (liveBallotId || state === "CLOSED" || state === "CANCELLED") return [];
  const current = currentItem(roundTable);
  const item = current ?? nextItem(agendaItems);
  const { revise, withdraw } = possibleWriting(text);
  const isAmendable = state === "OPEN" && (text?.state === "PROPOSED" || text?.state === "UNDER_CONSIDERATION");
  const ofText = { id: text?.id ?? "" };
  return [
    ...drafts.map(({ id, title }): OtherStep => [
      id !== draftId,
      t("other.openDraft", { title }),
      () => chooseDraft(id),
    ]),
    [!!item, `${t("other.write")} …`, opening(ChairsTextDialog, { item: item! })],
    [!!current && state === "OPEN", `${t("other.saidAloud")} …`, opening(SaidAloudDialog, { item: item! })],
    [isAmendable, `${t("other.fromWord")} …`, opening(StaffWordDialog, ofText)],
    [revise, `${t("other.revise")} …`, opening(ReviseDialog, ofText)],
    [withdraw, `${t("other.withdraw")} …`, opening(WithdrawDialog, ofText)],
  ];
}
