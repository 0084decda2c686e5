import { withoutInvisible } from "../../../platform/kernel/text.js";

/**
 * Returns a text as the rules for the lines around a text see it: without invisible characters, and with one character for
 * each run of white space. That is a line break or a tab if the run has one, and otherwise a plain space.
 */
export function plainSpaces(text: string): string {
  if (!/[^ -~]| {2}/.test(text)) return text.trim();
  return withoutInvisible(text)
    .replace(/\s{2,}|[^\S ]/gu, (run) => ["\n", "\t"].find((one) => run.includes(one)) ?? " ")
    .trim();
}

/** Spaces of any kind, and the invisible characters beside them. */
const SPACES = /[\p{Zs}\p{Cf}]{2,}|[^\P{Zs} ]/gu;
const even = (run: string): string => (/\p{Zs}/u.test(run) ? " " : run);

/** Returns a text with one plain space for each run of spaces. Tabs and the ends of the text stay as they are. */
export const evenSpaces = (text: string): string => text.replace(SPACES, even);

/** Returns how many characters of a text give the first `length` of `evenSpaces(text)`. */
export function typedLength(text: string, length: number): number {
  let typed = length;
  for (const { 0: run, index } of text.matchAll(SPACES)) {
    if (index >= typed) break;
    typed += run.length - even(run).length;
  }
  return typed;
}

/** Returns words that were taken from `plainSpaces(typed)` as they were typed. */
export function withTypedSpaces(words: string, typed: string): string {
  const places: number[] = [];
  for (let at = 0; at < typed.length; at += 1) if (withoutInvisible(typed[at]!).trim() !== "") places.push(at);
  const letters = words.replace(/\s/gu, "");
  const start = places
    .map((at) => typed[at])
    .join("")
    .indexOf(letters);
  return start === -1 ? words : typed.slice(places[start], places[start + letters.length - 1]! + 1);
}
