import { normalizeText } from "../../../platform/kernel/text.js";
import { paragraphBlock } from "../../documents/contents/paragraph-block.rules.js";
import { printable } from "../../documents/formats/printable.rules.js";
import { ParagraphLevel } from "../../recommendation/paragraph.enums.js";
import { type Paragraph, splitText } from "../../recommendation/paragraphs.rules.js";
import { hasBullet } from "../../recommendation/reading/lines.rules.js";
import { endingOf, isLongTitle, isTitle } from "../../recommendation/reading/phrases.rules.js";
import { levelsOf, type TypedNumber, typedNumbersOf } from "../../recommendation/reading/typed-number.rules.js";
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

/** Returns a paragraph as the clean text has it. */
export function printedRow({ level, text }: Paragraph, label: string | null): FileRow {
  const block = paragraphBlock({ level, label, text });
  return rowOf({ text: printable(block.label ? `${block.label}\t${block.text}` : block.text) });
}

/** `printed`: the rows of the download. A number whose words were deleted is no paragraph. */
export function fileRows(paragraphs: readonly FileParagraph[], printed: readonly FileRow[]): FileRow[] {
  // Old texts are one paragraph with blank lines in it.
  const keepsBlankLines = printed.some(({ whole }) => splitText(whole).length > 1);
  const unchanged = new Set(printed.map(({ whole }) => whole));
  const parts = paragraphs.flatMap((one) =>
    keepsBlankLines ? one : splitText(one.text).map((text, index) => (index === 0 ? { ...one, text } : { text })),
  );
  const hasBulletParagraphs = printed.some(({ whole }) => hasBullet(whole));
  const rows: FileRow[] = [];
  for (const row of parts.map(rowOf)) {
    const last = rows.at(-1);
    // Bullets are lines of their paragraph, but in Word people begin the next one with Enter.
    if (
      last &&
      !hasBulletParagraphs &&
      hasBullet(row.whole) &&
      hasBullet(last.text.slice(last.text.lastIndexOf("\n") + 1))
    ) {
      rows.push({ ...rows.pop()!, text: `${last.text}\n${row.whole}`, whole: `${last.whole}\n${row.whole}` });
      continue;
    }
    const isTitleOfAnnex =
      last?.text === "" && last.number?.ordinals.ANNEX && !row.number && !unchanged.has(last.whole);
    rows.push(isTitleOfAnnex ? rowOf({ text: `${rows.pop()!.whole}\n${row.whole}` }) : row);
  }
  return rows.flatMap((row) => {
    if (row.text !== "" || unchanged.has(row.whole)) return row;
    return row.number?.ordinals.ANNEX ? { ...row, text: row.whole } : [];
  });
}

/** Returns the level that each row shows, if any. Unlike in a pasted text, each style of number has a known level. */
export function shownLevels(rows: readonly FileRow[]): (ParagraphLevel | null)[] {
  const { SUBPARAGRAPH, SUB_SUBPARAGRAPH } = ParagraphLevel;
  let letter = 0;
  return rows.map(({ number, formatted }, index) => {
    if (formatted || !number) return formatted;
    const { SUBPARAGRAPH: asLetter, SUB_SUBPARAGRAPH: asNumeral } = number.ordinals;
    // "(i)" after "(h)" is the next letter, unless it begins a list.
    const beginsList =
      asNumeral === 1 &&
      (rows[index + 1]?.number?.ordinals.SUB_SUBPARAGRAPH === 2 || endingOf(rows[index - 1]?.text ?? "") === ":");
    const level = asLetter === letter + 1 && !beginsList ? SUBPARAGRAPH : levelsOf(number)[0]!;
    if (level !== SUB_SUBPARAGRAPH) letter = asLetter ?? 0;
    return level;
  });
}

function rowOf({ text, number: automatic, style }: FileParagraph): FileRow {
  const whole = normalizeText(text);
  // "I. Petrov is appointed;" begins with a name, and "I. Measures" with the number of a heading.
  const isName = INITIAL.test(whole) && !style?.startsWith("heading") && (!!automatic || !isLongTitle(whole));
  const typed = isName ? null : typedNumber(whole);
  const number = typed ?? (automatic ? typedNumber(`${automatic.label}\t`) : null);
  const words = typed?.rest ?? whole.replace(PREAMBULAR_NUMBER, "");
  let formatted = style?.startsWith("heading") && !typed && isTitle(words) ? ParagraphLevel.HEADING : null;
  // Figures and bullets look the same on each level of a list.
  if (automatic && !typed && (!number || (automatic.depth > 0 && /\p{Nd}/u.test(automatic.label))))
    formatted ??= automatic.depth > 1 ? ParagraphLevel.SUB_SUBPARAGRAPH : ParagraphLevel.SUBPARAGRAPH;
  return { text: words, whole, number, formatted };
}

const INITIAL = /^[A-Z]\.[^\S\t\n]+\p{L}/u;
const BIS = String.raw`(?:bis|ter|quater|quinquies|sexies|مكرر\u064b?ا?\u064b?)`;
/** "2 bis", "2. bis", "OP2bis:", "(a bis)" and "(a) bis". */
const INSERTED_NUMBER = new RegExp(
  String.raw`^(?:(?:OP\s?)?(\p{Nd}{1,3})(?:\.|\s?-)?\s?${BIS}|\(?(\p{L}{1,4})(?:\)\s?${BIS}|\s${BIS}\)))(?:[.:)]|\s?[-–])?\s+`,
  "iu",
);
const PREAMBULAR_NUMBER = new RegExp(String.raw`^PP\s?\d{1,3}\s?${BIS}?[.:]?\s+`, "u");

function typedNumber(whole: string): TypedNumber | null {
  const text = whole.replace(INSERTED_NUMBER, (_, figure?: string, letter?: string) =>
    figure ? `${figure}.\t` : `(${letter})\t`,
  );
  const [line] = text.split("\n", 1) as [string];
  const found = typedNumbersOf(line).find(
    ({ isClear, prefix, style, rest }) =>
      isClear || prefix.includes("\t") || style === "(a)" || (style.startsWith("1.1") && /^\p{Lu}/u.test(rest)),
  );
  return found ? { ...found, rest: text.slice(found.prefix.length).trim() } : null;
}
