import type { Amendment } from "./amendment.entity.js";
import { AmendmentKind, AmendmentState } from "./amendment.enums.js";
import { isInText } from "./amendment.rules.js";
import { allChangesOf, type AmendmentChange, changesOf } from "./change.rules.js";
import { type Contradiction, contradictionsIn } from "./adoption/rebase-edits.rules.js";
import { applyEdits } from "./word-edits.rules.js";

/**
 * Returns what the chair has to decide about a pending amendment because adopted ones contradict it. `all` are the
 * amendments to the same recommendation.
 */
export function contradictionsOf(amendment: Amendment, all: readonly Amendment[]): Contradiction[] {
  if (amendment.settledAt !== null) return [];
  return allChangesOf(amendment).flatMap((change) => contradictionsOfChange(amendment, change, all));
}

/** Returns a change without what adopted amendments contradict; null if nothing remains. `before` is its old text. */
export function restOf(
  amendment: Amendment,
  change: AmendmentChange,
  before: string,
  all: readonly Amendment[],
): AmendmentChange | null {
  if (contradictionsOfChange(amendment, change, all).length === 0) return change;
  const edits = change.lost ? [] : (change.edits ?? []).filter(({ contested }) => !contested);
  return edits.length === 0 ? null : { ...change, edits, text: applyEdits(before, edits) };
}

function contradictionsOfChange(
  { proposedAt }: Amendment,
  { kind, paragraphId, edits, lost }: AmendmentChange,
  all: readonly Amendment[],
): Contradiction[] {
  if (lost) return [lost];
  if (kind !== AmendmentKind.MOVE) return contradictionsIn(edits ?? []);
  const isSameMove = (one: AmendmentChange): boolean => one.kind === kind && one.paragraphId === paragraphId;
  const moves = all.filter(
    (one) => isInText(one.state) && one.settledAt! > proposedAt && changesOf(one).some(isSameMove),
  );
  return moves.map(({ number }) => ({ by: number, phrase: null }));
}

/**
 * Returns whether a contradicted amendment should lapse. It should if the round table has voted for other words or
 * another place. If only the sponsors have accepted them, the round table has not decided yet.
 */
export function shouldLapse(contradictions: readonly Contradiction[], all: readonly Amendment[]): boolean {
  const isAdopted = (number: number | null): boolean =>
    all.some((one) => one.number === number && one.state === AmendmentState.ADOPTED);
  return contradictions.some(({ by }) => isAdopted(by));
}

/** Returns contradictions in words. */
export function reasonFor(contradictions: readonly Contradiction[]): string {
  return contradictions.map(sentenceFor).join(" ");
}

function sentenceFor({ by, phrase }: Contradiction): string {
  const name = by === null ? "The revised text" : `A.${by}`;
  if (phrase === null) return `${name} moves the paragraph to another place.`;
  const { original, adopted, proposed } = phrase;
  if (adopted === proposed) return `${name} puts “${original}” elsewhere; this one deletes it.`;
  const own = proposed === "" ? "nothing" : `“${proposed}”`;
  if (original === "") return `${name} inserts “${adopted}”; this one has ${own} there.`;
  if (adopted === "") return `${name} deletes “${original}”; this one has ${own} there.`;
  return `${name} replaces “${original}” by “${adopted}”; this one has ${own} there.`;
}
