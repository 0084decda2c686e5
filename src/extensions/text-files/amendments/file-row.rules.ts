import { normalizeText } from "../../../platform/kernel/text.js";
import { ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import { isLongTitle, isTitle, opensParagraph } from "../../../domain/recommendation/reading/phrases.rules.js";
import { startNumberOf } from "../../../domain/recommendation/reading/start-number.rules.js";
import { PREAMBULAR_STYLE, type TypedNumber } from "../../../domain/recommendation/reading/typed-number.rules.js";
import type { FileParagraph } from "../file-content.js";

/** A paragraph of a file, with its number taken off. */
export interface FileRow {
  readonly text: string;
  /** With a typed number. */
  readonly whole: string;
  readonly number: TypedNumber | null;
  /** The level that its place in a list of Word, or its style, shows. */
  readonly formatted: ParagraphLevel | null;
}

export function rowOf({ text, number: automatic, style }: FileParagraph): FileRow {
  const whole = normalizeText(text);
  const found = typedNumber(whole);
  // "I. Petrov is appointed;" begins with a name, and "I. Measures" with the number of a heading.
  const mayBeName = INITIAL.test(whole) && !style?.startsWith("heading") && !opensParagraph(found?.rest ?? "");
  const isName = mayBeName && (!!automatic || !isLongTitle(whole));
  const typed = isName || found?.style === PREAMBULAR_STYLE ? null : found;
  const number = typed ?? (automatic ? typedNumber(`${automatic.label}\t`) : null);
  const words = isName ? whole : (found?.rest ?? whole);
  let formatted = style?.startsWith("heading") && !typed && isTitle(words) ? ParagraphLevel.HEADING : null;
  // Figures and bullets look the same on each level of a list.
  if (automatic && !typed && (!number || (automatic.depth > 0 && /\p{Nd}/u.test(automatic.label))))
    formatted ??= automatic.depth > 1 ? ParagraphLevel.SUB_SUBPARAGRAPH : ParagraphLevel.SUBPARAGRAPH;
  return { text: words, whole, number, formatted };
}

const INITIAL = /^[A-Z]\.[^\S\t\n]+\p{L}/u;

function typedNumber(whole: string): TypedNumber | null {
  const [line] = whole.split("\n", 1) as [string];
  const found = startNumberOf(line);
  return found && { ...found, rest: (found.rest + whole.slice(line.length)).trim() };
}
