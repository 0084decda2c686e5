import { focusedText } from "../../parts/text/focus.js";
import type { BallotFacts, BreakoutFacts, SeatFacts, StrawPollFacts } from "./asked.js";
import {
  type Ballot,
  isItsTurn,
  isOver,
  isTakingVotes,
  isVoting,
  ownFloor,
  type Viewer,
  whyNotVotingNow,
} from "./viewer.js";

/** `viewer`: what `viewerIn` returns for the query `DelegateRoundTable`. */
export function seatFacts(viewer: Viewer, isBeforeItsDay = false): SeatFacts {
  const { roundTable, delegation, seat } = viewer;
  return {
    roundTableId: roundTable.id,
    isOver: isOver(roundTable),
    mustCheckIn: seat?.isPresent === false && !isBeforeItsDay,
    isMember: seat !== undefined && delegation.kind === "MEMBER",
    isAdviser: viewer.function === "ADVISER",
    speechId: ownFloor(viewer).speechId,
    isVoting: isVoting(roundTable),
    draftedId: focusedText(roundTable)?.id,
  };
}

/** `ballot`: of the query `DelegateBallot`, for one of `currentBallots`. */
export function ballotFacts(viewer: Viewer, ballot: Ballot): BallotFacts {
  return {
    id: ballot.id,
    isConsensus: ballot.mode === "CONSENSUS",
    mayVote: isTakingVotes(ballot) && !whyNotVotingNow(viewer, ballot) && isItsTurn(ballot, viewer.delegation.id),
    hasVoted: ballot.myVote !== null || ballot.hasVoted === true,
  };
}

interface StrawPoll {
  readonly id: string;
  readonly isOpen: boolean;
  readonly isDiscarded: boolean;
  readonly asAsked: object | null;
  /** By the id of the delegation. */
  readonly answers: ReadonlyMap<string, number>;
}

/** `poll`: the query `StrawPoll`, as `StrawPollStore` keeps it. */
export function strawPollFacts(poll: StrawPoll, delegationId: string): StrawPollFacts {
  const { id, isOpen, isDiscarded, asAsked, answers } = poll;
  return { id, isOpen, hasAnswered: answers.has(delegationId), hasChanged: isDiscarded || asAsked !== null };
}

interface Presentation {
  readonly polls: readonly { readonly id: string; readonly state: string; readonly myAnswer: object | null }[];
}

/** `presentation`: of the query `Presentation`, for the item under discussion. */
export const unansweredPollIds = ({ polls }: Presentation): string[] =>
  polls.filter(({ state, myAnswer }) => state === "OPEN" && !myAnswer).map(({ id }) => id);

interface Change {
  readonly amendment: {
    readonly id: string;
    readonly supporterIds: readonly string[];
    readonly opponentIds: readonly string[];
  };
}

/** `changes`: `outlineOf(draftingOf(text)).focus.changes`, for the text of the subscription `LiveText`. */
export const unansweredChangeIds = (changes: readonly Change[], delegationId: string): string[] =>
  changes.flatMap(({ amendment: { id, supporterIds, opponentIds } }) =>
    [...supporterIds, ...opponentIds].includes(delegationId) ? [] : id,
  );

interface Breakout {
  readonly id: string;
  readonly isOpen: boolean;
  readonly ideas: ReadonlyMap<string, unknown>;
  readonly ours: ReadonlySet<string>;
  readonly shown: { readonly id: string } | null;
  readonly ranking: {
    readonly id: string;
    readonly isOpen: boolean;
    readonly countedElsewhereIds: readonly string[];
  } | null;
  readonly answer: { readonly rankingId: string; readonly topicIds: readonly string[] | null } | null;
}

/** `breakout`: what `breakoutOf` returns for the query `Breakout`, for the item under discussion. */
export function breakoutFacts(
  { id, isOpen, ideas, ours, ranking, answer, shown }: Breakout,
  delegationId: string,
): BreakoutFacts {
  // An answer whose topics were all deleted does not count.
  const hasAnswered = answer?.rankingId === ranking?.id && answer?.topicIds?.length !== 0;
  return {
    id,
    isOpen,
    shownId: shown?.id,
    hasPosted: [...ours].some((one) => ideas.has(one)),
    ranking: ranking && {
      id: ranking.id,
      isOpen: ranking.isOpen,
      hasAnswered: hasAnswered || ranking.countedElsewhereIds.includes(delegationId),
    },
  };
}
