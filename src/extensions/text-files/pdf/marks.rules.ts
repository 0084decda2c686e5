import { inRaisedType, RAISED, withPlainEndings } from "../visible-text.rules.js";
import type { Cell, Line, Page } from "./page-lines.rules.js";

export const MARK = /\p{Nd}+|[*†‡]+|[a-z]+/gu;
const FIRST_LETTERS = /^\(?\ufff9\(?([a-z]|[ivx]{2,5})\)?\ufffb/u;

/** Lowers raised endings, as in "1st" and "Mme", unless a line begins with them, as a note does with its mark. */
export function withPlainLetters(pages: readonly Page[]): Page[] {
  const marks = new Set(pages.flatMap(({ lines }) => lines.map(({ text }) => FIRST_LETTERS.exec(text)?.[1])));
  const lowered = <Part extends Cell>(part: Part): Part => ({ ...part, text: withPlainEndings(part.text, marks) });
  return pages.map((page) => ({
    ...page,
    lines: page.lines.map((line) => ({ ...lowered(line), cells: line.cells.map(lowered) })),
  }));
}

/**
 * Returns a function that removes the marks of footnotes from a line. Everything else stays raised. What looks like a
 * power or a fraction is a mark only if its footnote has no other one in the body.
 */
export function markRemover(marks: ReadonlySet<string>, body: readonly Line[]): (text: string) => string {
  const clear = new Set(
    body.flatMap(({ text }) =>
      [...text.matchAll(RAISED)].flatMap(({ 0: run, index }) =>
        mayBeNumber(text, index, index + run.length) ? [] : (run.match(MARK) ?? []),
      ),
    ),
  );
  return (text) =>
    text.replace(
      / ?(\()?\ufff9([^\ufffb]*)\ufffb(\))?/gu,
      (all, open: string = "", run: string, close: string = "", at: number) => {
        const isPower = /^[-−–]/.test(run) || /(?<!\p{L})[kcdm]?m$/u.test(text.slice(Math.max(0, at - 3), at));
        const isDoubtful = mayBeNumber(text, at, at + all.length);
        const isMark = (one: string): boolean => marks.has(one) && !(isDoubtful && clear.has(one));
        if (isPower || /[A-Zè]/.test(run) || !(run.match(MARK) ?? []).every(isMark))
          return all.replace(RAISED, inRaisedType(run));
        const space = all.startsWith(" ") && /[\p{L}\p{Nd}]/u.test(text[at + all.length] ?? "") ? " " : "";
        return space + (open && close ? "" : open + close);
      },
    );
}

/** Whether the raised part of a text may belong to a number or unit, as in "10²", "ft²", "²/3" and "21ᵉ". */
function mayBeNumber(text: string, start: number, end: number): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 4), start), text.slice(end, end + 2)];
  if (/\d$/.test(before) && text.startsWith("\ufff9e\ufffb", start)) return true;
  return /(?:^|[\s\d(×·/])(?:[a-z]|[kcdm]m|ft|yd|mi)$|(?:^|[\s(×x·])(?:\d|10)$/.test(before) || /^[/⁄]\d/.test(after);
}
