import type { Line } from "./lines.rules.js";
import { announcesNames, endingOf, isFormula, isTitle, opensParagraph, startsInLowerCase } from "./phrases.rules.js";

/** The style of a capital that can begin a paragraph, but stays in its words. */
export const INITIAL = "initial";

const NAME = String.raw`[\p{Lu}ء-ي][\p{L}.'’-]{0,30}`;
const NAME_AND_COUNTRY = new RegExp(
  String.raw`^${NAME}(?:\s${NAME}){0,3}(?:\s\((?:\p{Lu}\p{Ll}|[ء-ي])[^()\d]{1,60}\)|,(?:\s${NAME}){1,4}\s?[,;]?$)`,
  "u",
);
const NAME_ALONE = new RegExp(String.raw`^${NAME}(?:\s${NAME}){0,2}\s?[,;]?(?:\s(?:and|et|y))?$`, "u");

/** Keeps the initial of a name, as in "A. Smith", and a figure, as in "1.1 tonnes", from becoming structure. */
export function withoutInitials(lines: readonly Line[]): Line[] {
  const listed = listedCapitals(lines);
  const hasDecimals = lines.some(
    ({ numbers: [one] }) => one?.style.startsWith("1.1.") || (one?.style === "1.1" && one.ordinals.SUBPARAGRAPH === 2),
  );
  const hasSecondNumeral = lines.some(({ text }) => /^II\b/.test(text));
  const hasSecondArabic = lines.some(({ numbers }) => numbers[0]?.typed === "ب.");
  let isAmongNames = false;
  return lines.map((line, index) => {
    const [number, isAfterName] = [line.numbers[0], isAmongNames];
    isAmongNames = false;
    if (!number || number.rest === "" || listed.has(index)) return line;
    const { style, typed, rest } = number;
    if (style === "1.1") return !hasDecimals && startsInLowerCase(rest) ? { ...line, numbers: [] } : line;
    if (typed !== "أ." && capitalOf(line) === undefined) return line;
    const isCited = isAfterName || endingOf(lines[index - 1]?.text ?? "") === ":";
    const isName = isCited && NAME_AND_COUNTRY.test(rest);
    if (typed === "أ." && (!isName || hasSecondArabic)) return line;
    const isLoneItem = isCited && /[,;.]/.test(endingOf(rest) ?? "") && !opensParagraph(rest);
    const isAboveFirst = lines[index + 1]?.numbers[0]?.ordinals.PARAGRAPH === 1;
    if (style === "I." && (hasSecondNumeral || isAboveFirst)) return line;
    if (style === "I." && !isName && !isLoneItem && (number.isClear || !isCited)) return line;
    isAmongNames = isCited;
    return { ...line, numbers: typed === "أ." ? [] : [{ ...number, style: INITIAL }], isCited };
  });
}

/** Returns the indexes of the lines whose capitals count up from "A.". */
function listedCapitals(lines: readonly Line[]): Set<number> {
  const capitals = lines.map(capitalOf);
  const isAfterColon = (index: number): boolean => endingOf(lines[index - 1]?.text ?? "") === ":";
  const runs: number[][] = [];
  /** The runs that can go on, by their length. A list may stand within another. */
  const open: number[][][] = Array.from({ length: 27 }, () => []);
  for (const [index, capital] of capitals.entries()) {
    if (capital === undefined) continue;
    const run = capital === 1 ? [] : isAfterColon(index) && !capitals[index - 1] ? undefined : open[capital - 1]!.pop();
    if (!run) continue;
    if (capital === 1) runs.push(run);
    run.push(index);
    open[capital]!.push(run);
  }
  const counted = new Set(runs.flat());
  const isStray = (index: number): boolean =>
    capitals[index] !== undefined && !counted.has(index) && !lines[index]!.numbers[0]!.isClear;
  const wordsOf = (index: number): string => lines[index]!.numbers[0]!.rest;
  const isList = (run: readonly number[]): boolean => {
    const [first, last] = [run[0]!, run.at(-1)!];
    if (run.length === 1) return isOnlyHeading(lines, first);
    if (last - first >= run.length) return true; // Names follow each other at once.
    // The initials of four people do not follow the alphabet by chance.
    const isAnnounced = run.length < 4 && isAfterColon(first) && announcesNames(lines[first - 1]!.text);
    const isName = (words: string): boolean => NAME_AND_COUNTRY.test(words) || (isAnnounced && NAME_ALONE.test(words));
    return !isStray(first - 1) && !isStray(last + 1) && !run.map(wordsOf).every(isName);
  };
  return new Set(runs.filter(isList).flat());
}

/** Whether a lone "A." has a title and paragraphs below it, unlike a signature or a name that a paragraph announces. */
function isOnlyHeading(lines: readonly Line[], index: number): boolean {
  const [before, next, { rest }] = [lines[index - 1], lines[index + 1], lines[index]!.numbers[0]!];
  if (!isTitle(rest)) return false;
  if (!before || next?.numbers[0]?.ordinals.PARAGRAPH === 1) return true;
  if (!next || capitalOf(next) || capitalOf(before)) return false;
  if (endingOf(before.text) === ":" && !isFormula(before.text)) return false;
  return lines.slice(index + 1, index + 6).some(({ text }) => endingOf(text) !== null);
}

function capitalOf({ numbers }: Line): number | undefined {
  return numbers.find(({ style }) => style === "A.")?.ordinals.HEADING;
}
