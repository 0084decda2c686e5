import { type FormEvent, useId, useState } from "react";
import {
  DelegateDraftTextDocument,
  DelegateProposeTextDocument,
  DelegateReviseTextDocument,
} from "../../api/generated/delegate.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/action.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft, useIsWriting } from "../../parts/use-draft.js";
import { RevisedMeanwhile, showRevision } from "./revised-meanwhile.js";
import type { Text } from "./types.js";
import type { Item, RoundTable } from "./viewer.js";
import { paragraphsIn, type WrittenParagraph } from "./written-text.js";

interface SourceTopic {
  readonly id: string;
  readonly title: string;
}

interface NewTextProps {
  readonly roundTable: RoundTable;
  readonly item: Item;
  /** The topic of the breakout from which the text starts. */
  readonly topic?: SourceTopic;
  readonly onClose: () => void;
  /** Called with the id of the new text. */
  readonly onSent: (id: string) => void;
}

/** Proposes a text under an agenda item. Before the sitting and during a break, the text becomes a draft. */
export function NewText({ roundTable, item, topic, onClose, onSent }: NewTextProps) {
  const { title, text, source, remove } = useNewText(item, topic);
  const propose = useAction(DelegateProposeTextDocument);
  const draft = useAction(DelegateDraftTextDocument);
  /** Does not change while the form is open, so that nobody proposes a text who wants to save it, or the other way round. */
  const [isOpen] = useState(roundTable.state === "OPEN");
  const action = isOpen ? propose : draft;
  const paragraphs = paragraphsIn(text.text);
  const send = async (): Promise<void> => {
    // The end of an id is random. The whole id would make the key too long.
    const idempotencyKey = `${title.key} ${text.key}${source?.id.slice(-12) ?? ""}`;
    const input = { agendaItemId: item.id, title: title.text.trim(), locale: locale(), paragraphs, idempotencyKey };
    const outcome = await action.run({ input: { ...input, ...(source && { topicId: source.id }) } });
    if (outcome?.kind !== "done") return;
    remove();
    onSent(outcome.success.recommendation.id);
  };
  return (
    <TextForm
      heading={t("delegate.write.new")}
      back={item.title}
      onClose={onClose}
      title={title}
      text={text}
      paragraphs={paragraphs}
      lang={locale().toLowerCase()}
      action={action}
      label={t(isOpen ? "delegate.write.propose" : "delegate.write.draft")}
      onSend={send}
    >
      <p className="small quiet">{t("delegate.write.language", { language: enumLabel("language", locale()) })}</p>
      {source && <p className="small quiet">{t("delegate.write.topic", { title: source.title })}</p>}
    </TextForm>
  );
}

/**
 * The draft of a new text. It belongs to the item, so the agenda opens it also when its topic is gone. It keeps the topic
 * that it was written for, unless the user opens it from another one.
 */
function useNewText(item: Item, topic: SourceTopic | undefined) {
  const text = useDraft(`text ${item.id}`);
  const stored = useDraft(`topic of text ${item.id}`);
  const isBegun = useIsWriting()(`title ${item.id}`) || text.key !== "";
  const [source] = useState(() => topic ?? (isBegun && stored.text ? (JSON.parse(stored.text) as SourceTopic) : null));
  const title = useDraft(`title ${item.id}`, source?.title);
  const withTopic = (field: DraftField): DraftField => ({
    ...field,
    // The title of another topic is no revision.
    before: field.present,
    write: (next) => {
      field.write(next);
      const json = source ? JSON.stringify(source) : "";
      if (json !== stored.text) stored.write(json);
    },
  });
  const remove = (): void => [title, text, stored].forEach((field) => field.remove());
  return { title: withTopic(title), text: withTopic(text), source, remove };
}

interface RevisedTextProps {
  readonly text: Text;
  readonly onClose: () => void;
}

