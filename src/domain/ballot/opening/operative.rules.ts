import { ParagraphKind, ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import type { Structured } from "../../recommendation/structure.rules.js";

/** Returns whether a text says anything that can be adopted. Headings and annexes do not count. */
export function hasOperativeParagraph(paragraphs: readonly Structured[]): boolean {
  const annex = paragraphs.findIndex(({ level }) => level === ParagraphLevel.ANNEX);
  const body = annex === -1 ? paragraphs : paragraphs.slice(0, annex);
  return body.some(({ kind, level }) => kind === ParagraphKind.OPERATIVE && level !== ParagraphLevel.HEADING);
}
