import { endingOf, opensParagraph } from "../../../domain/recommendation/reading/phrases.rules.js";
import { RAISED } from "../visible-text.rules.js";
import { labelOf } from "./line-label.rules.js";
import { MARK, withRaisedFigures } from "./marks.rules.js";
import type { Line, Page } from "./page-lines.rules.js";

export interface Footnote {
  /** Empty for the rest of a footnote whose start is not in the file. */
  readonly mark: string;
  readonly lines: Line[];
}

const TYPED_RULE = /^[_—–ـ-]{5,}$/u;
const FIRST_MARK = /^[(\ufff9]{0,2}(\p{Nd}{1,3}|[*†‡]+|(?<=\ufff9\(?)[a-z]+)(?!\p{Nd})/u;

/** Divides pages without heads into the lines of the body and the footnotes. `size`: that of the body's type. */
export function splitFootnotes(pages: readonly Page[], size: number): { body: Line[][]; footnotes: Footnote[] } {
  const footnotes: Footnote[] = [];
  const body = pages.map((page) => {
    const { lines } = page;
    const lastLarge = lines.findLastIndex((line) => line.size > 0.95 * size && /\p{L}{2}/u.test(line.text));
    const mayGoOn = footnotes.at(-1)?.lines.at(-1)!.page === page.number - 1;
    const start = lines.findIndex((line, index) => {
      if (index <= lastLarge)
        return isBelowRule(page, index) && startsFootnote(line, page) && !isAboveBody(page, index);
      if (TYPED_RULE.test(line.text)) return index + 1 < lines.length;
      if (startsFootnote(line, page)) return true;
      return (
        mayGoOn && isBelowRule(page, index) && !page.rules.some(({ y }) => y > line.y + 4 && y < lines.at(-1)!.y + size)
      );
    });
    if (start === -1) return [...lines];
    for (const line of lines.slice(start)) {
      if (TYPED_RULE.test(line.text)) continue;
      const mark = startsFootnote(line, page) ? FIRST_MARK.exec(withRaisedFigures(line.text))![1]! : "";
      if (mark !== "" || footnotes.length === 0) footnotes.push({ mark, lines: [] });
      footnotes.at(-1)!.lines.push(line);
    }
    return lines.slice(0, TYPED_RULE.test(lines[start - 1]?.text ?? "") ? start - 1 : start);
  });
  return { body, footnotes };
}

/** Whether a line begins with a raised mark, or with a plain one that stands raised above it on the page. */
export function startsFootnote(line: Line, { lines }: Page): boolean {
  const words = withRaisedFigures(line.text);
  const [typed, mark] = FIRST_MARK.exec(words) ?? [];
  if (!typed || !/\p{L}/u.test(words) || words[typed.length] === "/") return false;
  if (typed.includes("\ufff9") || /^[*†‡]+\s?\p{L}/u.test(line.text)) return true;
  const hasMark = ({ text }: Line): boolean =>
    [...withRaisedFigures(text).matchAll(RAISED)].some(([one]) => one.match(MARK)?.includes(mark!));
  const above = lines.find((one) => one.y < line.y && hasMark(one));
  // In type of the same size, "1." is the number of a paragraph.
  return above !== undefined && (line.size < above.size || !/^\s?[.)-]/.test(line.text.slice(typed.length)));
}

/** Whether the text goes on below a note, as it does below that of a table. */
function isAboveBody({ lines }: Page, index: number): boolean {
  return lines.slice(index + 1).some(({ text, size }) => {
    if (size > lines[index]!.size + 0.5 && (endingOf(text) !== null || text.split(" ").length > 6)) return true;
    const label = labelOf(text);
    return label !== null && opensParagraph(text.slice(label.length).trimStart());
  });
}

/** A rule closer to the line above underlines it. */
export function isBelowRule({ lines, rules }: Page, index: number): boolean {
  const [above, line] = [lines[index - 1], lines[index]!];
  if (!above) return false;
  const isBetween = (y: number): boolean => y > above.y + 0.3 * above.size && y < line.y - 0.6 * line.size;
  return TYPED_RULE.test(above.text) || rules.some(({ y, left, right }) => isBetween(y) && right - left > 40);
}
