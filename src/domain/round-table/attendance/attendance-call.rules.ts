/** A delegate of a delegation that has a seat at the round table. */
export interface RosteredDelegate {
  readonly delegationId: string;
  readonly delegateId: string;
  readonly function: string;
  /** Number of the delegate's newest presence record at the seat: odd while checked in, 0 without a record. */
  readonly newest: number;
}

export interface PresenceAnswer {
  readonly delegationId: string;
  readonly isPresent: boolean;
}

export const RANKS = ["HEAD", "ALTERNATE", "DELEGATE", "ADVISER"];

const isCheckedIn = ({ newest }: RosteredDelegate): boolean => newest % 2 === 1;

/**
 * Returns the delegates who must be checked in or out after an attendance call. If a delegation is present but has no delegate
 * checked in, this is its highest-ranking delegate, and the first in the roster among equals. If a delegation is absent,
 * these are all its delegates who are checked in.
 */
export function presenceChanges(
  answers: readonly PresenceAnswer[],
  roster: readonly RosteredDelegate[],
): RosteredDelegate[] {
  return answers.flatMap(({ delegationId, isPresent }) => {
    const people = roster.filter((one) => one.delegationId === delegationId);
    if (!isPresent) return people.filter(isCheckedIn);
    return people.some(isCheckedIn) ? [] : firstInRank(people);
  });
}

function firstInRank(people: readonly RosteredDelegate[]): RosteredDelegate[] {
  const [first] = [...people].sort((one, other) => RANKS.indexOf(one.function) - RANKS.indexOf(other.function));
  return first ? [first] : [];
}
