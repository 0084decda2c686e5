import type { Line } from "./lines.rules.js";
import { endingOf, opensParagraph, startsInLowerCase, startsWithMonth } from "./phrases.rules.js";

const RULE = /^[_ـ—–─-]{5,}$/u;
const MARK = /^(?:[[(]?(\p{Nd}{1,3})[\])/]?(?:\s+|$|(?=\p{Lu}\p{Ll}))|([¹²³⁰⁴-⁹]{1,3}|[*†‡]{1,3})\s*)/u;
/** The mark of a footnote in the text, as in "session,1". */
const REFERENCE = /(?<=[\p{Ll}ء-ي][,;.”»)،؛]{0,2}[[(]?)(?:\p{Nd}{1,3}(?!\p{Nd})|[¹²³⁰⁴-⁹]{1,3})/gu;
const MAX_FOOTNOTE_LINES = 8;

type LineTest = (line: Line) => boolean;

/**
 * Returns the footnotes of a text and the rules above them, each with its lines. Most rules are drawn, and so not copied. A
 * footnote without one is known by its mark earlier in the text. The lines have `plainSpaces()`.
 */
export function footnotesOf(lines: readonly Line[], hasPages: boolean, isPageNumber: LineTest): Line[][] {
  const footnotes: Line[][] = [];
  const references = new Set<string>();
  // "(1)" may also be the number of a paragraph.
  const isMarked = (line: Line): boolean =>
    line.numbers.length > 0 ? references.has(markOf(line) ?? "") : markOf(line) !== null;
  for (let at = 0; at < lines.length;) {
    const line = lines[at]!;
    const isRule = !line.isStored && RULE.test(line.text);
    const mayBegin = hasPages && references.has(markOf(line) ?? "") && !isPageNumber(line);
    const found = isRule || mayBegin ? footOfPage(lines, isRule ? at + 1 : at, isRule, isPageNumber) : [];
    const isFoot = isRule
      ? found.some((one) => one.some(isMarked))
      : mayBegin && endingOf(found[0]?.at(-1)?.text ?? "") === ".";
    if (!isFoot) {
      for (const mark of line.text.match(REFERENCE) ?? []) references.add(mark.normalize("NFKC"));
      at += 1;
      continue;
    }
    for (const one of isRule ? [[line], ...found] : found) {
      footnotes.push(one);
      references.delete(markOf(one[0]!) ?? "");
      at += one.length;
    }
  }
  return footnotes;
}

/** Returns the footnotes from a line on, and the page numbers among them. */
function footOfPage(lines: readonly Line[], from: number, hasRule: boolean, isPageNumber: LineTest): Line[][] {
  const found: Line[][] = [];
  const isEdge = (line: Line | undefined): boolean =>
    !line || line.startsPage || isPageNumber(line) || markOf(line) !== null;
  for (let at = from; at < lines.length && !lines[at]!.startsPage; at += found.at(-1)!.length) {
    const line = lines[at]!;
    const isMarked = markOf(line) !== null;
    if (!isMarked && isPageNumber(line)) {
      found.push([line]);
      continue;
    }
    if (isBody(line) || (!isMarked && (!hasRule || startsInLowerCase(line.text)))) break;
    if (!hasRule && (isPageNumber(line) || (line.numbers.length > 0 && endingOf(lines[at - 1]!.text) === ":"))) break;
    const own = [line];
    for (const next of lines.slice(at + 1, at + MAX_FOOTNOTE_LINES)) {
      if (isEdge(next) || isBody(next)) break;
      own.push(next);
    }
    const ends = own.map(({ text }) => endingOf(text) === ".");
    // The text of the next page may follow at once, so only another mark shows that a footnote has a second sentence.
    const isClosed = at + own.length < lines.length && isEdge(lines[at + own.length]);
    const length = (isClosed && hasRule ? ends.lastIndexOf(true) : ends.indexOf(true)) + 1;
    if (length === 0 && (!isMarked || !hasRule)) break;
    if (!isMarked && !isClosed) break;
    found.push(own.slice(0, Math.max(length, 1)));
  }
  return found;
}

function isBody(line: Line): boolean {
  const { text, numbers, isStored } = line;
  if (isStored || opensParagraph(text) || RULE.test(text)) return true;
  return markOf(line) === null && numbers.some(({ isClear }) => isClear);
}

/** Returns the mark with which a line begins like a footnote. */
function markOf(line: Line): string | null {
  const text = line.text.slice(0, 80);
  const found = MARK.exec(text);
  if (!found) return null;
  const rest = text.slice(found[0].length);
  if (/^(?!https?:|www\.)[\p{Ll}\p{Nd}\p{Pd}]/u.test(rest) || startsWithMonth(rest) || opensParagraph(rest))
    return null;
  return (found[1] ?? found[2]!).normalize("NFKC");
}
