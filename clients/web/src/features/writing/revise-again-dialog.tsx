import type { WritingTextQuery } from "../../api/generated/types.js";
import { WritingProposeTextDocument, WritingTextDocument } from "../../api/generated/writing.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { useCorrectedText } from "../reading/use-corrected-text.js";
import { TextFields } from "./text-fields.js";
import { inputOf } from "./use-edit.js";

interface ReviseAgainProps extends Closable {
  /** That of the rejected text. */
  readonly id: string;
  readonly agendaItemId: string;
}

/** Proposes the words of a rejected text, with the chair's changes, as a new chair's text. The vote stays on the record. */
export function ReviseAgainDialog(props: ReviseAgainProps) {
  const { data, error, refetch } = useRoundTableQuery(WritingTextDocument, { id: props.id });
  if (data?.recommendation) return <Form {...props} version={data.recommendation.currentVersion} />;
  return error ? <Loading error={error} retry={refetch} /> : null;
}

type Version = NonNullable<WritingTextQuery["recommendation"]>["currentVersion"];

function Form({ id, agendaItemId, version, onClose }: ReviseAgainProps & { readonly version: Version }) {
  const { chooseText } = useRoundTable();
  const title = useDraft(`title after ${id}`, version.title);
  const text = useCorrectedText(useDraft(`text after ${id}`, version.text ?? ""));
  const propose = useAction(WritingProposeTextDocument);
  const report = useReportChange();
  const locale = version.originalLocale;
  const send = async () => {
    const input = { agendaItemId, isChairsText: true, locale, title: title.text.trim(), ...inputOf(text) };
    const outcome = await propose.run({ input: { ...input, idempotencyKey: propose.key() } });
    if (outcome?.kind !== "done") return outcome;
    [title, text].forEach((field) => field.remove());
    chooseText(outcome.success.recommendation.id);
    report(t("writing.proposed"), null);
    return outcome;
  };
  return (
    <FormDialog
      title={t("writing.reviseAgain")}
      label={t("writing.propose")}
      action={propose}
      onSend={send}
      onClose={onClose}
    >
      <div className="writing">
        <p className="small quiet">{t("writing.reviseAgainWords")}</p>
        <TextFields title={title} text={text} locale={locale} />
      </div>
    </FormDialog>
  );
}
