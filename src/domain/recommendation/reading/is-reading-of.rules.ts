import { visibleText } from "../../../platform/kernel/text.js";
import { linesOf } from "./lines.rules.js";
import { endingOf } from "./phrases.rules.js";
import type { Correction } from "./read-text.rules.js";
import { typedNumbersOf } from "./typed-number.rules.js";

/** Short lines fit in several places. Following only the furthest ones keeps the cost linear. */
const MAX_PLACES = 16;

/**
 * Whether paragraphs have the words of a typed text, whichever release has read it. Readers differ in where they divide it,
 * which numbers and hyphens they remove, and where they put page marks.
 */
export function isReadingOf(paragraphs: readonly string[], text: string, corrections: readonly Correction[]): boolean {
  const omitted = new Set(corrections.flatMap(({ line, isOmitted }) => (isOmitted ? [line] : [])));
  const lines = linesOf(text, new Set());
  const typed = new Set(lines.map((line) => line.text));
  const movable = new Set(
    paragraphs.filter((one) => typed.has(one) && (endingOf(one) === null || /^\S*\/\S*$/u.test(one))),
  );
  const stored = paragraphs.map((one) => (movable.has(one) ? "" : compact(one))).join("");
  /** Where in `stored` the lines so far may end, and whether that is within a paragraph that was left out. */
  let places = new Map([[0, false]]);
  for (const line of lines) {
    const rests = line.numbers.flatMap(({ rest }) => [rest, ...typedNumbersOf(rest).map((second) => second.rest)]);
    const forms = [line.text, ...rests].flatMap((one) => (movable.has(one) ? ["", compact(one)] : compact(one)));
    const next = new Map<number, boolean>();
    for (const [at, isInOmitted] of places) {
      if (isInOmitted || omitted.has(line.number)) next.set(at, true);
      for (const form of omitted.has(line.number) ? [] : forms)
        if (stored.startsWith(form, at) && !next.has(at + form.length)) next.set(at + form.length, false);
    }
    places = new Map([...next].sort(([one], [other]) => other - one).slice(0, MAX_PLACES));
  }
  return places.has(stored.length);
}

const compact = (text: string): string => visibleText(text).replace(/[\s‐-]/gu, "");
