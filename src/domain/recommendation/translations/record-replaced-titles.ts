import type { EntityManager } from "typeorm";
import { languageTag, Locale, type Translations } from "../../../platform/graphql/locale.js";
import { ReplacedTitle } from "./replaced-title.entity.js";

/** Stores for the summary record in which languages a new version has replaced the translation of the title. */
export async function recordReplacedTitles(
  tx: EntityManager,
  versionId: string,
  before: Translations,
  after: Translations,
): Promise<void> {
  for (const locale of Object.values(Locale)) {
    const [former, title] = [before[languageTag(locale)], after[languageTag(locale)]];
    if (former !== undefined && former !== title) await tx.insert(ReplacedTitle, { versionId, locale });
  }
}
