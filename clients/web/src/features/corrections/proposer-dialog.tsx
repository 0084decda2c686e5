import { CorrectOpenAmendmentDocument } from "../../api/generated/corrections.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { nameOf } from "../../parts/names.js";
import { Pieces } from "../../parts/text/pieces.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { useDelegationField } from "../chair/delegation-field.js";
import { useReportChange } from "../chair/undo.js";
import { LoadingDialog } from "./loading-dialog.js";
import { type Amendment, type AmendmentDialogProps, useAmendment } from "./use-amendment.js";

/** Gives an amendment that staff have typed the name of another delegation, or of the chair. */
export default function ProposerDialog(props: AmendmentDialogProps) {
  const { amendment, error, refetch } = useAmendment(props);
  if (!amendment) return <LoadingDialog error={error} retry={refetch} onClose={props.onClose} />;
  return <Form amendment={amendment} onClose={props.onClose} />;
}

function Form({ amendment, onClose }: Closable & { readonly amendment: Amendment }) {
  const correct = useAction(CorrectOpenAmendmentDocument);
  const report = useReportChange();
  const { field, proposer } = useDelegationField({ onChange: correct.reset, mayBeChair: true, first: "" });
  const send = async () => {
    if (!proposer) return null;
    const input = { amendmentId: amendment.id, expectedVersion: amendment.baseVersion, ...proposer.input };
    const outcome = await correct.run({ input: { ...input, idempotencyKey: correct.key() } });
    if (outcome?.kind === "done") report(t("corrections.proposer.done", { name: proposer.name }), null);
    return outcome;
  };
  const title = t("corrections.proposer.title", { number: numberOf(amendment) });
  return (
    <FormDialog title={title} label={t("corrections.proposer.send")} action={correct} onSend={send} onClose={onClose}>
      <p className="passage" dir="auto">
        <Pieces pieces={amendment.pieces} />
      </p>
      <p>{t("corrections.proposer.now", { name: nameOf(amendment.proposedBy) })}</p>
      {field}
    </FormDialog>
  );
}
