import { languageTag, Locale, textIn } from "../../../platform/graphql/locale.js";
import type { ArrangedRow, ReportedTopic } from "../reports/priority-report.entity.js";

export type Titles = Pick<ReportedTopic, "title" | "titleTranslations">;

/**
 * Returns the titles of a row after one of its topics was reported with other titles. It follows in each language in which it
 * had the title of this topic and of none of the `others` in it. What the secretariat has written or taken from a theme stays.
 */
export function followingTitles(
  row: Pick<ArrangedRow, "title" | "titleTranslations" | "locale" | "themeId">,
  before: Titles,
  after: Titles,
  others: readonly Titles[],
): Titles {
  const titleIn = (locale: Locale | null, { title, titleTranslations }: Titles): string =>
    textIn(locale, title, titleTranslations);
  const follows = (locale: Locale | null): boolean => {
    const isInRow = (topic: Titles): boolean => titleIn(locale, topic) === titleIn(locale, row);
    return row.themeId === null && isInRow(before) && !others.some(isInRow);
  };
  const title = follows(row.locale) ? titleIn(row.locale, after) : row.title;
  const translations = Object.values(Locale).flatMap((locale) => {
    const text = follows(locale) ? titleIn(locale, after) : row.titleTranslations[languageTag(locale)];
    return text === undefined || (follows(locale) && text === title) ? [] : [[languageTag(locale), text] as const];
  });
  return { title, titleTranslations: Object.fromEntries(translations) };
}
