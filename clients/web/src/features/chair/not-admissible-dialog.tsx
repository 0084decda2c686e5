import { FacilitatorRuleOnAmendmentDocument } from "../../api/generated/facilitator-actions.js";
import { useAction } from "../../parts/forms/action.js";
import { ReasonDialog } from "../../parts/forms/reason-dialog.js";
import { t } from "../../messages/messages.js";
import type { Amendment } from "./types.js";

interface NotAdmissibleProps {
  readonly amendment: Pick<Amendment, "id">;
  readonly onClose: () => void;
}

export function NotAdmissibleDialog({ amendment, onClose }: NotAdmissibleProps) {
  const rule = useAction(FacilitatorRuleOnAmendmentDocument);
  const input = { amendmentId: amendment.id, isInOrder: false, replacesRuling: true };
  return (
    <ReasonDialog
      draft={`not admissible ${amendment.id}`}
      title={t("notAdmissible.title")}
      explanation={t("notAdmissible.explanation")}
      action={t("notAdmissible.send")}
      problem={rule.problem}
      onClose={onClose}
      onConfirm={async (reason) => (await rule.run({ input: { ...input, reason } }))?.kind === "done"}
    />
  );
}
