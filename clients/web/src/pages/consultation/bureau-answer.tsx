import { useState } from "react";
import { DelegateReopenAnswerDocument, DelegateSubmitAnswerDocument } from "../../api/generated/consultation.js";
import type { DelegateFunction } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useTimes } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { useIsWriting } from "../../parts/use-draft.js";
import { AnswerText } from "../../features/consultation/answer-text.js";
import { draftName, PartForm, UnsavedWords } from "./part-form.js";
import type { Consultation } from "../../features/consultation/types.js";

interface BureauAnswerProps {
  readonly consultation: Consultation;
  /** The user's function in the delegation. */
  readonly ownFunction: DelegateFunction;
  readonly reload: () => void;
}

/** The answer of the user's delegation: a form for each question, or what was written. */
export function BureauAnswer({ consultation, ownFunction, reload }: BureauAnswerProps) {
  const { questions, myAnswer, state } = consultation;
  const canWrite = state === "OPEN" && !myAnswer?.submittedAt;
  const partOf = (number: number) => myAnswer?.parts.find(({ questionNumber }) => questionNumber === number);
  return (
    <div className="consultation">
      {state === "OPEN" && <p className="quiet">{t("consultation.private")}</p>}
      {state !== "OPEN" && !myAnswer?.submittedAt && <p className="notice">{t("consultation.notSubmitted")}</p>}
      {state !== "OPEN" && myAnswer?.hasUnsubmittedChanges && (
        <p className="notice">{t("consultation.changesLeftOut")}</p>
      )}
      <ol className="consultation">
        {questions.map((question) => (
          <li key={question.number} className="consultation-question">
            <h3 dir="auto">
              <span className="number">{question.number}.</span> {question.text}
            </h3>
            {canWrite ? (
              <PartForm
                consultationId={consultation.id}
                question={question}
                part={partOf(question.number)}
                reload={reload}
              />
            ) : (
              <>
                <AnswerText question={question} part={partOf(question.number)} />
                <UnsavedWords consultationId={consultation.id} question={question} part={partOf(question.number)} />
              </>
            )}
          </li>
        ))}
      </ol>
      {state === "OPEN" && (
        <Submission
          consultation={consultation}
          maySubmit={ownFunction === "HEAD" || ownFunction === "ALTERNATE"}
          reload={reload}
        />
      )}
    </div>
  );
}

interface SubmissionProps extends Pick<BureauAnswerProps, "consultation" | "reload"> {
  readonly maySubmit: boolean;
}

/** Submits the answer as the user sees it, or makes it a draft again. */
function Submission({ consultation, maySubmit, reload }: SubmissionProps) {
  const { id: consultationId, myAnswer, closesAt } = consultation;
  const times = useTimes();
  const isWriting = useIsWriting();
  const submit = useAction(DelegateSubmitAnswerDocument);
  const reopen = useAction(DelegateReopenAnswerDocument);
  const [isUnsaved, setUnsaved] = useState(false);
  const submittedAt = myAnswer?.submittedAt;
  const send = async (): Promise<void> => {
    const hasDrafts = isWriting(draftName(consultationId));
    setUnsaved(hasDrafts);
    if (hasDrafts) return;
    const outcome = await submit.run({ input: { consultationId, expectedVersion: myAnswer?.version ?? 0 } });
    if (outcome?.kind !== "done") reload();
  };
  return (
    <div className="consultation-submission">
      <p role="status">
        {submittedAt
          ? t("consultation.submitted", { at: times.moment(submittedAt) })
          : myAnswer?.lastSubmittedAt
            ? t("consultation.stillCounts", {
                submitted: times.moment(myAnswer.lastSubmittedAt),
                at: times.moment(closesAt),
              })
            : t("consultation.mustSubmit", { at: times.moment(closesAt) })}
      </p>
      {!maySubmit && <p className="quiet">{t("consultation.whoSubmits")}</p>}
      <Problem message={isUnsaved ? t("consultation.saveFirst") : (submit.problem ?? reopen.problem)} />
      {maySubmit && !submittedAt && (
        <button type="button" className="button is-main" disabled={submit.isBusy} onClick={() => void send()}>
          {t("consultation.submit")}
        </button>
      )}
      {maySubmit && submittedAt && (
        <button
          type="button"
          className="button"
          disabled={reopen.isBusy}
          onClick={() => void reopen.run({ input: { consultationId } })}
        >
          {t("consultation.reopen")}
        </button>
      )}
    </div>
  );
}
