/** Replaces the number of an edition in its title: "15th Annual Conference" becomes "16th Annual Conference". */
export function nextTitle(title: string, number: number, next: number): string {
  const endings: Partial<Record<Intl.LDMLPluralRule, string>> = { one: "st", two: "nd", few: "rd" };
  const ending = endings[new Intl.PluralRules("en", { type: "ordinal" }).select(next)] ?? "th";
  return title.replace(new RegExp(`\\b${number}(st|nd|rd|th)?\\b`), (_found, ordinal) =>
    ordinal === undefined ? String(next) : `${next}${ending}`,
  );
}
