import { WithdrawOpenAmendmentDocument } from "../../api/generated/corrections.js";
import type { CorrectableFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { nameOf } from "../../parts/names.js";
import { numberOf } from "../../parts/text/voting-order.js";

interface WithdrawDialogProps extends Closable {
  readonly amendment: CorrectableFragment;
  readonly isStaff: boolean;
}

export function WithdrawDialog({ amendment, isStaff, onClose }: WithdrawDialogProps) {
  const withdraw = useAction(WithdrawOpenAmendmentDocument);
  const { id: amendmentId, proposedBy } = amendment;
  const name = nameOf(proposedBy);
  const onBehalfOfId = isStaff && !proposedBy.isChair ? proposedBy.id : null;
  return (
    <FormDialog
      title={t("corrections.withdraw.title", { number: numberOf(amendment), name })}
      label={t("corrections.withdraw.send")}
      action={withdraw}
      onSend={() => withdraw.run({ input: { amendmentId, onBehalfOfId } })}
      onClose={onClose}
    >
      <p>{t("corrections.withdraw.final")}</p>
      {onBehalfOfId && <p>{t("corrections.withdraw.notice", { name })}</p>}
    </FormDialog>
  );
}
