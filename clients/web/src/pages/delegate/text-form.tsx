import { type FormEvent, Suspense, useId, useState } from "react";
import {
  DelegateDraftTextDocument,
  DelegateProposeTextDocument,
  DelegateReviseTextDocument,
} from "../../api/generated/delegate.js";
import type { Locale } from "../../api/generated/types.js";
import { locale, t, withMessages } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/action.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon } from "../../parts/icon.js";
import { lazy } from "../../parts/lazy.js";
import { LimitedInput, LimitedTextarea } from "../../parts/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft, useIsWriting } from "../../parts/use-draft.js";
import { type CorrectedText, useCorrectedText } from "../reading/use-corrected-text.js";
import { RevisedMeanwhile, showRevision } from "./revised-meanwhile.js";
import type { Text } from "./types.js";
import type { Item, RoundTable } from "./viewer.js";

const TextReading = lazy(() => withMessages("reading", import("../reading/text-reading.js")));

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
  const send = async (): Promise<void> => {
    // The end of an id is random. The whole id would make the key too long.
    const idempotencyKey = `${title.key} ${text.key}${source?.id.slice(-12) ?? ""}`;
    const input = {
      agendaItemId: item.id,
      title: title.text.trim(),
      locale: locale(),
      ...inputOf(text),
      idempotencyKey,
    };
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
      locale={locale()}
      recommendationId={null}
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
  const text = useCorrectedText(useDraft(`text ${item.id}`));
  const stored = useDraft(`topic of text ${item.id}`);
  const isBegun = useIsWriting()(`title ${item.id}`) || text.key !== "";
  const [source] = useState(() => topic ?? (isBegun && stored.text ? (JSON.parse(stored.text) as SourceTopic) : null));
  const title = useDraft(`title ${item.id}`, source?.title);
  const withTopic = <Field extends DraftField>(field: Field): Field => ({
    ...field,
    // The title of another topic is no revision.
    before: field.present,
    write: (next: string) => {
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
  const title = useDraft(`title ${text.id}`, version.title);
  const wording = useCorrectedText(useDraft(`text ${text.id}`, version.original.map((one) => one.text).join("\n\n")));
  const revise = useAction(DelegateReviseTextDocument);
  const send = async (): Promise<void> => {
    // If the page does not show the newest version yet, the server refuses this one.
    const input = {
      recommendationId: text.id,
      expectedVersion: version.number,
      title: title.text.trim(),
      ...inputOf(wording),
    };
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
      locale={version.originalLocale}
      recommendationId={text.id}
      action={revise}
      label={t("delegate.write.save")}
      onSend={send}
    />
  );
}

const inputOf = ({ text, corrections }: CorrectedText) => ({ text, corrections: [...corrections] });

interface TextFormProps {
  readonly heading: string;
  readonly back: string;
  readonly onClose: () => void;
  readonly title: DraftField;
  readonly text: CorrectedText;
  readonly locale: Locale;
  /** The text that is revised. */
  readonly recommendationId: string | null;
  readonly action: { readonly problem: string | null; readonly isBusy: boolean };
  readonly label: string;
  readonly onSend: () => Promise<void>;
  readonly children?: React.ReactNode;
}

function TextForm({ heading, back, onClose, title, text, ...rest }: TextFormProps) {
  const lang = rest.locale.toLowerCase();
  const isEmpty = text.text.trim() === "";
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
      <LimitedInput
        id={titleField}
        name={title.name}
        limit={300}
        dir="auto"
        lang={lang}
        autoComplete="off"
        autoFocus
        value={title.text}
        onChange={({ target }) => title.write(target.value)}
      />
      <label htmlFor={textField}>{t("delegate.write.text")}</label>
      <LimitedTextarea
        id={textField}
        name={text.name}
        rows={9}
        limit={300_000}
        dir="auto"
        lang={lang}
        aria-describedby={`${textField}-hint`}
        value={text.text}
        onChange={({ target }) => text.write(target.value)}
      />
      <p className="small quiet" id={`${textField}-hint`}>
        {t("delegate.write.hint")}
      </p>
      {!isEmpty && (
        <ErrorBoundary>
          <Suspense fallback={null}>
            <TextReading field={text} locale={rest.locale} recommendationId={rest.recommendationId} />
          </Suspense>
        </ErrorBoundary>
      )}
      <div className="slip">
        <p className="small quiet">{t("delegate.propose.private")}</p>
        <Problem message={rest.action.problem} />
        <button
          type="submit"
          className="button is-main is-wide is-tall"
          disabled={rest.action.isBusy || title.text.trim() === "" || isEmpty}
        >
          {rest.label}
        </button>
      </div>
    </form>
  );
}
