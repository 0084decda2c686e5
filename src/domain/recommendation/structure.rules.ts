import { ParagraphKind, ParagraphLevel } from "./paragraphs/paragraph.enums.js";
import { LEVEL } from "./level-sentences.rules.js";
import type { Sentence } from "../../platform/kernel/sentence.js";

/** What decides the number of a paragraph, and to which other one it belongs. */
export interface Structured {
  readonly kind: ParagraphKind;
  readonly level: ParagraphLevel;
}

/** A paragraph contains the paragraphs after it, as long as they are of its kind and deeper. */
export function depthOf(level: ParagraphLevel): number {
  if (level === ParagraphLevel.ANNEX) return 0;
  if (level === ParagraphLevel.SUBPARAGRAPH) return 2;
  return level === ParagraphLevel.SUB_SUBPARAGRAPH ? 3 : 1;
}

/** Returns for each paragraph the index of the paragraph or annex that contains it directly; null if there is none. */
export function parentIndexes(paragraphs: readonly Structured[]): (number | null)[] {
  const open: number[] = [];
  return paragraphs.map((paragraph, index) => {
    while (open.length > 0 && !contains(paragraphs[open.at(-1)!]!, paragraph)) open.pop();
    open.push(index);
    return open.at(-2) ?? null;
  });
}

/** Returns a paragraph with its sub-paragraphs, or an annex with its content; empty if the id is unknown. */
export function withDescendants<Row extends Structured & { readonly id: string }>(
  paragraphs: readonly Row[],
  id: string,
): Row[] {
  const start = paragraphs.findIndex((one) => one.id === id);
  if (start === -1) return [];
  let end = start + 1;
  while (end < paragraphs.length && contains(paragraphs[start]!, paragraphs[end]!)) end += 1;
  return paragraphs.slice(start, end);
}

/** Returns why the levels of a text do not fit together, as a sentence for its author; null if they do. */
export function structureProblem(paragraphs: readonly Structured[]): string | null {
  return structureSentence(paragraphs)?.en ?? null;
}

/** Returns the same in all languages. */
export function structureSentence(paragraphs: readonly Structured[]): Sentence | null {
  const parents = parentIndexes(paragraphs);
  for (const [index, { kind, level }] of paragraphs.entries()) {
    const place = { number: index + 1, count: paragraphs.length };
    const parent = paragraphs[parents[index] ?? -1]?.level;
    if (level === ParagraphLevel.ANNEX && kind === ParagraphKind.PREAMBULAR) return LEVEL.annexInPreamble(place);
    const isUnderParagraph = parent !== undefined && depthOf(parent) === 1 && parent !== ParagraphLevel.HEADING;
    if (level === ParagraphLevel.SUBPARAGRAPH && !isUnderParagraph) return LEVEL.noParagraph(place);
    if (level === ParagraphLevel.SUB_SUBPARAGRAPH && parent !== ParagraphLevel.SUBPARAGRAPH)
      return LEVEL.noSubparagraph(place);
  }
  return null;
}

function contains(earlier: Structured, later: Structured): boolean {
  return earlier.kind === later.kind && depthOf(earlier.level) < depthOf(later.level);
}
