import "./presentation.css";
import { type RefObject, useId, useReducer, useRef, useState } from "react";
import {
  FacilitatorCloseQuestionsDocument,
  FacilitatorHideQuestionDocument,
  FacilitatorMarkQuestionAnsweredDocument,
  FacilitatorMergeQuestionDocument,
  FacilitatorOpenQuestionsDocument,
  FacilitatorReopenQuestionDocument,
  FacilitatorSetQuestionAsideDocument,
  FacilitatorShowQuestionDocument,
} from "../../api/generated/presentation-actions.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { Dialog, useDialogs } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import { ReasonDialog } from "../../parts/forms/reason-dialog.js";
import { useHeld } from "../../parts/use-held.js";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { TranslationScope } from "../translation/scope.js";
import { TranslatedLine, TranslatedParagraph } from "../translation/translated.js";
import { About } from "./about.js";
import { PollControls } from "./poll-controls.js";
import { type Presentation, type Question, usePresentation } from "./use-presentation.js";
import { Unreadable } from "../translation/unreadable.js";

export interface ChairProps {
  readonly id: string;
  readonly mayPreside: boolean;
}

/** A presentation for the chair: the questions from the floor, those with the most support first, and the polls. */
export function ChairPresentation({ id, mayPreside }: ChairProps) {
  const { presentation, error, refetch } = usePresentation(id, 0, useFeed());
  if (!presentation) return <Loading error={error} retry={refetch} />;
  return (
    <div className="presentation stack">
      <section aria-label={t("presentation.about")}>
        <h1 dir="auto">{presentation.agendaItem.title}</h1>
        <About presentation={presentation} title={presentation.agendaItem.title} />
      </section>
      <Controls presentation={presentation} mayPreside={mayPreside} />
    </div>
  );
}

interface QuestionListProps {
  readonly presentation: Presentation;
  readonly mayPreside: boolean;
}

export function Controls({ presentation, mayPreside }: QuestionListProps) {
  const [prepared] = presentation.preparedPolls ?? [];
  return (
    <TranslationScope of={{ agendaItemId: presentation.agendaItem.id }}>
      <QuestionList presentation={presentation} mayPreside={mayPreside} />
      {presentation.mayRun && <PollControls presentation={presentation} />}
      {prepared?.locale && <Unreadable typedIn={prepared.locale} />}
    </TranslationScope>
  );
}

