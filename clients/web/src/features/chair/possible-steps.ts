import { openAmendments } from "../../parts/text/voting-order.js";
import { allowsConsensus, isUndecided, isWithGroup, obstacleToBallot, takesMotions } from "./questions.js";
import { currentItem } from "./shown.js";
import type { Ballot, RoundTable, TextDetails } from "./types.js";

type LiveBallot = Pick<Ballot, "state" | "mode"> | null;

/** Returns which actions of the menus the server accepts now. `ballot` is open, or not announced yet. */
export function possibleSteps(roundTable: RoundTable, ballot: LiveBallot, text: TextDetails | null) {
  const { state, presidingOfficer, myAdmission } = roundTable;
  const item = currentItem(roundTable);
  const isOver = state === "CLOSED" || state === "CANCELLED";
  const isFree = state === "OPEN" && ballot === null;
  const takesVotes = ballot?.state === "OPEN" || ballot?.state === "LOCKING";
  const hasItem = isFree && item !== undefined;
  const open = isFree && text && isUndecided(text) && !isWithGroup(text) ? text : null;
  return {
    noteVote: takesVotes && (ballot.mode === "RECORDED" || ballot.mode === "ROLL_CALL"),
    cancelVote: takesVotes,
    askForIdeas: hasItem && !item.breakout?.isOpen,
    endBreakout: !isOver && item?.breakout?.isOpen === true,
    showPriorities: hasItem && roundTable.kind === "PLENARY",
    goThrough: open !== null,
    consensus:
      open !== null &&
      allowsConsensus(roundTable) &&
      openAmendments(open).length === 0 &&
      takesMotions(open) &&
      !obstacleToBallot(roundTable, open, "TEXT"),
    motion: open !== null && takesMotions(open) && !obstacleToBallot(roundTable, open, "MOTION"),
    formGroup: open !== null && !open.copyFor,

    endItem: hasItem,
    takeChair:
      myAdmission.mayTakeChair && !myAdmission.isPresiding && presidingOfficer !== null && !takesVotes && !isOver,
    allPresent: state === "OPEN" || state === "SCHEDULED",
    endSitting: isFree,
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
