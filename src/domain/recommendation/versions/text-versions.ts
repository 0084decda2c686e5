import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { languageTag, type Locale, type Translations } from "../../../platform/graphql/locale.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { type OutdatedTitles, outdateTitles } from "../translations/outdated-titles.rules.js";
import { joinText, type Paragraph } from "../paragraphs.rules.js";
import { auditVersion, TEXT_CONTENT } from "../recommendation.audit.js";
import type { Recommendation } from "../recommendation.entity.js";
import { versionHash } from "../recommendation.rules.js";
import {
  type Bindings,
  bindingsOf,
  carryReferences,
  type CitedTargets,
  type MeantTarget,
  type RecordedCorrection,
} from "../references/references.rules.js";
import { Conformity, RecommendationVersion } from "./recommendation-version.entity.js";
import { requireNotWithGroup } from "../require-not-with-group.js";
import { adaptProposals } from "../proposals/end-proposals.js";

/** A translation of a paragraph with an adopted amendment. It is a draft until the secretariat has conformed it. */
export interface MergedTranslation {
  readonly id: string;
  readonly locale: Locale;
  readonly text: string;
  /** Set if only a number was corrected, in the same way as in the original. Then it is no draft. */
  readonly keepsConformity?: boolean;
}

/** A version with its paragraphs in the original language. */
export interface CurrentText {
  readonly version: RecommendationVersion;
  readonly paragraphs: readonly Paragraph[];
}

export interface NewVersion {
  readonly recommendationId: string;
  readonly number: number;
  readonly title: string;
  readonly locale: Locale;
  readonly paragraphs: readonly Paragraph[];
  /** The participation that created the version; null if the round table created it by adopting an amendment. */
  readonly by: string | null;
  readonly meantTargets?: readonly MeantTarget[];
  readonly corrections?: readonly RecordedCorrection[] | undefined;
}

export async function readCurrentText(
  tx: EntityManager,
  { id: recommendationId, currentVersion: number }: Pick<Recommendation, "id" | "currentVersion">,
): Promise<CurrentText> {
  const version = await tx.findOneByOrFail(RecommendationVersion, { recommendationId, number });
  const paragraphs: Paragraph[] = await tx.query(
    `SELECT p.paragraph_id AS id, p.kind, p.level, p.place, t.text FROM recommendation_paragraph p JOIN paragraph_text t USING (version_id, paragraph_id)
     WHERE p.version_id = $1 AND t.locale = $2 ORDER BY p.position`,
    [version.id, version.originalLocale],
  );
  return { version, paragraphs };
}

/** Inserts a new version with its text in the original language. Returns its id. Versions never change. */
export async function writeVersion(tx: EntityManager, version: NewVersion): Promise<string> {
  const { recommendationId, number, title, locale, paragraphs, by } = version;
  const id = uuidv7();
  const text = joinText(paragraphs.map((one) => one.text));
  const references = [version.meantTargets, version.corrections].map((list) =>
    list?.length ? JSON.stringify(list) : null,
  );
  await tx.query(
    `INSERT INTO recommendation_version (id, recommendation_id, number, title, original_locale, hash, created_by_id, meant_targets, corrections)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
    [id, recommendationId, number, title, locale, versionHash(title, locale, text), by, ...references],
  );
  await tx.query(
    "INSERT INTO recommendation_text (version_id, locale, text, conformity, filed_by_id) VALUES ($1, $2, $3, $4, $5)",
    [id, locale, text, Conformity.ORIGINAL, by],
  );
  const rows = paragraphs.map((one, index) => ({ ...one, position: index + 1 }));
  await tx.query(
    `INSERT INTO recommendation_paragraph (version_id, paragraph_id, position, kind, level, place)
     SELECT $1, p.id, p.position, p.kind, p.level, p.place FROM json_to_recordset($2::json) AS p(id uuid, position int, kind text, level text, place int[])`,
    [id, JSON.stringify(rows)],
  );
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $1, p.id, $3, p.text FROM json_to_recordset($2::json) AS p(id uuid, text text)`,
    [id, JSON.stringify(rows), locale],
  );
  return id;
}

/**
 * Copies the translations of unchanged paragraphs from one version to the next, and adds the merged ones. A language in
 * which all paragraphs now exist keeps its conformity. It becomes DRAFT if it was incomplete in the earlier version or
 * has a merged translation.
 */
