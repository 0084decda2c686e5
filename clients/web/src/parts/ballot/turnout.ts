import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";

/** The turnout of a ballot, as people in the room count it. */
export interface RoomTurnout {
  readonly voted: number;
  /** Delegations that have voted, or are present and may vote. */
  readonly expected: number;
  /** Members that are absent and have not voted. */
  readonly absent: number;
  /** Members that are present, but not on the list of the ballot. */
  readonly ineligible: number;
  /** Whether `voted` is rounded down, as in an open secret ballot. */
  readonly isRounded: boolean;
}

interface CountedBallot {
  readonly mode: string;
  readonly closedAt: string | null;
  readonly turnout: { readonly voted: number; readonly eligible: number };
  readonly decision: { readonly absentCount: number } | null;
  /** Phones do not load this list. They use `mayVote` of the seats. */
  readonly eligibleDelegations?: readonly {
    readonly hasVoted: boolean | null;
    readonly delegation: { readonly id: string };
  }[];
}

interface Seat {
  readonly isPresent: boolean;
  readonly delegation: { readonly id: string; readonly kind: string; readonly mayVote?: boolean };
}

/**
 * Tells absent delegations from those that have not voted. A page that does not know who has voted takes a delegation that has
 * left after its vote for absent, until it sees the decision.
 */
export function turnoutOf(ballot: CountedBallot, seats: Iterable<Seat>): RoomTurnout {
  const { turnout, decision, eligibleDelegations } = ballot;
  const { voted, eligible } = turnout;
  const voters = eligibleDelegations && new Map(eligibleDelegations.map((one) => [one.delegation.id, one.hasVoted]));
  const isEligible = ({ delegation }: Seat): boolean => voters?.has(delegation.id) ?? delegation.mayVote === true;
  const members = [...seats].filter(({ delegation }) => delegation.kind === "MEMBER");
  const absent = members.filter(({ isPresent, delegation }) => !isPresent && !voters?.get(delegation.id));
  return {
    voted,
    expected: Math.max(voted, eligible - (decision?.absentCount ?? absent.filter(isEligible).length)),
    absent: decision?.absentCount ?? absent.length,
    ineligible: members.filter((seat) => seat.isPresent && !isEligible(seat)).length,
    isRounded: ballot.mode === "SECRET" && ballot.closedAt === null && voted < eligible,
  };
}

/** Returns "27 of 35 have voted". A rounded turnout is never given as an exact number. */
export function turnoutSentence({ voted, expected, isRounded }: RoomTurnout): string {
  const key = !isRounded ? "tally.voted" : voted > 0 ? "tally.votedAtLeast" : "tally.canVote";
  return t(key, { voted: number(voted), eligible: number(expected) });
}

/** Returns why the other members are not expected to vote: "Absent: 12 · May not vote: 2". */
export function absenceSentence({ absent, ineligible }: RoomTurnout): string {
  const sentence = absent > 0 ? t("tally.absent", { count: number(absent) }) : t("tally.nobodyAbsent");
  return ineligible > 0 ? `${sentence} · ${t("tally.ineligible", { count: number(ineligible) })}` : sentence;
}
