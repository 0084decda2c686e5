import { type FormEvent, useState } from "react";
import { PrivateDraftsDocument } from "../../api/generated/private-drafts.js";
import { WritingCreateDraftDocument, WritingProposeTextDocument } from "../../api/generated/writing.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft, useIsWriting } from "../../parts/forms/use-draft.js";
import { StepButton } from "../../parts/forms/step-button.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/languages/language-choice.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { countTexts } from "../limits/limits.js";
import { QuotaWarning } from "../limits/warnings.js";
import { useCorrectedText } from "../reading/use-corrected-text.js";
import { ColleaguesEdits } from "./colleagues-edits.js";
import { DraftEditor } from "./draft-editor.js";
import { isComplete, TextFields } from "./text-fields.js";
import { inputOf } from "./use-edit.js";
import { useRevision } from "./use-revision.js";
import type { Text } from "../delegation/text-query.js";
import type { Item, RoundTable } from "../delegation/viewer.js";

export { EnteredText } from "./entered-text.js";

interface SourceTopic {
  readonly id: string;
  readonly title: string;
}

interface NewTextProps {
  readonly roundTable: RoundTable;
  readonly item: Item;
  /** The topic of the breakout from which the text starts. */
  readonly topic?: SourceTopic;
  /** The private draft, once the text is saved as one. */
  readonly draftId: string | undefined;
  readonly onSaved: (draftId: string) => void;
  readonly onClose: () => void;
  /** Called with the id of the new text. */
  readonly onSent: (id: string) => void;
}

/** Proposes a text under an agenda item, or saves it as a private draft, which then takes the place of this form. */
export function NewText(props: NewTextProps) {
  return props.draftId ? <OwnDraft {...props} id={props.draftId} /> : <FirstWording {...props} />;
}

function FirstWording(props: NewTextProps) {
  const { item } = props;
  const { title, text, language, source, remove } = useNewText(item, props.topic);
  const propose = useAction(WritingProposeTextDocument);
  const save = useAction(WritingCreateDraftDocument);
  const { data } = usePolledQuery(PrivateDraftsDocument, { id: props.roundTable.id }, 0);
  const draftCount = data?.privateDrafts.filter((draft) => !draft.isChairsText).length ?? 0;
  /** Does not change while the form is open, so that nobody proposes a text who wants to save it. */
  const [isOpen] = useState(props.roundTable.state === "OPEN");
  const send = async (isPrivate: boolean): Promise<void> => {
    // The end of an id is random. The whole id would make the key too long. A title from a topic has no key.
    const idempotencyKey = `${title.key || (text.key ? "" : save.key())} ${text.key}${source?.id.slice(-12) ?? ""}${language.locale}`;
    const wording = { title: title.text.trim(), locale: language.locale, ...inputOf(text) };
    const input = { agendaItemId: item.id, topicId: source?.id ?? null, ...wording, idempotencyKey };
    (isPrivate ? propose : save).reset();
    const outcome = await (isPrivate ? save.run({ input }) : propose.run({ input }));
    if (outcome?.kind !== "done") return;
    remove();
    if ("draft" in outcome.success) props.onSaved(outcome.success.draft.id);
    else props.onSent(outcome.success.recommendation.id);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void send(!isOpen);
  };
  const isBusy = propose.isBusy || save.isBusy;
  return (
    <form className="stack amendment-form writing" onSubmit={submit}>
      <Head back={item.title} heading={t("delegate.write.new")} onClose={props.onClose} />
      <QuotaWarning textsOfRoundTable={countTexts(props.roundTable)} privateDrafts={draftCount} />
      <LanguageChoice language={language} />
      {source?.title && <p className="small quiet">{t("writing.topic", { title: source.title })}</p>}
      <TextFields title={title} text={text} locale={language.locale} topicId={source?.id ?? null} />
      <div className="slip">
        <p className="small quiet">{t("writing.privateWords")}</p>
        <Problem message={propose.problem ?? save.problem} />
        <div className="writing-buttons">
          <button
            type="button"
            className={isOpen ? "button" : "button is-main"}
            disabled={isBusy || title.text.trim() === ""}
            onClick={() => void send(true)}
          >
            {t("writing.savePrivately")}
          </button>
          {isOpen && (
            <button type="submit" className="button is-main" disabled={isBusy || !isComplete({ title, text })}>
              {t("writing.propose")}
            </button>
          )}
        </div>
      </div>
    </form>
  );
}

