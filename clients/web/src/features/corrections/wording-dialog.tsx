import { CorrectOpenAmendmentDocument } from "../../api/generated/corrections.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { nameOf } from "../../parts/names.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { CorrectedField, showRevisionInDialog } from "./corrected-field.js";
import { LoadingDialog } from "./loading-dialog.js";
import { type Amendment, type AmendmentDialogProps, useAmendment } from "./use-amendment.js";

type Change = Amendment["changes"][number];

/** Corrects the words of an open amendment. */
export default function WordingDialog(props: AmendmentDialogProps) {
  const { amendment, error, refetch } = useAmendment(props);
  if (!amendment) return <LoadingDialog error={error} retry={refetch} onClose={props.onClose} />;
  return <Form amendment={amendment} onClose={props.onClose} />;
}

const draftNameOf = ({ changeId }: Change): string => `corrected change ${changeId}`;

function Form({ amendment, onClose }: Closable & { readonly amendment: Amendment }) {
  const correct = useAction(CorrectOpenAmendmentDocument);
  const { drafts } = useApp().session;
  const { id: amendmentId, baseVersion: expectedVersion, proposedBy, recommendation } = amendment;
  const changes = amendment.changes.filter(({ text }) => text !== null);
  const send = async () => {
    if (showRevisionInDialog()) return null;
    const typed = changes.flatMap((change) => {
      const draft = drafts.get(draftNameOf(change));
      return draft ? { ...draft, change } : [];
    });
    const wordings = typed.map(({ change: { changeId }, text }) => ({ changeId, text }));
    const idempotencyKey = correct.key();
    const outcome = await correct.run({ input: { amendmentId, expectedVersion, wordings, idempotencyKey } });
    if (outcome?.kind === "done") for (const { change, key } of typed) drafts.remove(draftNameOf(change), key);
    return outcome;
  };
  const title = t("corrections.wording.title", { number: numberOf(amendment), name: nameOf(proposedBy) });
  const lang = recommendation.currentVersion.originalLocale.toLowerCase();
  return (
    <FormDialog title={title} label={t("corrections.wording.send")} action={correct} onSend={send} onClose={onClose}>
      {changes.map((change) => (
        <Wording key={change.changeId} change={change} lang={lang} onWrite={correct.reset} />
      ))}
      <p className="small">{t("corrections.wording.positions")}</p>
    </FormDialog>
  );
}

function Wording({
  change,
  ...field
}: {
  readonly change: Change;
  readonly lang: string;
  readonly onWrite: () => void;
}) {
  const draft = useDraft(draftNameOf(change), change.text!);
  return <CorrectedField {...field} number={change.paragraph?.number} draft={draft} isTitle={change.isOfTitle} />;
}
