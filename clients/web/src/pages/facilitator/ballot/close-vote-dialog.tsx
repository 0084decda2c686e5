import {
  FacilitatorCloseBallotDocument,
  FacilitatorLockBallotDocument,
} from "../../../api/generated/facilitator-actions.js";
import { turnoutOf } from "../../../parts/ballot/turnout.js";
import { useTimes } from "../../../parts/app-context.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { presentWithoutVote, useBallot } from "./ballot-panel.js";
import { pendingReadIns } from "./read-ins.js";
import type { Ballot } from "../../../features/chair/types.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useQuestion } from "./use-question.js";

const MAX_NAMED = 8;

interface CloseVoteDialogProps {
  /** The ballot when the dialog was opened. */
  readonly opened: Ballot;
  readonly onClose: () => void;
}

/**
 * Asks before a vote is closed, and names the present delegations that have not voted. The safe choice, keeping it open, has
 * the focus. Closing starts a countdown, except for a consensus and a roll-call vote.
 */
export function CloseVoteDialog({ opened, onClose }: CloseVoteDialogProps) {
  const ballot = useBallot(opened.id) ?? opened;
  const question = useQuestion(ballot);
  const times = useTimes();
  const close = useAction(FacilitatorCloseBallotDocument);
  const lock = useAction(FacilitatorLockBallotDocument);
  /** Somebody else has closed the ballot, or its time is over. */
  const isOver = ballot.state !== "OPEN";
  const unconfirmed = pendingReadIns(ballot);
  const isConsensus = ballot.mode === "CONSENSUS";
  const hasCountdown = !isConsensus && ballot.mode !== "ROLL_CALL";
  const confirm = async (): Promise<void> => {
    const input = { ballotId: ballot.id };
    const outcome = hasCountdown ? await lock.run({ input }) : await close.run({ input });
    if (outcome?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t(isConsensus && !ballot.motion ? "close.consensusTitle" : "close.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t(isOver ? "page.close" : "close.keepOpen")}
          </button>
          <button
            type="button"
            className="button is-main"
            disabled={close.isBusy || lock.isBusy || isOver}
            onClick={() => void confirm()}
          >
            {t(isConsensus ? (ballot.motion ? "close.decide" : "close.adopt") : "close.now")}
          </button>
        </>
      }
    >
      <p dir="auto">{question}</p>
      {isConsensus ? (
        <p>{t("consensus.objections", { count: ballot.objections.length })}</p>
      ) : (
        <WithoutVote ballot={ballot} />
      )}
      {unconfirmed.length > 0 && (
        <p className="notice is-warning">{t("close.unconfirmed", { count: unconfirmed.length })}</p>
      )}
      {isOver && (
        <p className="notice" role="status">
          {enumLabel("ballotState", ballot.state)}
          {ballot.closedAt && <> · {times.clock(ballot.closedAt)}</>}
        </p>
      )}
      {!isOver && <p className="small quiet">{t(hasCountdown ? "close.afterCountdown" : "close.forGood")}</p>}
      <Problem message={isOver ? null : (close.problem ?? lock.problem)} />
    </Dialog>
  );
}

export function WithoutVote({ ballot }: { readonly ballot: Ballot }) {
  const { seats } = useRoundTable();
  const { voted, expected, isRounded } = turnoutOf(ballot, seats.values());
  if (ballot.mode === "SECRET" && voted < expected)
    return (
      <p>
        {t("tally.missing", { missing: expected - voted })}. {isRounded && t("tally.rounded")}
      </p>
    );
  const names = presentWithoutVote(ballot, seats);
  if (names.length === 0) return <p className="notice is-good">{t("close.everybodyVoted")}</p>;
  const rest = names.length - MAX_NAMED;
  return (
    <p className="notice is-warning">
      {t("close.missing", { count: names.length })}{" "}
      {list([...names.slice(0, MAX_NAMED), ...(rest > 0 ? [t("close.more", { count: rest })] : [])])}
    </p>
  );
}
