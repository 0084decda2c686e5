import type { Locale } from "./number-words.js";
import { type Figure, readFigures } from "./read-figures.js";

export interface Wording {
  readonly text: string;
  readonly locale: Locale;
}

export interface DifferingFigures {
  readonly onlyInOriginal: string[];
  readonly onlyInTranslation: string[];
}

/**
 * Returns the figures and number words, as written, whose value the other text lacks. It does not compare their order or
 * how often they occur, because both change in good translations.
 */
export function differingFigures(original: Wording, translation: Wording): DifferingFigures {
  const ofOriginal = readFigures(original.text, original.locale);
  const ofTranslation = readFigures(translation.text, translation.locale);
  const lost = missingIn(ofTranslation, ofOriginal);
  const added = missingIn(ofOriginal, ofTranslation);
  return { onlyInOriginal: worthShowing(lost, added), onlyInTranslation: worthShowing(added, lost) };
}

function missingIn(others: readonly Figure[], figures: readonly Figure[]): Figure[] {
  const known = new Set(others.flatMap(({ readings }) => readings));
  return figures.filter(({ readings, certainty }) => certainty !== "hidden" && !readings.some((one) => known.has(one)));
}

function worthShowing(figures: readonly Figure[], opposite: readonly Figure[]): string[] {
  const shown = figures.filter(({ certainty }) => certainty === "certain" || opposite.length > 0);
  return [...new Set(shown.map(({ written }) => written))];
}
