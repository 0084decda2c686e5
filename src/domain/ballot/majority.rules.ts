import type { MajorityRule } from "../conference/rule-sets/rule-set.rules.js";

/** Numbers of votes. */
export type Tally = {
  readonly for: number;
  readonly against: number;
  readonly abstain: number;
};

/** The numbers that a majority can depend on. */
export interface VoteCounts {
  readonly tally: Tally;
  /** Members of the round table when the ballot was opened. */
  readonly members: number;
  /** Eligible delegations that count as present: they are checked in or took part in the ballot. */
  readonly present: number;
}

/** Returns the number that the majority is a fraction of. */
export function baseOf({ base }: MajorityRule, { tally, members, present }: VoteCounts): number {
  const cast = tally.for + tally.against;
  return { CAST: cast, CAST_WITH_ABSTENTIONS: cast + tally.abstain, PRESENT: present, MEMBERS: members }[base];
}

/**
 * Returns the smallest number of votes for that reaches the majority, with the base as it is. It is always more than
 * half of the votes for and against, so a tie or a ballot without votes for never adopts.
 */
export function votesNeeded(majority: MajorityRule, counts: VoteCounts): number {
  const { numerator, denominator, strict } = majority;
  const scaled = baseOf(majority, counts) * numerator;
  const fraction = strict ? Math.floor(scaled / denominator) + 1 : Math.ceil(scaled / denominator);
  return Math.max(fraction, Math.floor((counts.tally.for + counts.tally.against) / 2) + 1);
}

export function isAdopted(majority: MajorityRule, counts: VoteCounts): boolean {
  return counts.tally.for >= votesNeeded(majority, counts);
}

/** Returns the fraction in English, for example "at least 2/3 of the votes for and against". */
export function describeMajority({ numerator, denominator, base, strict }: MajorityRule): string {
  const of = {
    CAST: "the votes for and against",
    CAST_WITH_ABSTENTIONS: "all votes, including abstentions",
    PRESENT: "the eligible delegations that were present",
    MEMBERS: "all members",
  }[base];
  if (numerator === denominator) return `all of ${of}`;
  return `${strict ? "more than" : "at least"} ${numerator}/${denominator} of ${of}`;
}
