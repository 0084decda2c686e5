import type { Locale, TextsOfRoundTableQuery } from "../../../api/generated/types.js";

/** A text in a list. */
export type ListedText = NonNullable<
  TextsOfRoundTableQuery["roundTable"]
>["agendaItems"][number]["recommendations"][number];

/** Only these texts can be merged and put to the vote. */
export const isVotable = ({ state }: Pick<ListedText, "state">): boolean =>
  state === "PROPOSED" || state === "UNDER_CONSIDERATION";

/** After the adoption, a language can be finished until the conclusions are published, and an outdated one checked at any time. */
export function isTranslatable(text: ListedText, locale: Locale): boolean {
  const language = text.currentVersion.languages.find((candidate) => candidate.locale === locale);
  return isVotable(text) || text.takesLateTranslations || language?.marks.includes("OUTDATED") === true;
}

/** Returns for each language how many open amendments have words that are not translated into it, if there are any. */
export function untranslatedAmendments(text: ListedText): { readonly locale: Locale; readonly count: number }[] {
  const worded = text.amendments.filter(
    ({ settledAt, changes }) => settledAt === null && changes.some(({ kind }) => kind === "ADD" || kind === "REPLACE"),
  );
  return text.currentVersion.languages.flatMap(({ locale, conformity }) => {
    const count = worded.filter(({ translations }) => !translations.some((one) => one.locale === locale)).length;
    return conformity === "ORIGINAL" || count === 0 ? [] : { locale, count };
  });
}
