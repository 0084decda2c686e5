import type { Structured } from "../recommendation/structure.rules.js";
import { withDescendants } from "../recommendation/structure.rules.js";
import { BallotMode, Outcome } from "./ballot.enums.js";
import { MotionKind, MotionResult } from "./motions/motion.enums.js";

/** The most paragraphs that the chair can name in one separate vote. Their sub-paragraphs do not count. */
export const MAX_SEPARATE_PARAGRAPHS = 50;

/** Returns what the outcome of its ballot means for a motion. */
export function resultOf(kind: MotionKind, mode: BallotMode, outcome: Outcome): MotionResult {
  if (outcome === Outcome.ANNULLED) return MotionResult.ANNULLED;
  if (outcome === Outcome.NO_QUORUM) return MotionResult.NO_QUORUM;
  const isNoAction = kind === MotionKind.NO_ACTION;
  if (outcome === Outcome.ADOPTED) return isNoAction ? MotionResult.CARRIED : MotionResult.RETAINED;
  if (mode === BallotMode.CONSENSUS) return MotionResult.NO_CONSENSUS;
  return isNoAction ? MotionResult.DEFEATED : MotionResult.NOT_RETAINED;
}

/** A text in two parts, each in the order of the text. */
export interface Division<Row> {
  /** The paragraphs of a separate vote, with everything that belongs to them. */
  readonly separated: Row[];
  readonly remaining: Row[];
}

/** Takes paragraphs out of a text, together with their sub-paragraphs. Unknown ids take nothing out. */
export function divide<Row extends Structured & { readonly id: string }>(
  paragraphs: readonly Row[],
  paragraphIds: readonly string[],
): Division<Row> {
  const chosen = new Set(paragraphIds);
  const separated = new Set<Row>();
  for (const [index, paragraph] of paragraphs.entries())
    if (chosen.has(paragraph.id) && !separated.has(paragraph))
      for (const one of withDescendants(paragraphs.slice(index), paragraph.id)) separated.add(one);
  return { separated: [...separated], remaining: paragraphs.filter((one) => !separated.has(one)) };
}
