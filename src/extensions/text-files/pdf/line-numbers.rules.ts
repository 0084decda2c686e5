import { endingOf, startsInLowerCase } from "../../../domain/recommendation/reading/phrases.rules.js";
import type { Line, Page } from "./page-lines.rules.js";

const NUMBER = /^\d{1,5}(?:[ \t]|$)/;

/**
 * Takes the numbers of the lines out of the margin, and returns those of each page as one text. Unlike the numbers of
 * paragraphs, they also stand within sentences.
 */
export function splitLineNumbers(pages: readonly Page[]): { pages: readonly Page[]; numbers: string[] } {
  const byPage = pages.map(numberedLines).filter((lines) => lines.length > 0);
  const numbered = new Set(byPage.flat());
  const bare = (line: Line): Line => (numbered.has(line) ? withoutNumber(line) : line);
  const within = pages.flatMap(({ lines }) =>
    lines.filter((line, index) => index > 0 && numbered.has(line) && goesOn(bare(lines[index - 1]!), bare(line))),
  );
  if (numbered.size < 2 || byPage.length < pages.length / 2 || within.length < numbered.size / 10)
    return { pages, numbers: [] };
  return {
    pages: pages.map((page) => ({ ...page, lines: page.lines.map(bare).filter(({ text }) => text !== "") })),
    numbers: byPage.map((lines) => lines.map(numberOf).join(" ")),
  };
}

/** Returns the lines that begin with a number outside all other words of the page, if these numbers count up. */
function numberedLines({ lines }: Page): Line[] {
  const margin = lines.reduce(
    (least, { text, left, secondWord }) => Math.min(least, NUMBER.test(text) ? (secondWord?.left ?? least) : left),
    Infinity,
  );
  const found = lines.filter(
    ({ text, left, firstWordWidth, size }) => NUMBER.test(text) && left + firstWordWidth < margin - 0.7 * size,
  );
  // LibreOffice counts anew in footnotes, in steps of up to ten.
  return found.map(numberOf).every((one, index, all) => one <= 10 || one > (all[index - 1] ?? 0)) ? found : [];
}

const numberOf = ({ text }: Line): number => parseInt(text, 10);

function goesOn(before: Line, { text, cells }: Line): boolean {
  return before.text.length > 30 && endingOf(before.text) === null && cells.length === 1 && startsInLowerCase(text);
}

function withoutNumber(line: Line): Line {
  const { left, right } = line.secondWord ?? line;
  const cells = line.cells
    .map((cell, index) => (index === 0 ? { ...cell, text: cell.text.replace(NUMBER, ""), left } : cell))
    .filter(({ text }) => text !== "");
  return { ...line, text: line.text.replace(NUMBER, ""), cells, left, firstWordWidth: right - left };
}
