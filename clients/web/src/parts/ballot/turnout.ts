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
  readonly departedCount: number;
  readonly decision: { readonly absentCount: number } | null;
  /** Phones do not load this list. They use `mayVote` of the seats. */
  readonly eligibleDelegations?: readonly { readonly delegation: { readonly id: string } }[];
}

interface Seat {
  readonly isPresent: boolean;
  readonly delegation: { readonly id: string; readonly kind: string; readonly mayVote?: boolean };
}

/**
 * Tells absent delegations from those that have not voted. A page that may not know who has voted still expects the vote of a
 * delegation that has left during the ballot, until it sees the decision.
 */
export function turnoutOf(ballot: CountedBallot, seats: Iterable<Seat>): RoomTurnout {
  const { turnout, departedCount, decision, eligibleDelegations } = ballot;
  const { voted, eligible } = turnout;
  const voters = eligibleDelegations && new Set(eligibleDelegations.map((one) => one.delegation.id));
  const isEligible = ({ delegation }: Seat): boolean => voters?.has(delegation.id) ?? delegation.mayVote === true;
  const members = [...seats].filter(({ delegation }) => delegation.kind === "MEMBER");
  const absent = members.filter(({ isPresent }) => !isPresent);
  // A rounded turnout hides up to four votes.
  const departed = Math.min(departedCount, voted + 4);
  const countOf = ({ length }: Seat[]): number => decision?.absentCount ?? Math.max(0, length - departed);
  return {
    voted,
    expected: Math.max(voted, eligible - countOf(absent.filter(isEligible))),
    absent: countOf(absent),
    ineligible: members.filter((seat) => seat.isPresent && !isEligible(seat)).length,
    isRounded: ballot.mode === "SECRET" && ballot.closedAt === null && voted < eligible,
  };
}

/** Returns "27 of 35 have voted". A rounded turnout is never given as an exact number. */
export function turnoutSentence({ voted, expected, isRounded }: Omit<RoomTurnout, "absent" | "ineligible">): string {
  const key = !isRounded ? "tally.voted" : voted > 0 ? "tally.votedAtLeast" : "tally.canVote";
  return t(key, { voted: number(voted), eligible: number(expected) });
}

/** Returns why the other members are not expected to vote: "Absent: 12 · May not vote: 2". */
export function absenceSentence({ absent, ineligible }: RoomTurnout): string {
  const sentence = absent > 0 ? t("tally.absent", { count: number(absent) }) : t("tally.nobodyAbsent");
  return ineligible > 0 ? `${sentence} · ${t("tally.ineligible", { count: number(ineligible) })}` : sentence;
}
