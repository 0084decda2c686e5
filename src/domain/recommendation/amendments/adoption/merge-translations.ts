import { type EntityManager, In } from "typeorm";
import type { Locale } from "../../../../platform/graphql/locale.js";
import type { Paragraph } from "../../paragraphs.rules.js";
import type { Recommendation } from "../../recommendation.entity.js";
import type { MergedTranslation } from "../../versions/text-versions.js";
import { AmendmentText } from "../amendment-text.entity.js";
import type { Amendment } from "../amendment.entity.js";
import { type AmendmentChange, changesOf, paragraphsWrittenBy, wordingOf } from "../change.rules.js";
import { type Outcomes, outcomesOfAdoption, outcomesOfRevision } from "./outcomes.rules.js";
import { applyEdits } from "../word-edits.rules.js";

/** The newest translation of a paragraph or of the title. It is outdated if it belongs to an earlier version. */
export interface TranslatedParagraph {
  readonly id: string;
  readonly locale: Locale;
  readonly text: string;
  readonly isOutdated: boolean;
}

/**
 * Merges the translations of an adopted amendment, each language with its own edits. Returns the translations of the
 * paragraphs that it changes or adds. A language is left out if the amendment has no text in it, if a paragraph is
 * already outdated in it, or if its words contradict an adopted translation. Then the secretariat has to translate the
 * paragraphs. Also adapts the translations of the other amendments. The original alone decides which of them lapse.
 */
export async function mergeTranslations(
  tx: EntityManager,
  recommendation: Recommendation,
  paragraphs: readonly Paragraph[],
  adopted: Amendment,
  others: readonly Amendment[],
): Promise<MergedTranslation[]> {
  const texts = await readTexts(tx, [adopted, ...others]);
  if (texts.length === 0) return [];
  const translated = await readTranslations(tx, recommendation);
  const merged: MergedTranslation[] = [];
  for (const locale of new Set(texts.map((one) => one.locale))) {
    const changes = inLanguage([adopted], texts, locale);
    const current = translated.filter((one) => one.locale === locale && !one.isOutdated);
    const isMergeable = (change: AmendmentChange): boolean =>
      !change.edits?.some(({ contested }) => contested) && fits(change, current);
    if (changes.length === 0 || !changes.every(isMergeable) || !hasSameParagraphs(changes, changesOf(adopted))) {
      if (adopted.parentId !== null) await deleteTexts(tx, adopted.parentId, locale);
      continue;
    }
    const before = translatedInto(locale, paragraphs, translated);
    await writeTexts(tx, locale, others, outcomesOfAdoption(before, inLanguage(others, texts, locale), changes));
    const written = changes.filter(({ parentId, text }) => parentId === null && text !== null);
    merged.push(...written.flatMap((one) => paragraphsWrittenBy(one).map(({ id, text }) => ({ id, locale, text }))));
  }
  return merged;
}

/** Adapts the translations of pending amendments to new translations of the paragraphs that they change. */
export async function adaptToTranslation(
  tx: EntityManager,
  recommendation: Recommendation,
  paragraphs: readonly Paragraph[],
  pending: readonly Amendment[],
  { locale, texts: filed }: { readonly locale: Locale; readonly texts: ReadonlyMap<string, string> },
): Promise<void> {
  const texts = await readTexts(tx, pending);
  if (!texts.some((one) => one.locale === locale)) return;
  const before = translatedInto(locale, paragraphs, await readTranslations(tx, recommendation));
  const after = before.map((one) => ({ ...one, text: filed.get(one.id) ?? one.text }));
  const changes = inLanguage(pending, texts, locale);
  await writeTexts(tx, locale, pending, outcomesOfRevision(before, after, changes, "KEPT"));
}

/** Deletes the translations of an amendment and of those that amend it, in one or in all languages. */
export async function deleteTexts(tx: EntityManager, amendmentId: string, locale: Locale | null = null): Promise<void> {
  await tx.query(
    `DELETE FROM amendment_text t USING amendment a
     WHERE a.id = t.amendment_id AND $1 IN (a.id, a.parent_id) AND t.locale = coalesce($2, t.locale)`,
    [amendmentId, locale],
  );
}

/**
 * Deletes the translations of reopened amendments that no longer fit the translated paragraphs. Adopting them would undo
 * what was changed there since.
 */
export async function deleteOutdatedTexts(
  tx: EntityManager,
  recommendation: Pick<Recommendation, "id" | "currentVersion">,
  amendments: readonly Amendment[],
): Promise<void> {
  const translated = await readTranslations(tx, recommendation);
  for (const text of await readTexts(tx, amendments)) {
    const ofLanguage = translated.filter(({ locale }) => locale === text.locale);
    const changes = inLanguage(amendments, [text], text.locale);
    if (changes.length === 0 || !changes.every((one) => fits(one, ofLanguage)))
      await deleteTexts(tx, text.amendmentId, text.locale);
  }
}

