import { openAmendments } from "../../parts/text/voting-order.js";
import { allowsConsensus, isUndecided, isWithGroup, obstacleToBallot, takesMotions } from "./questions.js";
import type { Ballot, RoundTable, TextDetails } from "./types.js";

type LiveBallot = Pick<Ballot, "state" | "mode"> | null;

/** Returns whether the server accepts the actions that need more than `useNeeds()` tells. `ballot` is open, or not announced yet. */
export function possibleSteps(roundTable: RoundTable, ballot: LiveBallot, text: TextDetails | null) {
  const { state, presidingOfficer, myAdmission } = roundTable;
  const isOver = state === "CLOSED" || state === "CANCELLED";
  const isFree = state === "OPEN" && ballot === null;
  const takesVotes = ballot?.state === "OPEN" || ballot?.state === "LOCKING";
  const open = isFree && text && isUndecided(text) && !isWithGroup(text) ? text : null;
  return {
    noteVote: takesVotes && (ballot.mode === "RECORDED" || ballot.mode === "ROLL_CALL"),
    cancelVote: takesVotes,
    consensus:
      open !== null &&
      allowsConsensus(roundTable) &&
      openAmendments(open).length === 0 &&
      takesMotions(open) &&
      !obstacleToBallot(roundTable, open, "TEXT"),
    motion: open !== null && takesMotions(open) && !obstacleToBallot(roundTable, open, "MOTION"),
    takeChair:
      myAdmission.mayTakeChair && !myAdmission.isPresiding && presidingOfficer !== null && !takesVotes && !isOver,
    allPresent: state === "OPEN" || state === "SCHEDULED",
  };
}

/** Returns what staff can do with the chair's text while no ballot is open or waits for its announcement. */
export function possibleWriting(text: TextDetails | null): { readonly revise: boolean; readonly withdraw: boolean } {
  if (!text?.isChairsText || !isUndecided(text) || isWithGroup(text)) return { revise: false, withdraw: false };
  const wasVotedOn = text.ballots.some(
    ({ amendment, motion, state }) => !amendment && !motion && state !== "CANCELLED" && state !== "ANNULLED",
  );
  return { revise: text.canBeRevised, withdraw: text.origins.length === 0 && !wasVotedOn };
}
