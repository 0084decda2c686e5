import { useEffect } from "react";
import { ProposalsOfText } from "../../../features/amendments/waiting-proposals.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { t } from "../../../messages/messages.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { References } from "../amendments/references.js";
import { useCurrentText } from "./ballot-terms.js";

interface SettleFirstProps extends Closable {
  readonly text: TextDetails;
}

/** Lets the chair settle what holds up the ballot on a text: proposals without a wording, and references. It closes when nothing is left. */
export function SettleFirstDialog({ text: opened, onClose }: SettleFirstProps) {
  const text = useCurrentText(opened);
  const hasProposals = text.waitingProposals.length > 0;
  const isSettled = !hasProposals && text.currentVersion.shiftedReferences.length === 0;
  useEffect(() => void (isSettled && onClose()), [isSettled, onClose]);
  return (
    <Dialog
      title={t(hasProposals ? "obstacle.proposals.do" : "obstacle.references.do")}
      onClose={onClose}
      actions={
        <button type="button" className="button" onClick={onClose}>
          {t("page.close")}
        </button>
      }
    >
      {hasProposals ? <ProposalsOfText viewer={null} text={text} /> : <References text={text} />}
    </Dialog>
  );
}