/** Returns the newest translations of all paragraphs of the current version, and of the title. */
export function readTranslations(
  tx: EntityManager,
  { id, currentVersion }: Pick<Recommendation, "id" | "currentVersion">,
): Promise<TranslatedParagraph[]> {
  return tx.query(
    `(SELECT DISTINCT ON (t.paragraph_id, t.locale) t.paragraph_id AS id, t.locale, t.text, v.number < $2 AS "isOutdated"
      FROM recommendation_version v JOIN paragraph_text t ON t.version_id = v.id AND t.locale <> v.original_locale
      WHERE v.recommendation_id = $1 AND v.number <= $2 ORDER BY t.paragraph_id, t.locale, v.number DESC)
     UNION ALL SELECT r.id, upper(t.key), t.value, false
     FROM recommendation r, jsonb_each_text(r.title_translations) t WHERE r.id = $1`,
    [id, currentVersion],
  );
}

export function readTexts(tx: EntityManager, amendments: readonly Amendment[]): Promise<AmendmentText[]> {
  return tx.findBy(AmendmentText, { amendmentId: In(amendments.map(({ id }) => id)) });
}

/** Returns the changes of the amendments that are translated into a language, with their translated texts. */
export function inLanguage(
  amendments: readonly Amendment[],
  texts: readonly AmendmentText[],
  locale: Locale,
): AmendmentChange[] {
  const byId = new Map(texts.filter((one) => one.locale === locale).map((one) => [one.amendmentId, one]));
  return amendments.flatMap((amendment) => {
    const found = byId.get(amendment.id);
    if (!found) return [];
    const parts = found.changes ?? [{ id: amendment.id, text: found.text, edits: found.edits }];
    const changes = changesOf(amendment).map((change) => {
      const part = parts.find(({ id }) => id === change.id);
      return change.text === null ? change : part && { ...change, ...part };
    });
    return changes.every((one) => one !== undefined) ? changes : [];
  });
}

/** Returns the columns that store the translated changes of an amendment. */
export function textColumnsFor(
  amendmentId: string,
  translated: readonly AmendmentChange[],
): Pick<AmendmentText, "text" | "edits" | "changes"> {
  const changes = translated.flatMap(({ id, text, edits, lost }) => (text === null || lost ? [] : { id, text, edits }));
  const isSingle = changes.length === 1 && changes[0]!.id === amendmentId;
  return { text: wordingOf(changes)!, edits: isSingle ? changes[0]!.edits : null, changes: isSingle ? null : changes };
}

/** Whether the edits of a translated change still give its text. */
function fits({ parentId, paragraphId, edits, text }: AmendmentChange, translated: readonly TranslatedParagraph[]) {
  if (parentId !== null || !edits) return true;
  const before = translated.find(({ id }) => id === paragraphId)?.text;
  return before !== undefined && applyEdits(before, edits) === text;
}

function hasSameParagraphs(translated: readonly AmendmentChange[], original: readonly AmendmentChange[]): boolean {
  const count = (change: AmendmentChange): number => (change.text === null ? 0 : paragraphsWrittenBy(change).length);
  return translated.every((change, index) => count(change) === count(original[index]!));
}

function translatedInto(
  locale: Locale,
  paragraphs: readonly Paragraph[],
  translated: readonly TranslatedParagraph[],
): Paragraph[] {
  const texts = new Map(translated.filter((one) => one.locale === locale).map(({ id, text }) => [id, text]));
  return paragraphs.map((one) => ({ ...one, text: texts.get(one.id) ?? one.text }));
}

/** Stores the adapted translations of pending amendments, and deletes those that have lost a change. */
async function writeTexts(
  tx: EntityManager,
  locale: Locale,
  pending: readonly Amendment[],
  outcomes: Outcomes,
): Promise<void> {
  for (const amendment of pending) {
    const changes = outcomes.get(amendment.number)?.changes;
    if (changes === undefined) continue;
    const amendmentId = amendment.id;
    if (changes === null || targetsOf(changes) !== targetsOf(changesOf(amendment)))
      await deleteTexts(tx, amendmentId, locale);
    else await tx.update(AmendmentText, { amendmentId, locale }, textColumnsFor(amendmentId, changes));
  }
}

/** Says which changes write which paragraphs. A translation is valid only while this stays the same. */
export function targetsOf(changes: readonly AmendmentChange[]): string {
  return changes.flatMap(({ id, paragraphId, text, lost }) => (text === null || lost ? [] : [id, paragraphId])).join();
}
