import { countParagraphs, labelOf, roman } from "../numbering.rules.js";
import { ParagraphLevel } from "./paragraph.enums.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { parentIndexes } from "../structure.rules.js";

type Named = Pick<Paragraph, "id" | "kind" | "level" | "isTitle">;

/** Hundreds of amendments ask for names in the same text. */
const known = new WeakMap<readonly Named[], ReadonlyMap<string, string>>();

/** Returns the name of a paragraph for messages, for example "operative paragraph 2 (a)". */
export function paragraphName(paragraphs: readonly Named[], id: string): string {
  if (!known.has(paragraphs)) known.set(paragraphs, namesOf(paragraphs));
  return known.get(paragraphs)!.get(id) ?? "a paragraph";
}

function namesOf(paragraphs: readonly Named[]): Map<string, string> {
  const [counts, parents] = [countParagraphs(paragraphs), parentIndexes(paragraphs)];
  const names = new Map<string, string>();
  let [preambular, unnumbered] = [0, 0];
  const nameOf = ({ level, isTitle }: Named, index: number): string => {
    const [count, parent] = [counts[index]!, paragraphs[parents[index] ?? -1]];
    if (isTitle) return "the title";
    if (count.number !== null) return `operative paragraph ${count.number}`;
    if (level === ParagraphLevel.ANNEX) return labelOf(count, "EN")!;
    if (level === ParagraphLevel.HEADING) return `heading ${roman(count.ordinal!).toUpperCase()}`;
    if (count.ordinal !== null && parent) return `${names.get(parent.id)} ${labelOf(count, "EN")}`;
    if (level === ParagraphLevel.UNNUMBERED) return `unnumbered paragraph ${(unnumbered += 1)}`;
    return `preambular paragraph ${(preambular += 1)}`;
  };
  for (const [index, paragraph] of paragraphs.entries()) names.set(paragraph.id, nameOf(paragraph, index));
  return names;
}
