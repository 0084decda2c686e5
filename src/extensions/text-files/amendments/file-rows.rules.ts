import { paragraphBlock } from "../../../domain/documents/contents/paragraph-block.rules.js";
import { printable } from "../../../domain/documents/formats/printable.rules.js";
import { ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import { type Paragraph, splitText } from "../../../domain/recommendation/paragraphs.rules.js";
import { hasBullet } from "../../../domain/recommendation/reading/lines.rules.js";
import { endingOf, opensParagraph } from "../../../domain/recommendation/reading/phrases.rules.js";
import { levelsOf } from "../../../domain/recommendation/reading/typed-number.rules.js";
import type { FileParagraph } from "../file-content.js";
import { type FileRow, rowOf } from "./file-row.rules.js";
import { StrayNumbers } from "./stray-numbers.rules.js";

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
  const strays = new StrayNumbers(printed);
  const parts = paragraphs.flatMap((one) => {
    const texts = keepsBlankLines ? [one.text] : splitText(one.text).flatMap((text) => strays.splitAtNumbers(text));
    return texts.map((text, index) => (index === 0 ? { ...one, text } : { text }));
  });
  const hasBulletParagraphs = printed.some(({ whole }) => hasBullet(whole));
  const rows: FileRow[] = [];
  for (const row of parts.map((one) => strays.remove(rowOf(one)))) {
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
  const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH } = ParagraphLevel;
  let letter = 0;
  /** The style of the figures that count the present sub-paragraphs, if figures do. */
  let figures: string | null = null;
  return rows.map(({ number, formatted, text }, index) => {
    if (formatted || !number) return formatted;
    // A letter or a numeral before a sentence numbers no heading, and "(1)" after a colon no paragraph.
    if (number.ordinals.HEADING && endingOf(text)) return opensParagraph(text) ? PARAGRAPH : SUBPARAGRAPH;
    const isBelow = number.style === figures || endingOf(rows[index - 1]?.text ?? "") === ":";
    figures = ["(1)", "1)"].includes(number.style) && isBelow && !opensParagraph(text) ? number.style : null;
    if (figures) return letter > 0 ? SUB_SUBPARAGRAPH : SUBPARAGRAPH;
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