export async function copyTranslations(
  tx: EntityManager,
  fromId: string,
  toId: string,
  merged: readonly MergedTranslation[] = [],
): Promise<void> {
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT n.version_id, n.paragraph_id, t.locale, t.text
     FROM recommendation_version v JOIN paragraph_text n ON n.version_id = v.id AND n.locale = v.original_locale
     JOIN paragraph_text o ON o.version_id = $1 AND o.paragraph_id = n.paragraph_id AND o.locale = n.locale AND o.text = n.text
     JOIN paragraph_text t ON t.version_id = $1 AND t.paragraph_id = n.paragraph_id AND t.locale <> n.locale
     WHERE v.id = $2`,
    [fromId, toId],
  );
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $1, t.id, t.locale, t.text FROM json_to_recordset($2::json) AS t(id uuid, locale text, text text)
     ON CONFLICT DO NOTHING`,
    [toId, JSON.stringify(merged)],
  );
  await tx.query(
    `INSERT INTO recommendation_text (version_id, locale, text, conformity, filed_by_id)
     SELECT $2, t.locale, string_agg(t.text, E'\\n\\n' ORDER BY p.position),
            CASE WHEN t.locale = ANY($3) THEN 'DRAFT' ELSE coalesce(w.conformity, 'DRAFT') END, w.filed_by_id
     FROM recommendation_version v JOIN recommendation_paragraph p ON p.version_id = v.id
     JOIN paragraph_text t ON t.version_id = p.version_id AND t.paragraph_id = p.paragraph_id AND t.locale <> v.original_locale
     LEFT JOIN recommendation_text w ON w.version_id = $1 AND w.locale = t.locale
     WHERE v.id = $2 GROUP BY t.locale, w.conformity, w.filed_by_id
     HAVING count(*) = (SELECT count(*) FROM recommendation_paragraph WHERE version_id = $2)`,
    [fromId, toId, merged.flatMap(({ locale, keepsConformity }) => (keepsConformity ? [] : locale))],
  );
}

export interface TextChange extends Pick<NewVersion, "paragraphs" | "by" | "meantTargets" | "corrections"> {
  readonly title?: string;
  /** Used only if the title changes. */
  readonly titleTranslations?: Translations;
  /** Used only if the title changes. They are newer than the translations of the title before. */
  readonly outdatedTitles?: OutdatedTitles;
  /** Those with the id of the recommendation translate a new title. */
  readonly translations?: readonly MergedTranslation[];
  /** What the references mean that the change adds. */
  readonly cited?: CitedTargets | null;
  /** The number of the version from which paragraphs come back. If the text is the same again, its conformed translations count as conformed. */
  readonly restores?: number;
}

/**
 * Creates the next version of a recommendation and returns its number. The caller must have locked the recommendation.
 */
export async function replaceText(
  tx: Transaction,
  recommendation: Recommendation,
  before: CurrentText,
  change: TextChange,
): Promise<number> {
  await requireNotWithGroup(tx, recommendation);
  const { id: recommendationId } = recommendation;
  const { paragraphs, by, corrections, translations = [] } = change;
  const number = recommendation.currentVersion + 1;
  const title = change.title ?? recommendation.title;
  const { id, originalLocale: locale } = before.version;
  const bindings = await bindingsBefore(tx, before, change);
  const meantTargets = change.meantTargets ?? carryReferences(bindings, paragraphs, locale, change.cited ?? {});
  const next = { recommendationId, number, title, locale, paragraphs, by, meantTargets, corrections };
  const versionId = await writeVersion(tx, next);
  const titles = translations.filter((one) => one.id === recommendationId);
  const merged = translations.filter((one) => one.id !== recommendationId);
  await copyTranslations(tx, id, versionId, merged);
  if (change.restores) await restoreConformity(tx, versionId, change.restores);
  await auditVersion(tx, versionId);
  await tx.auditChange(TEXT_CONTENT, recommendationId);
  await tx.query(
    `UPDATE recommendation SET title = $2, current_version = $3,
       title_translations = CASE WHEN title = $2 THEN title_translations ELSE $4 END,
       outdated_titles = CASE WHEN title = $2 THEN outdated_titles ELSE $5 END WHERE id = $1`,
    [
      recommendationId,
      title,
      number,
      change.titleTranslations ?? Object.fromEntries(titles.map((one) => [languageTag(one.locale), one.text])),
      { ...outdateTitles(recommendation), ...change.outdatedTitles },
    ],
  );
  await adaptProposals(tx, recommendationId, before.paragraphs, paragraphs);
  return number;
}

/** Returns what the references meant before a change. Those of a restored paragraph mean what they meant back then. */
async function bindingsBefore(tx: EntityManager, before: CurrentText, change: TextChange): Promise<Bindings> {
  const of = ({ version, paragraphs }: CurrentText): Bindings =>
    bindingsOf({ paragraphs, locale: version.originalLocale, meant: version.meantTargets ?? [] });
  if (!change.restores) return of(before);
  const earlier = await readCurrentText(tx, { id: before.version.recommendationId, currentVersion: change.restores });
  const texts = new Map(before.paragraphs.map(({ id, text }) => [id, text]));
  const restored = new Set(change.paragraphs.flatMap(({ id, text }) => (texts.get(id) === text ? [] : id)));
  return new Map([...of(before), ...[...of(earlier)].filter(([id]) => restored.has(id))]);
}

async function restoreConformity(tx: EntityManager, versionId: string, earlierNumber: number): Promise<void> {
  await tx.query(
    `UPDATE recommendation_text n SET conformity = o.conformity, filed_by_id = o.filed_by_id
     FROM recommendation_version v
     JOIN recommendation_version w ON w.recommendation_id = v.recommendation_id AND w.number = $2 AND w.hash = v.hash
     JOIN recommendation_text o ON o.version_id = w.id AND o.conformity = 'CONFORMED'
     WHERE v.id = $1 AND n.version_id = v.id AND n.locale = o.locale AND n.text = o.text AND n.conformity = 'DRAFT'`,
    [versionId, earlierNumber],
  );
}
