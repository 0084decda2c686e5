import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import type { Written } from "../../platform/database/written.js";
import type { Locale, Translations } from "../../platform/graphql/locale.js";
import type { StoredTranslation } from "./translation.entity.js";
import { publishTranslations } from "./translation.events.js";

/**
 * Take this lock before reading a passage whose words are then stored. A withdrawal takes it too, so nothing that it has
 * deleted can come back. It comes after the locks of the round table, the recommendation and the breakout.
 */
export async function lockTranslations(tx: EntityManager, roundTableId: string): Promise<void> {
  const sql = "SELECT pg_advisory_xact_lock(hashtextextended('translations ' || $1, 0))";
  await queryPrepared(tx, "lock_translations", sql, [roundTableId]);
}

type NewTranslation = Written<
  StoredTranslation,
  | "subjectId"
  | "part"
  | "locale"
  | "isByMachine"
  | "roundTableId"
  | "text"
  | "original"
  | "originalLocale"
  | "wordingHash"
  | "savedById"
>;

const STORE = `
  INSERT INTO translation (subject_id, part, locale, is_by_machine, round_table_id, text, original, original_locale, wording_hash, saved_by_id)
  SELECT * FROM json_to_recordset($1::json) AS t("subjectId" uuid, part text, locale text, "isByMachine" boolean, "roundTableId" uuid,
    text text, original text, "originalLocale" text, "wordingHash" text, "savedById" uuid)
  ON CONFLICT (subject_id, part, locale, is_by_machine) DO UPDATE SET text = excluded.text, original = excluded.original,
    original_locale = excluded.original_locale, wording_hash = excluded.wording_hash, saved_by_id = excluded.saved_by_id,
    saved_at = excluded.saved_at`;

export async function storeTranslations(tx: EntityManager, rows: readonly NewTranslation[]): Promise<void> {
  if (rows.length > 0) await queryPrepared(tx, "store_translations", STORE, [JSON.stringify(rows)]);
}

const FORGET = `
  WITH jobs AS (DELETE FROM translation_job WHERE subject_id = ANY($1)),
    requests AS (DELETE FROM translation_request WHERE subject_id = ANY($1))
  DELETE FROM translation WHERE subject_id = ANY($1)`;

/** Deletes the translations of objects, and their words from the queue of the engine, whose answer is then dropped. */
export async function forgetTranslations(
  tx: EntityManager,
  roundTableId: string,
  subjectIds: readonly string[],
): Promise<void> {
  await lockTranslations(tx, roundTableId);
  await tx.query(FORGET, [subjectIds]);
}

// An option's translation follows its words to their new place. Under other words it would lead to wrong answers.
const COPY = `
  INSERT INTO translation (subject_id, part, locale, is_by_machine, round_table_id, text, original, original_locale, wording_hash, saved_by_id, saved_at)
  SELECT $2, CASE WHEN part = '' THEN '' ELSE array_position($3::text[], original)::text END,
    locale, is_by_machine, round_table_id, text, original, original_locale, wording_hash, saved_by_id, saved_at
  FROM translation WHERE subject_id = $1 AND (part = '' OR original = ANY($3)) ON CONFLICT DO NOTHING RETURNING 1`;

/** Gives the translations of an idea or a straw poll to the one that replaces it. */
export async function copyTranslationsTo(
  tx: Transaction,
  {
    id,
    roundTableId,
    agendaItemId,
  }: { readonly id: string; readonly roundTableId: string; readonly agendaItemId: string },
  subjectId: string,
  options: readonly string[] = [],
): Promise<void> {
  await lockTranslations(tx, roundTableId);
  const copies: unknown[] = await tx.query(COPY, [id, subjectId, options]);
  if (copies.length > 0)
    publishTranslations(tx, [{ subjectId, roundTableId, agendaItemId, recommendationId: null, audience: "PUBLIC" }]);
}

interface Titled {
  readonly id: string;
  readonly roundTableId: string;
  readonly title: string | null;
  readonly locale: Locale;
  readonly titleTranslations: Translations;
}

const KEEP_TYPED = `
  INSERT INTO translation AS t (subject_id, part, locale, is_by_machine, round_table_id, text, original, original_locale)
  SELECT $1, '', upper(key), false, $2, value, $3, $4 FROM jsonb_each_text($5::jsonb)
  ON CONFLICT (subject_id, part, locale, is_by_machine) DO UPDATE
  SET text = excluded.text, original = excluded.original, saved_by_id = NULL WHERE t.text <> excluded.text`;

const takeFromTitles = (table: string): string => `
  UPDATE ${table} SET title_translations = title_translations - ARRAY(
    SELECT lower(locale) FROM translation WHERE subject_id = $1 AND NOT is_by_machine AND saved_by_id IS NOT NULL) WHERE id = $1`;

/**
 * Call it before the title of a topic, a breakout or an agenda item is written in a language. A new original outdates the titles that were
 * typed in the other languages, and a typed one is current. What the desk has saved then stops being a title, because reports
 * and records cannot mark it as outdated.
 */
export async function noteTypedTitle(
  tx: EntityManager,
  table: "idea_topic" | "breakout" | "agenda_item",
  row: Titled,
  locale: Locale,
): Promise<void> {
  const { id, roundTableId, title, titleTranslations } = row;
  if (title === null || Object.keys(titleTranslations).length === 0) return;
  if (locale === row.locale) {
    await tx.query(KEEP_TYPED, [id, roundTableId, title, locale, titleTranslations]);
    await tx.query(takeFromTitles(table), [id]);
  } else
    await tx.query("DELETE FROM translation WHERE subject_id = $1 AND locale = $2 AND NOT is_by_machine", [id, locale]);
}
