import { type FormEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { Link } from "wouter";
import { DelegateReopenAnswerDocument } from "../../api/generated/consultation.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { showRevision } from "../../parts/text/revised-meanwhile.js";
import { AnswerText } from "../../features/consultation/answer-text.js";
import type { Consultation, OwnDelegate, Question } from "../../features/consultation/types.js";
import { partOf } from "./answer-drafts.js";
import { PartField, UnsavedWords } from "./part-field.js";
import { useSendAnswer } from "./use-send-answer.js";

interface OwnAnswerProps {
  readonly consultation: Consultation;
  readonly delegate: OwnDelegate;
  /** Whether it has the filled button of the page. */
  readonly isNext: boolean;
  readonly reload: () => void;
}

/** The answer of the user's delegation to an open consultation: a form, or what was submitted. */
export function OwnAnswer(props: OwnAnswerProps) {
  const { consultation, delegate } = props;
  const submittedAt = consultation.myAnswer?.submittedAt;
  const place = useRef<HTMLDivElement>(null);
  const shownFirst = useRef(true);
  // The pressed button is gone, so the focus goes to the start of what has replaced it.
  useEffect(() => {
    if (!shownFirst.current && document.activeElement === document.body) place.current?.focus();
    shownFirst.current = false;
  }, [submittedAt]);
  return (
    <div ref={place} className="consultation" tabIndex={-1}>
      {submittedAt ? <Submitted {...props} submittedAt={submittedAt} /> : <AnswerForm {...props} />}
      {submittedAt && !maySubmit(delegate) && <WhoSubmits delegate={delegate} />}
    </div>
  );
}

/** The answer of the user's delegation after the close. Below results, it is folded away. */
export function PastAnswer({ consultation }: Pick<OwnAnswerProps, "consultation">) {
  const { myAnswer, results } = consultation;
  return (
    <div className="consultation no-print">
      {!myAnswer?.submittedAt && <p className="notice">{t("consultation.notSubmitted")}</p>}
      {myAnswer?.hasUnsubmittedChanges && <p className="notice">{t("consultation.changesLeftOut")}</p>}
      <details className="consultation-fold" open={!results}>
        <summary>{t("consultation.ownAnswer")}</summary>
        <WrittenAnswer consultation={consultation} />
      </details>
    </div>
  );
}

function AnswerForm({ consultation, delegate, isNext, reload }: OwnAnswerProps) {
  const { id, myAnswer, closesAt } = consultation;
  const times = useTimes();
  const { send, hasChanges, isBusy, problem } = useSendAnswer(consultation, reload);
  const [wasSaved, setSaved] = useState(false);
  const isSubmitter = maySubmit(delegate);
  const sendForm = async (form: HTMLFormElement, isSubmitted: boolean): Promise<void> => {
    if (!showRevision(form) && form.reportValidity()) setSaved(await send(isSubmitted));
  };
  const onSubmit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    void sendForm(event.currentTarget, isSubmitter);
  };
  const at = times.moment(closesAt);
  const submitted = myAnswer?.lastSubmittedAt && times.moment(myAnswer.lastSubmittedAt);
  return (
    <form className="consultation" onSubmit={onSubmit}>
      <p className="quiet">{t("consultation.private")}</p>
      <Questions consultation={consultation}>
        {(question) => (
          <PartField consultationId={id} question={question} part={partOf(myAnswer, question)} isBusy={isBusy} />
        )}
      </Questions>
      <div className="consultation-submission">
        <p>{submitted ? t("consultation.stillCounts", { submitted, at }) : t("consultation.mustSubmit", { at })}</p>
        {!isSubmitter && <WhoSubmits delegate={delegate} />}
        <Problem message={problem} />
        <p className="row-of-buttons">
          <button type="submit" className={isNext ? "button is-main" : "button"} data-busy={isBusy || undefined}>
            {t(isSubmitter ? "consultation.submit" : "consultation.save")}
          </button>
          {isSubmitter && (
            <button
              type="button"
              className="button"
              onClick={({ currentTarget }) => void sendForm(currentTarget.form!, false)}
            >
              {t("consultation.save")}
            </button>
          )}
        </p>
        <p className="small quiet" role="status">
          {hasChanges ? t("consultation.unsaved") : wasSaved && myAnswer && t("consultation.saved")}
        </p>
      </div>
    </form>
  );
}

function Submitted({ consultation, delegate, isNext, submittedAt }: OwnAnswerProps & { readonly submittedAt: string }) {
  const times = useTimes();
  const reopen = useAction(DelegateReopenAnswerDocument);
  return (
    <>
      <div className="notice is-good">
        <p role="status">{t("consultation.submitted", { at: times.moment(submittedAt) })}</p>
        <Problem message={reopen.problem} />
        <p className="row-of-buttons">
          <Link className={isNext ? "button is-main" : "button"} href="/">
            {t("consultation.toHome")}
          </Link>
          {maySubmit(delegate) && (
            <button
              type="button"
              className="button"
              onClick={() => void reopen.run({ input: { consultationId: consultation.id } })}
            >
              {t("consultation.reopen")}
            </button>
          )}
        </p>
      </div>
      <WrittenAnswer consultation={consultation} />
    </>
  );
}

function WrittenAnswer({ consultation }: Pick<OwnAnswerProps, "consultation">) {
  const { id, myAnswer } = consultation;
  return (
    <Questions consultation={consultation}>
      {(question) => (
        <>
          <AnswerText question={question} part={partOf(myAnswer, question)} />
          <UnsavedWords consultationId={id} question={question} part={partOf(myAnswer, question)} />
        </>
      )}
    </Questions>
  );
}

interface QuestionsProps extends Pick<OwnAnswerProps, "consultation"> {
  readonly children: (question: Question) => ReactNode;
}

function Questions({ consultation, children }: QuestionsProps) {
  return (
    <ol className="consultation">
      {consultation.questions.map((question) => (
        <li key={question.number} className="consultation-question">
          <h3 className="numbered">
            <span className="number">{question.number}.</span> <span dir="auto">{question.text}</span>
          </h3>
          {children(question)}
        </li>
      ))}
    </ol>
  );
}

function WhoSubmits({ delegate }: Pick<OwnAnswerProps, "delegate">) {
  const names = delegate.delegation.delegates
    .filter(maySubmit)
    .map(({ participation }) => `\u2068${participation.displayName}\u2069`);
  return (
    <p className="notice">
      {names.length > 0 ? t("consultation.whoSubmits", { names: list(names) }) : t("consultation.nobodySubmits")}
    </p>
  );
}

const maySubmit = (delegate: Pick<OwnDelegate, "function">): boolean =>
  delegate.function === "HEAD" || delegate.function === "ALTERNATE";
