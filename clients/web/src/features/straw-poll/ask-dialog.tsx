import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import { FacilitatorOpenStrawPollDocument, StrawPollCountDocument } from "../../api/generated/straw-polls.js";
import type { StrawPollParagraphInput } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { LanguageChoice, useWrittenLanguage, type WrittenLanguage } from "../../parts/languages/language-choice.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useRoundTable } from "../chair/round-table-context.js";
import type { Bracket } from "../drafting/labels.js";
import { QUOTAS } from "../limits/limits.js";
import { QuotaWarning } from "../limits/warnings.js";
import { Wording } from "./parts.js";
import { Unreadable } from "../translation/unreadable.js";
import { useBracketTranslations } from "./use-bracket-translations.js";

interface AskDialogProps {
  readonly agendaItemId: string;
  /** The paragraph as the chair sees it; omitted for a question about the item. */
  readonly paragraph?:
    | undefined
    | {
        readonly input: StrawPollParagraphInput;
        readonly number: string | null;
        readonly text: string;
        readonly brackets: readonly Bracket[];
      };
  readonly onClose: () => void;
}

/** Asks the room. The standard question needs no typing, nor does the choice between the wordings of a bracket. */
export function AskDialog({ agendaItemId, paragraph, onClose }: AskDialogProps) {
  const { roundTable } = useRoundTable();
  const open = useAction(FacilitatorOpenStrawPollDocument);
  const form = useId();
  const subject = paragraph?.input.paragraphId ?? agendaItemId;
  const question = useDraft(`straw question ${subject}`);
  const options = useDraft(`straw options ${subject}`);
  const language = useWrittenLanguage(question.name, `${question.text}\n${options.text}`);
  const [isOwn, setOwn] = useState(question.text !== "" || options.text !== "");
  const [bracket, setBracket] = useState(paragraph?.brackets[0]);
  const translations = useBracketTranslations(paragraph, isOwn ? undefined : bracket);
  const [replaces] = useState(roundTable.openStrawPoll !== null);
  const count = usePolledQuery(StrawPollCountDocument, { id: roundTable.id }, 0).data?.roundTable?.strawPollCount ?? 0;
  const isFull = count >= QUOTAS.strawPolls;
  const button = useRef<HTMLButtonElement>(null);
  // Enter asks at once. This effect runs after that of the dialog, which puts the focus on the first field.
  useEffect(() => button.current?.focus(), []);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (isFull) return;
    const input = {
      agendaItemId,
      idempotencyKey: open.key(),
      paragraph: paragraph?.input ?? null,
      ...(bracket && {
        question: t("strawPoll.bracket"),
        options: [...bracket.wordings],
        locale: locale(),
        translations,
      }),
      ...(isOwn && { question: question.text, options: optionsIn(options), locale: language.locale }),
    };
    if ((await open.run({ input }))?.kind !== "done") return;
    if (isOwn) for (const draft of [question, options, language]) draft.remove();
    onClose();
  };
  return (
    <Dialog
      title={t("strawPoll.ask")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button
            ref={button}
            type="submit"
            form={form}
            className="button is-main"
            aria-disabled={open.isBusy || isFull}
          >
            {t("strawPoll.send")}
          </button>
        </>
      }
    >
      <form id={form} className="straw-form" onSubmit={(event) => void submit(event)}>
        <p className="small straw-kind">{t("strawPoll.kind")}</p>
        {paragraph && <Wording number={paragraph.number} text={paragraph.text} />}
        {!isOwn && <ReadyQuestions paragraph={paragraph} chosen={bracket} onChoose={setBracket} />}
        <label className="tick">
          <input type="checkbox" checked={isOwn} onChange={({ target }) => setOwn(target.checked)} />
          {t("strawPoll.own")}
        </label>
        {isOwn && <OwnWords question={question} options={options} language={language} />}
        <Unreadable
          subjectIds={paragraph ? [paragraph.input.recommendationId] : []}
          paragraphId={paragraph?.input.paragraphId}
          typedIn={isOwn ? language.locale : bracket && locale()}
          alsoIn={translations.filter(({ options }) => options).map(({ locale }) => locale)}
        />
        <QuotaWarning strawPolls={count} />
        {replaces && <p className="notice is-warning">{t("strawPoll.replaces")}</p>}
        <Problem message={open.problem} />
      </form>
    </Dialog>
  );
}

interface ReadyQuestionsProps extends Pick<AskDialogProps, "paragraph"> {
  /** Undefined for the standard question. */
  readonly chosen: Bracket | undefined;
  readonly onChoose: (bracket: Bracket | undefined) => void;
}

function ReadyQuestions({ paragraph, chosen, onChoose }: ReadyQuestionsProps) {
  const standard = t(paragraph ? "strawPoll.standard.paragraph" : "strawPoll.standard.item");
  const wordsOf = (bracket: Bracket | undefined) => (
    <span>
      <strong>{bracket ? t("strawPoll.bracket") : standard}</strong>
      <br />
      {bracket ? <bdi>{bracket.wordings.join(" · ")}</bdi> : t("strawPoll.standard.options")}
    </span>
  );
  if (!paragraph?.brackets.length) return <p>{wordsOf(undefined)}</p>;
  return (
    <fieldset className="straw-ready">
      <legend>{t("strawPoll.question")}</legend>
      {[...paragraph.brackets, undefined].map((bracket, index) => (
        <label key={index} className="tick">
          <input type="radio" name="ready" checked={bracket === chosen} onChange={() => onChoose(bracket)} />
          {wordsOf(bracket)}
        </label>
      ))}
    </fieldset>
  );
}

/** Null stands for the standard options. */
export function optionsIn({ text }: DraftField): string[] | null {
  const lines = text.split("\n").flatMap((line) => line.trim() || []);
  return lines.length > 0 ? lines : null;
}

interface OwnWordsProps {
  readonly question: DraftField;
  readonly options: DraftField;
  /** Null if the language cannot change. */
  readonly language: WrittenLanguage | null;
}

export function OwnWords({ question, options, language }: OwnWordsProps) {
  return (
    <>
      <label>
        {t("strawPoll.question")}
        <input
          dir="auto"
          required
          name={question.name}
          value={question.text}
          onChange={({ target }) => question.write(target.value)}
        />
      </label>
      <label>
        {t("strawPoll.options")}
        <textarea
          dir="auto"
          rows={4}
          name={options.name}
          placeholder={t("strawPoll.standard.options").replaceAll(" · ", "\n")}
          value={options.text}
          onChange={({ target }) => options.write(target.value)}
        />
      </label>
      {language && <LanguageChoice language={language} />}
    </>
  );
}
