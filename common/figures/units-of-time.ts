import type { DifferingFigures, Wording } from "./figures.js";
import { type Locale, plainForm } from "./number-words.js";

const arabic = (forms: string): string => `[وف]?(?:[بل]?ال|[بل]|لل)?(?:${forms})`;

/** The plain forms of hours, days, weeks, months and years. */
const UNITS: Readonly<Record<Locale, readonly string[]>> = {
  EN: ["hours?|hourly", "days?|daily", "weeks?|weekly", "months?|monthly", "years?|yearly|annual(ly)?"],
  FR: [
    "heures?",
    "jours?|journees?|quotidien\\w*",
    "semaines?|hebdomadaires?",
    "mois|mensuel\\w*",
    "ans?|annees?|annuel\\w*",
  ],
  ES: ["horas?", "dias?|diari\\w+", "semanas?|semanal\\w*", "mes|meses|mensual\\w*", "anos?|anual\\w*"],
  AR: [
    "ساع(?:ه|ة|ات|تين|تان)",
    "يوم(?:ا|ين|ان|يا?)?|ايام",
    "اسبوع(?:ا|ين|ان|يا?)?|اسابيع",
    "شهر(?:ا|ين|ان|يا?)?|اشهر|شهور",
    "سن(?:ه|ة|وات|تين|تان|ويا?)|عاما?|عامين|اعوام",
  ].map(arabic),
};

/**
 * Returns the units of time, as written, if each text has one that the other lacks: "three weeks" for "trois mois". A unit on
 * one side alone is usually an idiom.
 */
export function differingUnits(original: Wording, translation: Wording): DifferingFigures {
  const [ours, theirs] = [unitsIn(original), unitsIn(translation)];
  const only = (one: typeof ours, other: typeof ours): string[] =>
    [...one].flatMap(([unit, written]) => (other.has(unit) ? [] : written));
  const [onlyInOriginal, onlyInTranslation] = [only(ours, theirs), only(theirs, ours)];
  const differs = onlyInOriginal.length > 0 && onlyInTranslation.length > 0;
  return differs ? { onlyInOriginal, onlyInTranslation } : { onlyInOriginal: [], onlyInTranslation: [] };
}

function unitsIn({ text, locale }: Wording): Map<number, string> {
  const patterns = UNITS[locale].map((forms) => new RegExp(`^(?:${forms})$`));
  const words = text.match(/[\p{L}\p{M}]+/gu) ?? [];
  const found = words.map((word) => [patterns.findIndex((one) => one.test(plainForm(word))), word] as const);
  return new Map(found.filter(([unit]) => unit >= 0));
}
