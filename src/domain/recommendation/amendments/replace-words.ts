import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { languageTag, type Locale } from "../../../platform/graphql/locale.js";
import { groupBy } from "../../../platform/kernel/group-by.js";
import { auditVersion, TEXT_CONTENT } from "../recommendation.audit.js";
import { Recommendation } from "../recommendation.entity.js";
import { RecommendationRevisedEvent, TranslationFiledEvent } from "../recommendation.events.js";
import { Conformity, RecommendationText } from "../recommendation-version.entity.js";
import { bindingsOf, carryReferences } from "../references.rules.js";
import { requireNotWithGroup } from "../require-not-with-group.js";
import { readCurrentText, writeVersion } from "../text-versions.js";
import { adaptAmendmentsToRevision, adaptAmendmentsToTranslation } from "./settle-amendments.js";

/** Other words for a paragraph in a language that it has. With the id of the recommendation, they are its title. */
export interface Words {
  readonly id: string;
  readonly locale: Locale;
  readonly text: string;
}

/**
 * Writes the next version of an undecided text, with other words in any of its languages. Unlike after a revision, all other words
 * stay in every language, and every language keeps its conformity, except `unchecked`, which becomes a draft. The open amendments
 * follow. The caller must have locked the recommendation, and checked that no ballot is on it.
 */
export async function replaceWords(
  tx: Transaction,
  recommendation: Recommendation,
  words: readonly Words[],
  { by, unchecked = null }: { readonly by: string; readonly unchecked?: Locale | null },
): Promise<void> {
  await requireNotWithGroup(tx, recommendation);
  const { id, roundTableId } = recommendation;
  const before = await readCurrentText(tx, recommendation);
  const { originalLocale: locale, meantTargets: meant } = before.version;
  const originals = textsById(words.filter((one) => one.locale === locale));
  const translated = words.filter((one) => one.locale !== locale);
  const languages = groupBy(translated, (one) => one.locale);
  for (const [language, own] of languages)
    await adaptAmendmentsToTranslation(tx, recommendation, { locale: language, texts: textsById(own) });

  const number = recommendation.currentVersion + 1;
  const title = originals.get(id) ?? recommendation.title;
  const paragraphs = before.paragraphs.map((one) => ({ ...one, text: originals.get(one.id) ?? one.text }));
  const bindings = bindingsOf({ paragraphs: before.paragraphs, locale, meant: meant ?? [] });
  const meantTargets = carryReferences(bindings, paragraphs, locale, {});
  const next = { recommendationId: id, number, title, locale, paragraphs, by, meantTargets };
  const versionId = await writeVersion(tx, next);
  await copyLanguages(tx, [before.version.id, versionId], translated, { by, unchecked });
  await auditVersion(tx, versionId);
  const titles = translated.filter((one) => one.id === id).map((one) => [languageTag(one.locale), one.text] as const);
  const titleTranslations = { ...recommendation.titleTranslations, ...Object.fromEntries(titles) };
  await tx.auditChange(TEXT_CONTENT, id);
  await tx.update(Recommendation, { id }, { title, titleTranslations, currentVersion: number });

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
  versionIds: readonly [from: string, to: string],
  words: readonly Words[],
  { by, unchecked }: { readonly by: string; readonly unchecked: Locale | null },
): Promise<void> {
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $2, t.paragraph_id, t.locale, coalesce(w.text, t.text)
     FROM recommendation_version v JOIN paragraph_text t ON t.version_id = v.id AND t.locale <> v.original_locale
     LEFT JOIN json_to_recordset($3::json) AS w(id uuid, locale text, text text) ON w.id = t.paragraph_id AND w.locale = t.locale
     WHERE v.id = $1`,
    [...versionIds, JSON.stringify(words)],
  );
  await tx.query(
    `INSERT INTO recommendation_text (version_id, locale, text, conformity, filed_by_id)
     SELECT $2, x.locale, (
         SELECT string_agg(t.text, E'\\n\\n' ORDER BY p.position)
         FROM recommendation_paragraph p JOIN paragraph_text t USING (version_id, paragraph_id)
         WHERE p.version_id = $2 AND t.locale = x.locale),
       CASE WHEN x.locale = $3 THEN 'DRAFT' ELSE x.conformity END, CASE WHEN x.locale = $3 THEN $4 ELSE x.filed_by_id END
     FROM recommendation_text x WHERE x.version_id = $1 AND x.conformity <> 'ORIGINAL'`,
    [...versionIds, unchecked, by],
  );
}
