import { Countdown } from "../../parts/countdown.js";
import { t } from "../../messages/messages.js";
import { useBallot } from "../../features/delegation/ballot-query.js";
import { isTakingVotes } from "../../features/delegation/viewer.js";

/** A bar at the bottom of the other tabs that leads to an open ballot. */
export function OpenBallotBar({ ballots, vote }: { readonly ballots: readonly string[]; readonly vote: () => void }) {
  return ballots[0] === undefined ? null : <Bar id={ballots[0]} vote={vote} />;
}

function Bar({ id, vote }: { readonly id: string; readonly vote: () => void }) {
  const { ballot } = useBallot(id);
  if (!ballot || !isTakingVotes(ballot)) return null;
  const isVoted = ballot.myVote !== null || ballot.hasVoted === true;
  return (
    <button type="button" className="open-bar" onClick={vote}>
      <span>{t(isVoted ? "delegate.bar.voted" : "delegate.bar.open")}</span>
      {ballot.closesAt && <Countdown until={ballot.closesAt} label={t("delegate.ballot.timeLeft")} />}
      <strong>{t(isVoted ? "delegate.bar.look" : "delegate.bar.vote")}</strong>
    </button>
  );
}
