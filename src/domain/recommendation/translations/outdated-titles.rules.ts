import type { Translations } from "../../../platform/graphql/locale.js";

/** The newest translations of earlier titles, by language tag. One counts only while the present title has none. */
export type OutdatedTitles = Readonly<Record<string, OutdatedTitle>>;

interface OutdatedTitle {
  readonly text: string;
  /** The title that it translates. */
  readonly original: string;
  /** The last version with that title; 0 if the text had it at another round table, or before it was merged. */
  readonly version: number;
  /** Where the text had that title. */
  readonly roundTableId: string;
}

interface Titled {
  readonly roundTableId: string;
  readonly title: string;
  readonly titleTranslations: Translations;
  readonly outdatedTitles: OutdatedTitles;
  readonly currentVersion: number;
}

/** Returns what a text keeps when it gets another title. */
export function outdateTitles(titled: Titled): OutdatedTitles {
  const { roundTableId, title, titleTranslations, outdatedTitles, currentVersion } = titled;
  const present = Object.entries(titleTranslations).map(
    ([tag, text]) => [tag, { text, original: title, version: currentVersion, roundTableId }] as const,
  );
  return { ...outdatedTitles, ...Object.fromEntries(present) };
}

/** Returns the outdated titles for another text, which has its own numbers of versions. */
export function carryTitles(titles: OutdatedTitles, version = 0): OutdatedTitles {
  return Object.fromEntries(Object.entries(titles).map(([tag, one]) => [tag, { ...one, version }]));
}
