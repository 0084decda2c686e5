import { differingFigures } from "./figures.js";
import type { Locale } from "./number-words.js";
import { differingUnits } from "./units-of-time.js";

/** Whether two wordings in one language differ in a figure or a unit of time: "48 hours" and "72 hours", or "48 days". */
export function haveOtherFigures(one: string, other: string, locale: Locale): boolean {
  return [differingFigures, differingUnits].some((compare) => {
    const { onlyInOriginal, onlyInTranslation } = compare({ text: one, locale }, { text: other, locale });
    return onlyInOriginal.length + onlyInTranslation.length > 0;
  });
}