/** Writes another version of a text of the delegation, in its original language. */
export function RevisedText({ text, onClose }: RevisedTextProps) {
  const version = text.currentVersion;
  const kinds = new Map(version.paragraphs.map(({ paragraphId, kind }) => [paragraphId, kind]));
  const known = version.original.map((one) => ({
    kind: kinds.get(one.paragraphId) ?? "OPERATIVE",
    text: one.text ?? "",
  }));
  const title = useDraft(`title ${text.id}`, version.title);
  const wording = useDraft(`text ${text.id}`, known.map((one) => one.text).join("\n\n"));
  const revise = useAction(DelegateReviseTextDocument);
  const paragraphs = paragraphsIn(wording.text, known);
  const send = async (): Promise<void> => {
    // If the page does not show the newest version yet, the server refuses this one.
    const input = { recommendationId: text.id, expectedVersion: version.number, title: title.text.trim(), paragraphs };
    const outcome = await revise.run({ input });
    if (outcome?.kind !== "done") return;
    title.remove();
    wording.remove();
    onClose();
  };
  return (
    <TextForm
      heading={t("delegate.write.revise")}
      back={text.title}
      onClose={onClose}
      title={title}
      text={wording}
      paragraphs={paragraphs}
      lang={version.originalLocale.toLowerCase()}
      action={revise}
      label={t("delegate.write.save")}
      onSend={send}
    />
  );
}

interface TextFormProps {
  readonly heading: string;
  readonly back: string;
  readonly onClose: () => void;
  readonly title: DraftField;
  readonly text: DraftField;
  readonly paragraphs: readonly WrittenParagraph[];
  readonly lang: string;
  readonly action: { readonly problem: string | null; readonly isBusy: boolean };
  readonly label: string;
  readonly onSend: () => Promise<void>;
  readonly children?: React.ReactNode;
}

function TextForm({ heading, back, onClose, title, text, paragraphs, lang, ...rest }: TextFormProps) {
  const [titleField, textField] = [useId(), useId()];
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (!showRevision(event.currentTarget)) void rest.onSend();
  };
  return (
    <form className="stack amendment-form" onSubmit={submit}>
      <button type="button" className="button is-plain is-small" onClick={onClose}>
        <Icon name="back" /> <span dir="auto">{back}</span>
      </button>
      <h2>{heading}</h2>
      {rest.children}
      <RevisedMeanwhile field={title} lang={lang} />
      <RevisedMeanwhile field={text} lang={lang} />
      <label htmlFor={titleField}>{t("delegate.write.title")}</label>
      <input
        id={titleField}
        name={title.name}
        maxLength={300}
        dir="auto"
        lang={lang}
        autoComplete="off"
        autoFocus
        value={title.text}
        onChange={({ target }) => title.write(target.value)}
      />
      <label htmlFor={textField}>{t("delegate.write.text")}</label>
      <textarea
        id={textField}
        name={text.name}
        rows={9}
        maxLength={20_000}
        dir="auto"
        lang={lang}
        aria-describedby={`${textField}-hint`}
        value={text.text}
        onChange={({ target }) => text.write(target.value)}
      />
      <p className="small quiet" id={`${textField}-hint`}>
        {t("delegate.write.hint")}
      </p>
      {paragraphs.length > 0 && <Preview paragraphs={paragraphs} lang={lang} />}
      <div className="slip">
        <p className="small quiet">{t("delegate.propose.private")}</p>
        <Problem message={rest.action.problem} />
        <button
          type="submit"
          className="button is-main is-wide is-tall"
          disabled={rest.action.isBusy || title.text.trim() === "" || paragraphs.length === 0}
        >
          {rest.label}
        </button>
      </div>
    </form>
  );
}

/** The text as it will be printed. Only operative paragraphs have numbers. */
function Preview({ paragraphs, lang }: { readonly paragraphs: readonly WrittenParagraph[]; readonly lang: string }) {
  const preamble = paragraphs.filter(({ kind }) => kind === "PREAMBULAR").length;
  return (
    <section className="stack">
      <h3>{t("delegate.propose.preview")}</h3>
      <div className="paragraphs" lang={lang}>
        {paragraphs.map(({ kind, text }, index) => (
          <div key={index} data-kind={kind}>
            <p dir="auto">
              {kind === "OPERATIVE" && <bdi className="number">{index - preamble + 1}.</bdi>} {text}
            </p>
          </div>
        ))}
      </div>
    </section>
  );
}
