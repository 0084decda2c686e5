import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../../event-log/transactions.js";
import type { Written } from "../../../../platform/database/written.js";
import { languageTag, type Locale } from "../../../../platform/graphql/locale.js";
import { outdateTitles } from "../../translations/outdated-titles.rules.js";
import { auditVersion, TEXT_CONTENT } from "../../recommendation.audit.js";
import { Recommendation } from "../../recommendation.entity.js";
import { RecommendationRevisedEvent, TranslationFiledEvent } from "../../recommendation.events.js";
import { Conformity, RecommendationText } from "../../versions/recommendation-version.entity.js";
import { recordReplacedTitles } from "../../translations/record-replaced-titles.js";
import { bindingsOf, carryReferences } from "../../references/references.rules.js";
import { requireNotWithGroup } from "../../require-not-with-group.js";
import { hasSameWords } from "../../translations/same-words.rules.js";
import { readCurrentText, writeVersion } from "../../versions/text-versions.js";
import { adaptAmendmentsToRevision, adaptAmendmentsToTranslation } from "../adoption/settle-amendments.js";

/** Other words for a paragraph. With the id of the recommendation, they are its title. */
export interface Words {
  readonly id: string;
  readonly locale: Locale;
  readonly text: string;
}

interface Replacement {
  /** The participation. */
  readonly by: string;
  /** Languages that do not keep their conformity. */
  readonly languages?: readonly Written<RecommendationText, "locale" | "conformity" | "filedById">[];
}

/**
 * Writes the next version of an undecided text, with other words in any of its languages. As after a revision, the translations of
 * what now has other words in the original are outdated, unless `words` has new ones. Other punctuation or capitals outdate nothing.
 * The open amendments follow. The caller must have locked the recommendation, and checked that no ballot is on it.
 */
export async function replaceWords(
  tx: Transaction,
  recommendation: Recommendation,
  words: readonly Words[],
  { by, languages: conformities = [] }: Replacement,
): Promise<void> {
  await requireNotWithGroup(tx, recommendation);
  const { id, roundTableId } = recommendation;
  const before = await readCurrentText(tx, recommendation);
  const { originalLocale: locale, meantTargets: meant } = before.version;
  const originals = textsById(words.filter((one) => one.locale === locale));
  const translated = words.filter((one) => one.locale !== locale);
  const languages = Map.groupBy(translated, (one) => one.locale);
  for (const [language, own] of languages)
    await adaptAmendmentsToTranslation(tx, recommendation, { locale: language, texts: textsById(own) });

  const number = recommendation.currentVersion + 1;
  const title = originals.get(id) ?? recommendation.title;
  const paragraphs = before.paragraphs.map((one) => ({ ...one, text: originals.get(one.id) ?? one.text }));
  const bindings = bindingsOf({ paragraphs: before.paragraphs, locale, meant: meant ?? [] });
  const meantTargets = carryReferences(bindings, paragraphs, locale, {});
  const next = { recommendationId: id, number, title, locale, paragraphs, by, meantTargets };
  const versionId = await writeVersion(tx, next);
  const outdatedIds = before.paragraphs.flatMap(({ id, text }) =>
    originals.has(id) && !hasSameWords(text, originals.get(id)!) ? id : [],
  );
  await copyLanguages(tx, [before.version.id, versionId], outdatedIds, translated, conformities);
  await auditVersion(tx, versionId);
  const titles = translated.filter((one) => one.id === id).map((one) => [languageTag(one.locale), one.text] as const);
  const isSameTitle = hasSameWords(title, recommendation.title);
  const titleTranslations = { ...(isSameTitle && recommendation.titleTranslations), ...Object.fromEntries(titles) };
  const outdatedTitles = isSameTitle ? recommendation.outdatedTitles : outdateTitles(recommendation);
  if (isSameTitle) await recordReplacedTitles(tx, versionId, recommendation.titleTranslations, titleTranslations);
  await tx.auditChange(TEXT_CONTENT, id);
  await tx.update(Recommendation, { id }, { title, titleTranslations, outdatedTitles, currentVersion: number });

  const payload = { recommendationId: id, version: number };
  tx.publish(RecommendationRevisedEvent, roundTableId, payload);
  for (const language of languages.keys()) {
    const where = { versionId, locale: language, conformity: Conformity.CONFORMED };
    const conformed = await tx.existsBy(RecommendationText, where);
    tx.publish(TranslationFiledEvent, roundTableId, { ...payload, locale: language, conformed });
  }
  await adaptAmendmentsToRevision(tx, recommendation, before.paragraphs, paragraphs, "KEPT");
}

const textsById = (words: readonly Words[]): Map<string, string> => new Map(words.map(({ id, text }) => [id, text]));

async function copyLanguages(
  tx: EntityManager,
  [fromId, toId]: readonly [string, string],
  outdatedIds: readonly string[],
  words: readonly Words[],
  conformities: NonNullable<Replacement["languages"]>,
): Promise<void> {
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $1, w.id, w.locale, w.text FROM json_to_recordset($2::json) AS w(id uuid, locale text, text text)
     JOIN recommendation_paragraph p ON p.version_id = $1 AND p.paragraph_id = w.id`,
    [toId, JSON.stringify(words)],
  );
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $2, paragraph_id, locale, text FROM paragraph_text WHERE version_id = $1 AND paragraph_id <> ALL($3)
     ON CONFLICT DO NOTHING`,
    [fromId, toId, outdatedIds],
  );
  await tx.query(
    `INSERT INTO recommendation_text (version_id, locale, text, conformity, filed_by_id)
     SELECT $2, t.locale, string_agg(t.text, E'\\n\\n' ORDER BY p.position),
       coalesce(c.conformity, x.conformity, 'DRAFT'), coalesce(c."filedById", x.filed_by_id)
     FROM recommendation_paragraph p JOIN paragraph_text t USING (version_id, paragraph_id)
     LEFT JOIN recommendation_text x ON x.version_id = $1 AND x.locale = t.locale
     LEFT JOIN json_to_recordset($3::json) AS c(locale text, conformity text, "filedById" uuid) ON c.locale = t.locale
     WHERE p.version_id = $2 AND x.conformity IS DISTINCT FROM 'ORIGINAL'
     GROUP BY t.locale, c.conformity, c."filedById", x.conformity, x.filed_by_id
     HAVING count(*) = (SELECT count(*) FROM recommendation_paragraph WHERE version_id = $2)`,
    [fromId, toId, JSON.stringify(conformities)],
  );
}
