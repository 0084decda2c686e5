/** Reads and writes the translation that a version has in one language. Its recommendation must be locked. */
import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { languageTag, type Locale } from "../../../platform/graphql/locale.js";
import { refuseState } from "../../refusals.js";
import { joinText } from "../paragraphs.rules.js";
import { TEXT_CONTENT } from "../recommendation.audit.js";
import { Recommendation } from "../recommendation.entity.js";
import { Conformity } from "../versions/recommendation-version.entity.js";
import type { FiledParagraph } from "./translation-input.js";

export async function readConformity(tx: EntityManager, versionId: string, locale: Locale): Promise<Conformity | null> {
  const [row]: { conformity: Conformity }[] = await tx.query(
    "SELECT conformity FROM recommendation_text WHERE version_id = $1 AND locale = $2",
    [versionId, locale],
  );
  return row?.conformity ?? null;
}

export function requireDraft(conformity: Conformity | null): void {
  if (conformity !== null && conformity !== Conformity.DRAFT)
    refuseState(
      "TRANSLATION_CONFORMED",
      Conformity.CONFORMED,
      conformity === Conformity.ORIGINAL
        ? "This language has the original, which no translation can replace. Revise the recommendation instead."
        : "This language has a conformed translation. To replace it in a new version, send replacesConformed.",
    );
}

export function readFiledParagraphs(tx: EntityManager, versionId: string, locale: Locale): Promise<FiledParagraph[]> {
  return tx.query(
    `SELECT p.paragraph_id AS id, p.kind, p.level, t.text FROM recommendation_paragraph p
     LEFT JOIN paragraph_text t ON t.version_id = p.version_id AND t.paragraph_id = p.paragraph_id AND t.locale = $2
     WHERE p.version_id = $1 ORDER BY p.position`,
    [versionId, locale],
  );
}

export async function saveTitle(tx: Transaction, recommendation: Recommendation, locale: Locale, title: string) {
  recommendation.titleTranslations = { ...recommendation.titleTranslations, [languageTag(locale)]: title };
  const { id, titleTranslations } = recommendation;
  await tx.auditChange(TEXT_CONTENT, id);
  await tx.update(Recommendation, { id }, { titleTranslations });
}

export async function saveTranslation(
  tx: EntityManager,
  versionId: string,
  locale: Locale,
  paragraphs: readonly { readonly id: string; readonly text: string }[],
  isConformed: boolean,
  by: string,
): Promise<void> {
  await saveParagraphs(tx, versionId, locale, paragraphs);
  await tx.query(
    `INSERT INTO recommendation_text (version_id, locale, text, conformity, filed_by_id) VALUES ($1, $2, $3, $4, $5)
     ON CONFLICT (version_id, locale) DO UPDATE SET text = excluded.text, conformity = excluded.conformity, filed_by_id = excluded.filed_by_id`,
    [
      ...[versionId, locale, joinText(paragraphs.map(({ text }) => text))],
      ...[isConformed ? Conformity.CONFORMED : Conformity.DRAFT, by],
    ],
  );
}

export async function saveParagraphs(
  tx: EntityManager,
  versionId: string,
  locale: Locale,
  paragraphs: readonly { readonly id: string; readonly text: string }[],
): Promise<void> {
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $1, p.id, $2, p.text FROM json_to_recordset($3::json) AS p(id uuid, text text)
     ON CONFLICT (version_id, paragraph_id, locale) DO UPDATE SET text = excluded.text`,
    [versionId, locale, JSON.stringify(paragraphs)],
  );
}
