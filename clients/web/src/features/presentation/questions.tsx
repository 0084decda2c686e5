import { type FormEvent, useId, useState } from "react";
import {
  DelegateAskQuestionDocument,
  DelegateSupportQuestionDocument,
  DelegateWithdrawQuestionDocument,
  DelegateWithdrawQuestionSupportDocument,
} from "../../api/generated/presentations.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { UnsentWords } from "../../parts/forms/unsent-words.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { TranslatedParagraph } from "../translation/translated.js";
import { type Change, ownSupport } from "./presentation-changes.js";
import type { Presentation, Question } from "./use-presentation.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/languages/language-choice.js";

interface QuestionsProps {
  readonly presentation: Presentation;
  readonly refetch: () => void;
  readonly change: (change: Change) => void;
}

const questionDraft = (presentationId: string): string => `new question ${presentationId}`;

/** The questions from the floor, with a form to ask one and the fate of the own questions. */
export function Questions({ presentation, refetch, change }: QuestionsProps) {
  const { isTakingQuestions, openQuestions, settledQuestions, myQuestions } = presentation;
  const heading = useId();
  const mine = new Set(myQuestions.map(({ id }) => id));
  const others = [...openQuestions.nodes, ...settledQuestions.nodes].filter(({ id }) => !mine.has(id));
  const draft = useDraft(questionDraft(presentation.id));
  const unsent = isTakingQuestions || draft.text === "" ? "" : (JSON.parse(draft.text) as NewQuestion).text.trim();
  if (!isTakingQuestions && unsent === "" && others.length === 0 && myQuestions.length === 0) return null;
  return (
    <section className="panel stack" aria-labelledby={heading}>
      <h3 id={heading}>{t("presentation.questions")}</h3>
      {isTakingQuestions ? (
        <AskForm presentationId={presentation.id} onAsked={refetch} />
      ) : (
        <p className="quiet">{t("presentation.questions.closed")}</p>
      )}
      {unsent !== "" && <UnsentWords text={unsent} onDiscard={draft.remove} />}
      {myQuestions.length > 0 && (
        <>
          <h4>{t("presentation.questions.own")}</h4>
          <ul className="stack">
            {myQuestions.map((question) => (
              <OwnQuestion key={question.id} question={question} onChange={refetch} />
            ))}
          </ul>
        </>
      )}
      {others.length > 0 && (
        <>
          <h4>{t("presentation.questions.others")}</h4>
          <ul className="stack">
            {others.map((question) => (
              <OtherQuestion
                key={question.id}
                question={question}
                presentation={presentation}
                refetch={refetch}
                change={change}
              />
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

/** What is stored as one draft, so that a question without a name is never restored with the name. */
interface NewQuestion {
  readonly text: string;
  readonly isNamed: boolean;
}

function AskForm({ presentationId, onAsked }: { readonly presentationId: string; readonly onAsked: () => void }) {
  /** What the form contains after a question was sent: no text, and the same choice about the name. */
  const [empty, setEmpty] = useState<NewQuestion>({ text: "", isNamed: true });
  const draft = useDraft(questionDraft(presentationId), JSON.stringify(empty));
  const { text, isNamed } = JSON.parse(draft.text) as NewQuestion;
  const change = (next: Partial<NewQuestion>): void => draft.write(JSON.stringify({ text, isNamed, ...next }));
  const language = useWrittenLanguage(draft.name, text);
  const field = useId();
  const ask = useAction(DelegateAskQuestionDocument);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const { locale } = language;
    const input = { presentationId, text: text.trim(), isNamed, locale, idempotencyKey: draft.key + locale };
    const outcome = await ask.run({ input });
    if (outcome?.kind !== "done") return;
    setEmpty({ text: "", isNamed });
    draft.remove();
    language.remove();
    onAsked();
  };
  return (
    <form className="stack" onSubmit={(event) => void submit(event)}>
      <label htmlFor={field}>{t("presentation.ask.label")}</label>
      <LimitedTextarea
        id={field}
        name={draft.name}
        rows={2}
        limit={500}
        dir="auto"
        value={text}
        onChange={({ target }) => change({ text: target.value })}
      />
      <LanguageChoice language={language} />
      <label className="poll-option">
        <input type="checkbox" checked={isNamed} onChange={({ target }) => change({ isNamed: target.checked })} />
        {t("presentation.ask.named")}
      </label>
      <p className="small quiet">{t(isNamed ? "presentation.ask.namedWords" : "presentation.ask.unnamedWords")}</p>
      <Problem message={ask.problem} />
      <button type="submit" className="button" disabled={ask.isBusy || text.trim() === ""}>
        {t("presentation.ask.send")}
      </button>
    </form>
  );
}

/** What became of an own question. */
function OwnQuestion({ question, onChange }: { readonly question: Question; readonly onChange: () => void }) {
  const withdraw = useAction(DelegateWithdrawQuestionDocument);
  const [isAsking, setAsking] = useState(false);
  const { id, text, state, isShown, supportCount, reason } = question;
  return (
    <li className="remark">
      <TranslatedParagraph id={id} locale={question.locale} text={text} />
      <p className="small quiet">
        {isShown ? t("presentation.question.shown") : enumLabel("questionState", state)}
        {reason && (
          <>
            {" · "}
            <bdi>{reason}</bdi>
          </>
        )}
        {state === "OPEN" && <> · {t("presentation.question.support", { count: supportCount })}</>}
      </p>
      {state === "OPEN" && isAsking && (
        <Confirmation
          label={t("presentation.question.withdraw")}
          action={withdraw}
          onCancel={() => setAsking(false)}
          onConfirm={() => void withdraw.run({ input: { questionId: id } }).then(onChange)}
        >
          {t("presentation.question.withdrawWords")}
        </Confirmation>
      )}
      {state === "OPEN" && !isAsking && (
        <button type="button" className="button is-small is-plain" onClick={() => setAsking(true)}>
          {t("presentation.question.withdraw")} …
        </button>
      )}
      {state !== "OPEN" && <Problem message={withdraw.problem} />}
    </li>
  );
}

function OtherQuestion({ question, presentation, refetch, change }: { readonly question: Question } & QuestionsProps) {
  const support = useAction(DelegateSupportQuestionDocument);
  const withdraw = useAction(DelegateWithdrawQuestionSupportDocument);
  const { id, text, author, state, isShown, supportCount } = question;
  const isSupported = presentation.supportedQuestionIds.includes(id);
  const toggle = async (): Promise<void> => {
    const outcome = await (isSupported ? withdraw : support).run({ input: { questionId: id } });
    if (outcome?.kind === "done") change(ownSupport(id, !isSupported));
    else refetch();
  };
  return (
    <li className="remark question-row">
      <div>
        <TranslatedParagraph id={id} locale={question.locale} text={text} />
        <p className="small quiet">
          <bdi>{author?.displayName ?? t("presentation.question.unnamed")}</bdi>
          {(isShown || state !== "OPEN") && (
            <> · {isShown ? t("presentation.question.shown") : enumLabel("questionState", state)}</>
          )}
        </p>
        <Problem message={support.problem ?? withdraw.problem} />
      </div>
      <button
        type="button"
        className="button support"
        aria-pressed={isSupported}
        aria-label={t("presentation.question.supportThis", { count: supportCount })}
        disabled={state !== "OPEN" || support.isBusy || withdraw.isBusy}
        onClick={() => void toggle()}
      >
        <span aria-hidden="true">▲</span> {number(supportCount)}
      </button>
    </li>
  );
}
