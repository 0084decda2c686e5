/** An idea that is in no topic, or a topic. */
export interface Candidate {
  /** The id of the idea, or of the first idea of the topic. Ids grow with time. */
  readonly ideaId: string;
  readonly delegationId: string;
  /** The number of delegations that have posted or support it. */
  readonly support: number;
}

/**
 * Returns the `count` most supported, the best first. A tie goes to a delegation that has none among them yet, and then to the
 * earlier idea. With hidden names only the time counts, because the choice could betray an author.
 */
export function mostSupported<Own extends Candidate>(
  candidates: readonly Own[],
  count: number,
  hidesNames: boolean,
): Own[] {
  const left = candidates.toSorted((a, b) => b.support - a.support || (a.ideaId < b.ideaId ? -1 : 1));
  const chosen: Own[] = [];
  while (chosen.length < count && left.length > 0) {
    const isFirstOfAuthor = ({ support, delegationId }: Own): boolean =>
      support === left[0]!.support && chosen.every((other) => other.delegationId !== delegationId);
    chosen.push(...left.splice(hidesNames ? 0 : Math.max(0, left.findIndex(isFirstOfAuthor)), 1));
  }
  return chosen;
}
