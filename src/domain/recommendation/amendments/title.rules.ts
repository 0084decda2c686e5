import { type ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Paragraph } from "../paragraphs.rules.js";

/** No real paragraph has this kind, so nothing is placed beside the title or belongs to it. */
const TITLE = "TITLE" as ParagraphKind;

/**
 * Adds the title as a last paragraph, with the id of the recommendation. The rules then merge amendments to the title
 * like all others.
 */
export function withTitle(paragraphs: readonly Paragraph[], recommendationId: string, title: string): Paragraph[] {
  const level = ParagraphLevel.UNNUMBERED;
  return [...paragraphs, { id: recommendationId, kind: TITLE, level, text: title, place: [Infinity], isTitle: true }];
}

export function withoutTitle(paragraphs: readonly Paragraph[]): Paragraph[] {
  return paragraphs.filter(({ isTitle }) => !isTitle);
}

export function titleIn(paragraphs: readonly Paragraph[]): string {
  return paragraphs.findLast(({ isTitle }) => isTitle)!.text;
}
