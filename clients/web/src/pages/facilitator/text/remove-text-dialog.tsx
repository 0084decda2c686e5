import { FacilitatorRemoveTextDocument } from "../../../api/generated/facilitator-actions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Item } from "../../../features/chair/types.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { t } from "../../../messages/messages.js";
import { type Outcome, useAction } from "../../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";

/** Removes a text on which no ballot was opened. It works also if the text itself has not loaded. */
export function RemoveTextDialog({ id, item, onClose }: Closable & { readonly id: string; readonly item: Item }) {
  const { roundTable, goTo } = useRoundTable();
  const report = useReportChange();
  const remove = useAction(FacilitatorRemoveTextDocument);
  const texts = item.recommendations;
  const place = texts.findIndex((text) => text.id === id);
  const send = async (): Promise<Outcome<unknown> | null> => {
    const outcome = await remove.run({ input: { recommendationId: id } });
    if (outcome?.kind !== "done") return outcome;
    report(t("text.removed"), null);
    // Unwanted texts often come in a row. A proposed one is not chosen, because it would become the text to vote on.
    const next = texts[place + 1] ?? texts[place - 1];
    goTo(next && (next.state === "DRAFT" || roundTable.state !== "OPEN") ? { textId: next.id } : { itemId: item.id }, {
      replace: true,
    });
    return outcome;
  };
  return (
    <FormDialog
      title={t("text.remove")}
      label={t("text.removeForGood")}
      action={remove}
      onSend={send}
      onClose={onClose}
    >
      <p className="passage" dir="auto">
        {texts[place]?.title}
      </p>
      <p>{t("text.removeExplanation")}</p>
    </FormDialog>
  );
}
