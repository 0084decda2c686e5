import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import type { TextBlock } from "../document.js";

export interface LabelledParagraph {
  readonly level: ParagraphLevel;
  readonly label: string | null;
  readonly text: string;
}

/** Returns a paragraph of an adopted text as a block. `indent` is that of the whole text. */
export function paragraphBlock({ level, label, text }: LabelledParagraph, indent = 0): TextBlock {
  if (level === ParagraphLevel.ANNEX) return { kind: "subheading", text: label ? `${label}\n${text}` : text, indent };
  if (level === ParagraphLevel.HEADING) return { kind: "subheading", label, text, indent };
  const depth = INDENTS[level] ?? 0;
  return { kind: "paragraph", label, text, indent: indent + depth, depth };
}

export const INDENTS: Partial<Record<ParagraphLevel, number>> = { SUBPARAGRAPH: 1, SUB_SUBPARAGRAPH: 2 };
