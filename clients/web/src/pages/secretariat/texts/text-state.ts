import type { Locale, TextsOfRoundTableQuery } from "../../../api/generated/types.js";

/** A text in a list. */
export type ListedText = NonNullable<
  TextsOfRoundTableQuery["roundTable"]
>["agendaItems"][number]["recommendations"][number];

/** Only these texts can be translated, merged and put to the vote. */
export const isVotable = ({ state }: Pick<ListedText, "state">): boolean =>
  state === "PROPOSED" || state === "UNDER_CONSIDERATION";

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
