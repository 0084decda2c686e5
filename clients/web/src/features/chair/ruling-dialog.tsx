import { FacilitatorRuleOnPointOfOrderDocument } from "../../api/generated/facilitator-actions.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { ReasonDialog } from "../../parts/forms/reason-dialog.js";

interface RulingDialogProps {
  readonly interventionId: string;
  readonly isUpheld: boolean;
  readonly onClose: () => void;
}

/** Rules on a point of order, which ends it. */
export function RulingDialog({ interventionId, isUpheld, onClose }: RulingDialogProps) {
  const rule = useAction(FacilitatorRuleOnPointOfOrderDocument);
  return (
    <ReasonDialog
      draft={`ruling ${interventionId}`}
      title={t(isUpheld ? "speakers.uphold" : "speakers.reject")}
      explanation={t("speakers.rulingWords")}
      action={t("speakers.rule")}
      problem={rule.problem}
      onClose={onClose}
      onConfirm={async (ruling) => (await rule.run({ input: { interventionId, isUpheld, ruling } }))?.kind === "done"}
    />
  );
}