function QuestionList({ presentation, mayPreside }: QuestionListProps) {
  const heading = useId();
  const open = useAction(FacilitatorOpenQuestionsDocument);
  const close = useAction(FacilitatorCloseQuestionsDocument);
  const { id, isTakingQuestions } = presentation;
  const toggle = isTakingQuestions ? close : open;
  const list = useRef<HTMLOListElement>(null);
  const waiting = useHeldOrder(
    presentation.openQuestions.nodes.filter(({ state }) => state === "OPEN"),
    list,
  );
  // Rendering again ends the held order.
  const [, release] = useReducer((count: number) => count + 1, 0);
  const settled = presentation.settledQuestions.nodes;
  return (
    <section className="panel stack" aria-labelledby={heading}>
      <h2 id={heading}>{t("presentation.questions")}</h2>
      {mayPreside && (
        <button
          type="button"
          className="button"
          disabled={toggle.isBusy}
          onClick={() => void toggle.run({ input: { presentationId: id } })}
        >
          {t(isTakingQuestions ? "presentation.questions.close" : "presentation.questions.open")}
        </button>
      )}
      <Problem message={open.problem ?? close.problem} />
      {waiting.length === 0 && <p className="quiet">{t("presentation.questions.none")}</p>}
      <ol className="stack" ref={list} onPointerLeave={release} onBlur={release}>
        {waiting.map((question) => (
          <Waiting
            key={question.id}
            question={question}
            others={waiting}
            itemId={presentation.agendaItem.id}
            mayPreside={mayPreside}
          />
        ))}
      </ol>
      {settled.length > 0 && (
        <details>
          <summary>{t("presentation.questions.settled", { count: settled.length })}</summary>
          <ul className="stack">
            {settled.map((question) => (
              <Settled key={question.id} question={question} mayPreside={mayPreside} />
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}

/**
 * Returns the questions in the order of their support. While the pointer or the keyboard focus is in the list, they keep
 * their order and new ones come last, so that nobody clicks on the wrong question.
 */
function useHeldOrder(questions: readonly Question[], list: RefObject<HTMLOListElement | null>): readonly Question[] {
  // A button that was clicked keeps the focus. Only the keyboard makes it visible.
  const isInUse = (): boolean =>
    Boolean(list.current?.matches(":hover") || list.current?.querySelector(":focus-visible"));
  const order = useHeld(
    questions.map(({ id }) => id),
    isInUse,
  );
  for (const { id } of questions) if (!order.includes(id)) order.push(id);
  return questions.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
}

interface RowProps {
  readonly question: Question;
  readonly mayPreside: boolean;
}

function Words({ question: { id, locale, text, author, supportCount, isShown } }: Pick<RowProps, "question">) {
  return (
    <>
      <TranslatedParagraph id={id} locale={locale} text={text} />
      <p className="small quiet">
        <span className="number">▲ {number(supportCount)}</span> ·{" "}
        <bdi>{author?.displayName ?? t("presentation.question.unnamed")}</bdi>
        {isShown && <> · {t("presentation.question.shown")}</>}
      </p>
    </>
  );
}

interface WaitingProps extends RowProps {
  readonly others: readonly Question[];
  readonly itemId: string;
}

function Waiting({ question, others, itemId, mayPreside }: WaitingProps) {
  const openDialog = useDialogs();
  const show = useAction(FacilitatorShowQuestionDocument);
  const hide = useAction(FacilitatorHideQuestionDocument);
  const answered = useAction(FacilitatorMarkQuestionAnsweredDocument);
  const input = { questionId: question.id };
  const display = question.isShown ? hide : show;
  const isBusy = display.isBusy || answered.isBusy;
  return (
    <li className="remark">
      <Words question={question} />
      {mayPreside && (
        <div className="row-of-buttons">
          <button
            type="button"
            className="button is-small"
            disabled={isBusy}
            onClick={() => void display.run({ input })}
          >
            {t(question.isShown ? "presentation.question.hide" : "presentation.question.show")}
          </button>
          <button
            type="button"
            className="button is-small"
            disabled={isBusy}
            onClick={() => void answered.run({ input })}
          >
            {t("presentation.question.answered")}
          </button>
          {others.length > 1 && (
            <button
              type="button"
              className="button is-small is-plain"
              onClick={() =>
                openDialog((onClose) => (
                  <TranslationScope of={{ agendaItemId: itemId }}>
                    <MergeDialog question={question} others={others} onClose={onClose} />
                  </TranslationScope>
                ))
              }
            >
              {t("presentation.question.merge")}
            </button>
          )}
          <button
            type="button"
            className="button is-small is-plain"
            onClick={() => openDialog((onClose) => <SetAsideDialog question={question} onClose={onClose} />)}
          >
            {t("presentation.question.setAside")}
          </button>
        </div>
      )}
      <Problem message={show.problem ?? hide.problem ?? answered.problem} />
    </li>
  );
}

function Settled({ question, mayPreside }: RowProps) {
  const reopen = useAction(FacilitatorReopenQuestionDocument);
  return (
    <li className="remark">
      <Words question={question} />
      <p className="small">
        {enumLabel("questionState", question.state)}
        {question.reason && (
          <>
            {" · "}
            <bdi>{question.reason}</bdi>
          </>
        )}
      </p>
      {mayPreside && (
        <button
          type="button"
          className="button is-small is-plain"
          disabled={reopen.isBusy}
          onClick={() => void reopen.run({ input: { questionId: question.id } })}
        >
          {t("presentation.question.putBack")}
        </button>
      )}
      <Problem message={reopen.problem} />
    </li>
  );
}

interface DialogProps {
  readonly question: Question;
  readonly onClose: () => void;
}

function SetAsideDialog({ question, onClose }: DialogProps) {
  const setAside = useAction(FacilitatorSetQuestionAsideDocument);
  return (
    <ReasonDialog
      draft={`aside ${question.id}`}
      title={t("presentation.question.setAside")}
      explanation={t("presentation.question.setAsideWords")}
      action={t("presentation.question.setAside")}
      problem={setAside.problem}
      onClose={onClose}
      onConfirm={async (reason) => {
        const outcome = await setAside.run({ input: { questionId: question.id, reason } });
        return outcome?.kind === "done";
      }}
    />
  );
}

/** Chooses the question into which another one is merged. The people who support both are counted once. */
function MergeDialog({ question, others, onClose }: DialogProps & { readonly others: readonly Question[] }) {
  const merge = useAction(FacilitatorMergeQuestionDocument);
  const [chosen, setChosen] = useState<string | null>(null);
  const confirm = async (): Promise<void> => {
    const outcome = await merge.run({ input: { questionId: question.id, intoQuestionId: chosen! } });
    if (outcome?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t("presentation.question.merge")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          <button type="button" className="button is-main" disabled={!chosen} onClick={() => void confirm()}>
            {t("presentation.question.merge")}
          </button>
        </>
      }
    >
      <form>
        <TranslatedParagraph {...question} />
        <fieldset>
          <legend>{t("presentation.question.mergeInto")}</legend>
          {others
            .filter(({ id }) => id !== question.id)
            .map(({ id, locale, text }) => (
              <label key={id} className="poll-option">
                <input type="radio" name="into" checked={chosen === id} onChange={() => setChosen(id)} />
                <TranslatedLine id={id} locale={locale} text={text} />
              </label>
            ))}
        </fieldset>
        <p className="small quiet">{t("presentation.question.mergeWords")}</p>
        <Problem message={merge.problem} />
      </form>
    </Dialog>
  );
}
