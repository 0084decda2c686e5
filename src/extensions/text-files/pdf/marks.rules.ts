import { inRaisedType, RAISED, withPlainEndings } from "../visible-text.rules.js";
import type { Cell, Page } from "./page-lines.rules.js";

export const MARK = /\p{Nd}+|[*†‡]+|[a-z]+/gu;
const FIRST_LETTERS = /^\(?\ufff9\(?([a-z]|[ivx]{2,5})\)?\ufffb/u;
const FIRST_MARK = /^(?:[(⁽]?\ufff9\(?(\p{Nd}{1,3}|[*†‡]{1,3}|[a-z])\)? ?\ufffb(?:[)⁾.]|\/(?=\s))?|([*†‡]{1,3}))\s*/u;

/** Lowers raised endings, as in "1st" and "Mme", unless a line begins with them, as a note does with its mark. */
export function withPlainLetters(pages: readonly Page[]): Page[] {
  const marks = new Set(pages.flatMap(({ lines }) => lines.map(({ text }) => FIRST_LETTERS.exec(text)?.[1])));
  const lowered = <Part extends Cell>(part: Part): Part => ({ ...part, text: withPlainEndings(part.text, marks) });
  return pages.map((page) => ({
    ...page,
    lines: page.lines.map((line) => ({ ...lowered(line), cells: line.cells.map(lowered) })),
  }));
}

/** Returns the raised mark or the asterisk with which a line of words begins; null if it has none. */
export function firstMarkOf(line: string): { readonly mark: string; readonly isBeforeSentence: boolean } | null {
  const text = withRaisedFigures(line);
  const [typed, raised, sign] = FIRST_MARK.exec(text) ?? [];
  const rest = text.slice(typed?.length);
  if (!typed || !/\p{L}/u.test(rest) || /^[/⁄]/u.test(rest)) return null;
  // Without a space, a single capital is the sign of an element: "¹⁴C".
  const start = /\s$/u.test(typed) ? /^(?:[\p{Lu}\p{Lo}\p{Nd}“"«[(]|https?:|www\.)/u : /^(?:\p{Lu}\p{L}{2}|\p{Lo})/u;
  return { mark: raised ?? sign!, isBeforeSentence: start.test(rest) };
}

/** Returns the marks within a line that can only point to a footnote. The star of "5* hotels" is none. */
export function citedMarks(line: string): string[] {
  const text = withRaisedFigures(line).replace(FIRST_MARK, "");
  return [...clearMarks(text), ...(text.match(/(?<=[^\s*†‡])(?<!(?:^|[\s(])\d)[*†‡]+(?![\p{L}\p{Nd}])/gu) ?? [])];
}

/** Returns a line with the raised characters of Unicode, as the rules for typed texts know them. */
export const shownText = (line: string): string => line.replace(RAISED, (_, run: string) => inRaisedType(run));

/** Turns the raised figures of Unicode into `RAISED` ones, so that one set of rules serves both. */
export const withRaisedFigures = (line: string): string =>
  line.replace(/⁻?[⁰¹²³⁴-⁹]+/gu, (run) => `\ufff9${run.normalize("NFKC")}\ufffb`);

function clearMarks(text: string): string[] {
  return [...text.matchAll(RAISED)].flatMap(({ 0: run, index }) =>
    mayBeNumber(text, index, index + run.length) ? [] : (run.match(MARK) ?? []),
  );
}

/** Whether the raised part of a text is a square or a cube of a letter, as in "R²", "σ²" and "chi²". */
export const isPowerOfLetter = (text: string, start: number): boolean =>
  /^\ufff9[23]\ufffb/u.test(text.slice(start, start + 3)) &&
  /(?<![\p{L}\p{Nd}./])(?:[A-Za-z\p{sc=Greek}]|[Cck]hi|sigma|eta)$/u.test(text.slice(Math.max(0, start - 6), start));

/** Whether the raised part of a text may belong to a number or unit, as in "10²", "ft²", "²/3" and "21ᵉ". */
export function mayBeNumber(text: string, start: number, end: number): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 4), start), text.slice(end, end + 2)];
  if (isPowerOfLetter(text, start)) return true;
  if (/\d$/.test(before) && text.startsWith("\ufff9e\ufffb", start)) return true;
  return /(?:^|[\s\d(×·/])(?:[a-z]|[kcdm]m|ft|yd|mi)$|(?:^|[\s(×x·])(?:\d|10)$/.test(before) || /^[/⁄]\d/.test(after);
}