/** A private draft of the delegation. While the round table is not open, it can be shared, so that others can sponsor it. */
function OwnDraft({ id, roundTable, item, onClose, onSent }: NewTextProps & { readonly id: string }) {
  const isOpen = roundTable.state === "OPEN";
  return (
    <DraftEditor
      id={id}
      onDiscarded={onClose}
      head={() => (
        <>
          <Head back={item.title} heading={t("writing.privateDraft")} onClose={onClose} />
          <p className="small quiet">{t("writing.delegationOnly")}</p>
          <QuotaWarning textsOfRoundTable={countTexts(roundTable)} />
        </>
      )}
      action={(work) => (
        <StepButton
          label={t(isOpen ? "writing.propose" : "writing.share")}
          isBusy={work.isBusy}
          onPress={() => void work.propose(!isOpen).then((textId) => textId && onSent(textId))}
        />
      )}
    />
  );
}

/**
 * The draft of a new text. It belongs to the item, so the agenda opens it also when its topic is gone. It keeps the topic
 * that it was written for, unless the user opens it from another one.
 */
function useNewText(item: Item, topic: SourceTopic | undefined) {
  const text = useCorrectedText(useDraft(`text ${item.id}`));
  const stored = useDraft(`topic of text ${item.id}`);
  const isBegun = useIsWriting()(`title ${item.id}`) || text.key !== "";
  const [source] = useState(() => topic ?? (isBegun && stored.text ? (JSON.parse(stored.text) as SourceTopic) : null));
  const title = useDraft(`title ${item.id}`, source?.title);
  const withTopic = <Field extends DraftField>(field: Field): Field => ({
    ...field,
    write: (next: string) => {
      field.write(next);
      const json = source ? JSON.stringify(source) : "";
      if (json !== stored.text) stored.write(json);
    },
  });
  const language = useWrittenLanguage(text.name, `${title.text}\n${text.text}`);
  const remove = (): void => [title, text, language, stored].forEach((field) => field.remove());
  return { title: withTopic(title), text: withTopic(text), language, source, remove };
}

interface RevisedTextProps {
  readonly text: Text;
  readonly onClose: () => void;
}

/** Writes another version of a text of the delegation, in its original language. */
export function RevisedText({ text, onClose }: RevisedTextProps) {
  const { number, title, original, originalLocale } = text.currentVersion;
  const saved = { version: number, title, text: original.map((one) => one.text).join("\n\n") };
  const { edit, action, save } = useRevision(text.id, saved);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void save().then((outcome) => outcome?.kind === "done" && onClose());
  };
  return (
    <form className="stack amendment-form writing" onSubmit={submit}>
      <Head back={text.title} heading={t("delegate.write.revise")} onClose={onClose} />
      <ColleaguesEdits edit={edit} locale={originalLocale} />
      <TextFields
        title={edit.title}
        text={edit.text}
        isSaving={action.isBusy}
        locale={originalLocale}
        recommendationId={text.id}
      />
      <div className="slip">
        <p className="small quiet">{t("delegate.propose.private")}</p>
        <Problem message={action.problem} />
        <button type="submit" className="button is-main is-wide is-tall" disabled={action.isBusy || !isComplete(edit)}>
          {t("writing.saveVersion")}
        </button>
      </div>
    </form>
  );
}

function Head(props: { readonly back: string; readonly heading: string; readonly onClose: () => void }) {
  return (
    <>
      <button type="button" className="button is-plain is-small" onClick={props.onClose}>
        <Icon name="back" /> <span dir="auto">{props.back}</span>
      </button>
      <h2>{props.heading}</h2>
    </>
  );
}
