import type { ReactNode } from "react";
import type { CorrectableFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { nameOf } from "../../parts/names.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { WordingDialog } from "./lazy-dialogs.js";
import { WithdrawDialog } from "./withdraw-dialog.js";
import "./corrections.css";

interface AmendmentButtonsProps {
  readonly amendment: CorrectableFragment;
  readonly textId: string;
}

/** The ways back from a slip in an open amendment of the user's delegation. */
export function AmendmentButtons({ amendment, textId }: AmendmentButtonsProps) {
  const openDialog = useDialogs();
  const { id, state, canBeCorrected, kind, proposedBy } = amendment;
  if (state !== "PROPOSED" && state !== "IN_ORDER") return null;
  const change = `${numberOf(amendment)} (${nameOf(proposedBy)})`;
  const button = (label: string, dialog: (close: () => void) => ReactNode) => (
    <button type="button" className="button is-small is-plain" onClick={() => openDialog(dialog)}>
      {label}
    </button>
  );
  return (
    <div className="amendment-buttons" role="group" aria-label={t("corrections.of", { change })}>
      {canBeCorrected &&
        (kind === "ADD" || kind === "REPLACE") &&
        button(t("corrections.correct"), (close) => <WordingDialog id={id} textId={textId} onClose={close} />)}

      {button(t("corrections.withdraw"), (close) => (
        <WithdrawDialog amendment={amendment} isStaff={false} onClose={close} />
      ))}
    </div>
  );
}
