import { foldTerm } from "./list-terms.rules.js";

const SHORTEST_NAME = 4;
const LONGEST_NAME = 60;

/** Returns a test of whether a text is one of the names, with one letter added, left out, replaced or moved. */
export function misspellingTest(names: readonly string[]): (text: string) => boolean {
  const known = new Set(names.flatMap(shortenedForms));
  return (text) => shortenedForms(text).some((form) => known.has(form));
}

/** Returns a name, and the name without each of its letters. Names that differ by one slip share one of these. */
function shortenedForms(name: string): string[] {
  const key = foldTerm(name);
  if (key.length < SHORTEST_NAME || key.length > LONGEST_NAME) return [];
  return [key, ...Array.from(key, (_, index) => key.slice(0, index) + key.slice(index + 1))];
}
