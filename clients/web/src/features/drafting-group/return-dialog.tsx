import { FacilitatorReturnFromDraftingGroupDocument } from "../../api/generated/drafting-groups.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";

/** Asks before a drafting group ends. `textId` is its copy, or the text that it has taken. */
export function ReturnDialog({ textId, label, onClose }: Closable & { textId: string; label: string }) {
  const giveBack = useAction(FacilitatorReturnFromDraftingGroupDocument);
  const send = () => giveBack.run({ input: { recommendationId: textId, idempotencyKey: giveBack.key() } });
  return (
    <FormDialog title={label} label={label} action={giveBack} onSend={send} onClose={onClose}>
      <p>{t("group.returnExplanation")}</p>
    </FormDialog>
  );
}
