import type { ReactNode } from "react";
import { Link } from "wouter";
import {
  FacilitatorConfirmAnnulmentDocument,
  FacilitatorProposeAnnulmentDocument,
  FacilitatorWithdrawAnnulmentDocument,
} from "../../../api/generated/facilitator-actions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { numberOf, useText } from "../../../features/chair/text-query.js";
import type { Ballot } from "../../../features/chair/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { decisionSentence, quorumSentence, ruleSentence } from "../../../parts/ballot/decision-sentences.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { ErrorBoundary } from "../../../parts/error-boundary.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { ReasonDialog } from "../../../parts/forms/reason-dialog.js";
import { Proof } from "./proof.js";
import { AddSecondPerson } from "./second-person.js";
import { useQuestion } from "./use-question.js";

/** The result of a ballot: the sentence for the chair to read out, the votes, the rule and the quorum. */
export function Result({ ballot, children: votes }: { readonly ballot: Ballot; readonly children: ReactNode }) {
  const { mayPreside } = useRoundTable();
  const times = useTimes();
  const { decision } = ballot;
  if (ballot.state === "CANCELLED")
    return (
      <>
        <p className="notice" dir="auto">
          {t("result.cancelled", { reason: ballot.cancelReason ?? "" })}
        </p>
        {votes}
      </>
    );
  if (!decision)
    return (
      <>
        <p className="quiet">{t("result.counting")}</p>
        {votes}
      </>
    );
  const isWaiting = ballot.state === "CLOSED";
  const isLive = ballot.tallyVisibility === "LIVE" && ballot.mode !== "SECRET";
  return (
    <div className="result figures">
      {isWaiting && (
        <h1 className="above" id={`question-${ballot.id}`}>
          {t(!mayPreside ? "result.waiting" : isLive ? "result.readOutLive" : "result.readOut")}
        </h1>
      )}
      <blockquote className="verdict" data-outcome={decision.outcome}>
        <Verdict ballot={ballot} />
      </blockquote>
      {votes}
      <p className="quiet">
        {ruleSentence(decision, ballot.majorityRule)} {quorumSentence(decision)}
      </p>
      {isWaiting && ballot.closedAt && (
        <p className="quiet">
          {enumLabel("ballotState", "CLOSED")} · {times.clock(ballot.closedAt)}
        </p>
      )}
      {ballot.declaredAt && <p className="quiet">{t("result.declaredAt", { at: times.clock(ballot.declaredAt) })}</p>}
    </div>
  );
}

/** Stands for the decisive word in the sentence, until it is replaced by an element. */
const WORD = "\0";

/** The result as the chair reads it out: what was decided, and the votes. */
function Verdict({ ballot }: { readonly ballot: Ballot }): ReactNode {
  const { text } = useText(ballot.recommendation.id);
  const question = useQuestion(ballot);
  const decision = ballot.decision!;
  const { outcome, tally } = decision;
  const isByMajority = ballot.mode !== "CONSENSUS" && (outcome === "ADOPTED" || outcome === "NOT_ADOPTED");
  const amendment = text?.amendments.find(({ id }) => id === ballot.amendment?.id);
  const change =
    amendment && t("verdict.amendment", { number: numberOf(amendment), name: nameOf(amendment.proposedBy) });
  // The question on a change points to words that the result does not show.
  const about = ballot.motion ? ballot.localQuestion : change ? `${change}.` : question;
  if (ballot.motion || !text || !tally || !isByMajority)
    return (
      <>
        {(ballot.motion || ballot.state === "CLOSED") && <bdi>{about}</bdi>}{" "}
        <strong>{decisionSentence(decision, ballot)}</strong>
      </>
    );
  const subject = change ?? t("verdict.text", { title: text.title });
  const word = t(`verdict.word.${outcome}`);
  const [before, after] = t(`verdict.${outcome}`, { subject, word: WORD, ...tally }).split(WORD);
  return (
    <>
      {before}
      <strong>{word}</strong>
      {after}
    </>
  );
}

/** What can follow a result: its annulment, and the proof. */
export function AfterResult({ ballot }: { readonly ballot: Ballot }) {
  const { mayPreside } = useRoundTable();
  const { decision } = ballot;
  return (
    <div className="after-result">
      <p dir="auto" className="small quiet">
        {decision?.citation}
      </p>
      {ballot.declaredAt && (
        <Link className="button is-small is-plain" href={`/ballot/${ballot.id}`}>
          {t("sheet.link")}
        </Link>
      )}
      {(mayPreside || ballot.annulment) && <Annulment ballot={ballot} mayPreside={mayPreside} />}
      {decision?.proof && (
        <ErrorBoundary>
          <Proof ballotId={ballot.id} proof={decision.proof} />
        </ErrorBoundary>
      )}
    </div>
  );
}

/** An annulment needs two people with different offices: one proposes it and the other confirms it. */
function Annulment({ ballot, mayPreside }: { readonly ballot: Ballot; readonly mayPreside: boolean }) {
  const confirm = useAction(FacilitatorConfirmAnnulmentDocument);
  const withdraw = useAction(FacilitatorWithdrawAnnulmentDocument);
  const openDialog = useDialogs();
  const { annulment } = ballot;
  const { state, conference } = useRoundTable().roundTable;
  const isOwn = conference.myParticipation?.id === annulment?.proposedBy.id;
  const problem = confirm.problem ?? withdraw.problem;
  const input = { ballotId: ballot.id };
  if (annulment && !annulment.confirmedAt)
    return (
      <div className="notice is-warning">
        <p dir="auto">{t("annulment.waiting", { by: annulment.proposedBy.displayName, reason: annulment.reason })}</p>
        {annulment.mayConfirm && <p>{t("annulment.final")}</p>}
        {mayPreside && (
          <p className="row-of-buttons">
            {annulment.mayConfirm && (
              <button
                type="button"
                className="button is-small is-grave"
                disabled={confirm.isBusy}
                onClick={() => void confirm.run({ input })}
              >
                {t("annulment.confirm")}
              </button>
            )}
            <button
              type="button"
              className="button is-small"
              disabled={withdraw.isBusy}
              onClick={() => void withdraw.run({ input })}
            >
              {t("annulment.withdraw")}
            </button>
            {isOwn && <AddSecondPerson />}
          </p>
        )}
        <Problem message={problem} />
      </div>
    );
  if (annulment)
    return (
      <p className="notice is-warning" dir="auto">
        {t("annulment.done", { reason: annulment.reason })}
      </p>
    );
  if (state === "CLOSED") return <p className="small quiet">{t("annulment.ended")}</p>;
  return (
    <button
      type="button"
      className="button is-small is-plain"
      onClick={() => openDialog((close) => <AnnulmentDialog ballotId={ballot.id} onClose={close} />)}
    >
      {t("annulment.propose")}
    </button>
  );
}

function AnnulmentDialog({ ballotId, onClose }: { readonly ballotId: string; readonly onClose: () => void }) {
  const propose = useAction(FacilitatorProposeAnnulmentDocument);
  return (
    <ReasonDialog
      draft={`annul ${ballotId}`}
      title={t("annulment.title")}
      explanation={t("annulment.words")}
      action={t("annulment.send")}
      problem={propose.problem}
      onClose={onClose}
      onConfirm={async (reason) => (await propose.run({ input: { ballotId, reason } }))?.kind === "done"}
    />
  );
}
