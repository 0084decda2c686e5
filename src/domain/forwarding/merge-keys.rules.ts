import { createHash } from "node:crypto";
import { visibleText } from "../../platform/kernel/text.js";
import { ParagraphLevel } from "../recommendation/paragraphs/paragraph.enums.js";
import type { ParagraphContent } from "../recommendation/paragraphs.rules.js";
import { parentIndexes } from "../recommendation/structure.rules.js";

/**
 * Returns a key for each paragraph of a text. Merging makes one of all paragraphs with the same key. Words alone do not
 * decide: "(a) every year;" means something else under another paragraph. So a paragraph is compared together with its
 * sub-paragraphs, an annex with its content, and a heading with its section. The key of a part is that of its parent, a
 * slash and a number.
 */
export function mergeKeys(paragraphs: readonly ParagraphContent[]): string[] {
  const parents = parentIndexes(paragraphs);
  const keys: string[] = [];
  let root = 0;
  for (const [index, parent] of parents.entries()) {
    if (parent === null) root = index;
    keys.push(parent === null ? hashOf(comparedWith(index, paragraphs, parents)) : `${keys[parent]}/${index - root}`);
  }
  return keys;
}

/** Returns the key of the paragraph or annex that contains a paragraph; null if there is none. */
export const parentKey = (key: string): string | null =>
  key.includes("/") ? key.slice(0, key.lastIndexOf("/")) : null;

function comparedWith(
  start: number,
  paragraphs: readonly ParagraphContent[],
  parents: readonly (number | null)[],
): readonly ParagraphContent[] {
  const first = paragraphs[start]!;
  const isInSection = ({ kind, level }: ParagraphContent): boolean =>
    first.level === ParagraphLevel.HEADING &&
    kind === first.kind &&
    level !== ParagraphLevel.HEADING &&
    level !== ParagraphLevel.ANNEX;
  let end = start + 1;
  while (end < paragraphs.length && (parents[end] !== null || isInSection(paragraphs[end]!))) end += 1;
  return paragraphs.slice(start, end);
}

function hashOf(paragraphs: readonly ParagraphContent[]): string {
  const content = paragraphs.map(({ kind, level, text }) => [kind, level, visibleText(text).replaceAll("\n", " ")]);
  return createHash("sha256").update(JSON.stringify(content)).digest("hex").slice(0, 32);
}
