import type { Translations } from "../../platform/graphql/locale.js";

/** The newest translations of earlier titles, by language tag. One counts only while the present title has none. */
export type OutdatedTitles = Readonly<Record<string, OutdatedTitle>>;

interface OutdatedTitle {
  readonly text: string;
  /** The title that it translates. */
  readonly original: string;
  /** The last version with that title; 0 if the text had it at another round table, or before it was merged. */
  readonly version: number;
}

interface Titled {
  readonly title: string;
  readonly titleTranslations: Translations;
  readonly outdatedTitles: OutdatedTitles;
  readonly currentVersion: number;
}

/** Returns what a text keeps when it gets another title. */
export function outdateTitles({ title, titleTranslations, outdatedTitles, currentVersion }: Titled): OutdatedTitles {
  const present = Object.entries(titleTranslations).map(
    ([tag, text]) => [tag, { text, original: title, version: currentVersion }] as const,
  );
  return { ...outdatedTitles, ...Object.fromEntries(present) };
}

/** Returns the outdated titles for another text, which has its own numbers of versions. */
export function carryTitles(titles: OutdatedTitles, version = 0): OutdatedTitles {
  return Object.fromEntries(Object.entries(titles).map(([tag, one]) => [tag, { ...one, version }]));
}
