import { useState } from "react";
import type { WritingTextQuery } from "../../api/generated/types.js";
import * as documents from "../../api/generated/writing.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Loading } from "../../parts/frame/loading.js";
import { nameOf } from "../../parts/names.js";
import { Select } from "../../parts/forms/select.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { writingLanguage } from "../chair/writing-language.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { shortTitleOf, textTitleOn } from "../../parts/round-table/topic-title.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/languages/language-choice.js";
import { type Item, useRoundTable } from "../chair/round-table-context.js";
import { changesText } from "../chair/text-query.js";
import { useReportChange } from "../chair/undo.js";
import { useCorrectedText } from "../reading/use-corrected-text.js";
import { ColleaguesEdits } from "./colleagues-edits.js";
import { TextFields } from "./text-fields.js";
import { inputOf } from "./use-edit.js";
import { useNewDraft } from "./use-new-draft.js";
import { useRevision } from "./use-revision.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";

export { ReviseAgainDialog } from "./revise-again-dialog.js";
export { ShowTextDialog, StaffDraft } from "./staff-draft.js";

/** Asks for the item, the topic and the title of a chair's text, and begins it as a private draft. */
export function ChairsTextDialog({ item: first, onClose }: Closable & { readonly item: Item }) {
  const items = useRoundTable().roundTable.agendaItems.filter(({ state }) => !["CLOSED", "DEFERRED"].includes(state));
  const [item, setItem] = useState(first);
  const [topicId, setTopicId] = useState("");
  const [typed, setTitle] = useState<string | null>(null);
  const [{ data }] = useQuery({
    query: documents.WritingBreakoutDocument,
    variables: { id: item.breakout?.id ?? "" },
    pause: !item.breakout,
    requestPolicy: "network-only",
  });
  const topics = data?.node && "topics" in data.node ? data.node.topics : [];
  const topic = topics.find(({ id }) => id === topicId);
  const title = typed ?? textTitleOn(topic, item);
  const draft = useNewDraft();
  const send = () => draft.begin(item.id, title.trim(), topic?.id ?? null);
  const paste = useFormattedPaste(title, setTitle);
  return (
    <FormDialog title={t("other.write")} label={t("writing.begin")} action={draft} onSend={send} onClose={onClose}>
      <label>
        {t("writing.item")}
        <Select
          value={item.id}
          options={items.map(({ id, position, title }) => ({ value: id, label: `${position}. ${title}` }))}
          onChoose={(id) => setItem(items.find((one) => one.id === id) ?? item)}
        />
      </label>
      {topics.length > 0 && (
        <label>
          {t("writing.fromTopic")}
          <Select
            value={topic?.id ?? ""}
            options={[
              { value: "", label: t("writing.noTopic") },
              ...topics.map((one) => ({ value: one.id, label: shortTitleOf(one) })),
            ]}
            onChoose={setTopicId}
          />
        </label>
      )}
      <label>
        {t("writing.title")}
        <LimitedInput limit={300} dir="auto" required {...paste.props} />
      </label>
      {paste.note}
    </FormDialog>
  );
}

/** Proposes a text in the name of the delegation that has said it. */
export function SaidAloudDialog({ item, onClose }: Closable & { readonly item: Item }) {
  const { roundTable, chooseText } = useRoundTable();
  const members = roundTable.seats.map(({ delegation }) => delegation).filter(({ kind }) => kind === "MEMBER");
  const [onBehalfOfId, setDelegation] = useState("");
  const title = useDraft(`title said aloud ${item.id}`);
  const text = useCorrectedText(useDraft(`text said aloud ${item.id}`));
  const propose = useAction(documents.WritingProposeTextDocument);
  const report = useReportChange();
  const language = useWrittenLanguage(text.name, `${title.text}\n${text.text}`, {
    expected: writingLanguage(roundTable),
  });
  const { locale } = language;
  const send = async () => {
    const input = { agendaItemId: item.id, onBehalfOfId, locale, title: title.text.trim(), ...inputOf(text) };
    const outcome = await propose.run({ input: { ...input, idempotencyKey: propose.key() } });
    if (outcome?.kind !== "done") return outcome;
    [title, text, language].forEach((field) => field.remove());
    chooseText(outcome.success.recommendation.id);
    report(t("writing.proposed"), null);
    return outcome;
  };
  return (
    <FormDialog
      title={t("other.saidAloud")}
      label={t("writing.propose")}
      action={propose}
      onSend={send}
      onClose={onClose}
    >
      <label>
        {t("writing.delegation")}
        <select required value={onBehalfOfId} onChange={({ target }) => setDelegation(target.value)}>
          <option value="" />
          {members.map((delegation) => (
            <option key={delegation.id} value={delegation.id}>
              {nameOf(delegation)}
            </option>
          ))}
        </select>
      </label>
      <div className="writing">
        <p className="small quiet">{t("writing.saidAloudWords")}</p>
        <LanguageChoice language={language} />
        <TextFields title={title} text={text} locale={locale} />
      </div>
    </FormDialog>
  );
}

type TextDialogProps = Closable & { readonly id: string };

export function ReviseDialog({ id, onClose }: TextDialogProps) {
  const changedBy = changesText(id);
  const { data, error, refetch } = useRoundTableQuery(documents.WritingTextDocument, { id }, { changedBy });
  if (data?.recommendation) return <Revision text={data.recommendation} onClose={onClose} />;
  return error ? <Loading error={error} retry={refetch} /> : null;
}

function Revision({ text, onClose }: Closable & { readonly text: NonNullable<WritingTextQuery["recommendation"]> }) {
  const { number, title, text: wording, originalLocale } = text.currentVersion;
  const { edit, action, save } = useRevision(text.id, { version: number, title, text: wording ?? "" });
  return (
    <FormDialog
      title={t("other.revise")}
      label={t("writing.saveVersion")}
      action={action}
      onSend={save}
      onClose={onClose}
    >
      <div className="writing">
        <ColleaguesEdits edit={edit} locale={originalLocale} />
        <TextFields
          title={edit.title}
          text={edit.text}
          isSaving={action.isBusy}
          locale={originalLocale}
          recommendationId={text.id}
        />
      </div>
    </FormDialog>
  );
}

export function WithdrawDialog({ id, onClose }: TextDialogProps) {
  const withdraw = useAction(documents.WritingWithdrawTextDocument);
  const send = () => withdraw.run({ input: { recommendationId: id } });
  const title = t("other.withdraw");
  return (
    <FormDialog title={title} label={title} action={withdraw} onSend={send} onClose={onClose}>
      <p>{t("writing.withdrawWords")}</p>
    </FormDialog>
  );
}
