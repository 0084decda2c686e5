import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, groupByKey, orderByKey } from "../../platform/graphql/context.js";
import { type Locale, textIn } from "../../platform/graphql/locale.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { numbersOf, paragraphsOf, type PlacedParagraph, versionsOf } from "../recommendation/recommendation.loaders.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { correctedTitles, correctedWords } from "./corrigendum.rules.js";
import { Corrigendum, type CorrigendumChange } from "./corrigendum.types.js";

/** An annulment ends a corrigendum by writing a new version. The audit trail proves the version of a text, but not its state. */
const IS_IN_FORCE = "o.state = 'ISSUED' AND v.number = r.current_version";
const TABLES = `corrigendum c LEFT JOIN corrigendum_outcome o ON o.corrigendum_id = c.id
  JOIN recommendation r ON r.id = c.recommendation_id JOIN recommendation_version v ON v.id = c.version_id`;

/** SQL: the newest corrected words of each adopted version, by paragraph and language. A title has no paragraph. */
export const CORRECTED_WORDS = `
  SELECT DISTINCT ON (c.version_id, w."paragraphId", c.locale)
    c.recommendation_id, c.version_id, w."paragraphId" AS paragraph_id, c.locale, w.after AS text
  FROM ${TABLES}, jsonb_to_recordset(c.changes) AS w("paragraphId" uuid, after text)
  WHERE ${IS_IN_FORCE} ORDER BY c.version_id, w."paragraphId", c.locale, o.number DESC`;

async function selectBy(reader: Reader, column: string, ids: readonly string[]): Promise<Corrigendum[]> {
  const sql = `
    SELECT c.id, coalesce(o.state, 'PROPOSED') AS state, o.number, r.symbol || '/Corr.' || o.number AS symbol, c.locale, c.reason,
      c.proposed_at AS "proposedAt", CASE o.state WHEN 'ISSUED' THEN o.settled_at END AS "issuedAt", r.id AS "recommendationId",
      r.round_table_id AS "roundTableId", v.id AS "versionId", c.changes, c.origin_id AS "originId", c.proposed_by_id AS "proposedById",
      c.proposed_as AS "proposedAs", o.settled_by_id AS "settledById", o.is_left_behind IS TRUE AS "isLeftBehind",
      (${IS_IN_FORCE}) IS TRUE AS "isInForce"
    FROM ${TABLES} WHERE c.${column} = ${anyOf("$1")} ORDER BY o.number, c.proposed_at`;
  const rows = await reader.read((tx) => queryPrepared<Corrigendum>(tx, `corrigenda by ${column}`, sql, [ids]));
  return rows.map((row) => Object.assign(new Corrigendum(), row));
}

export async function corrigendumById(reader: Reader, ids: readonly string[]): Promise<(Corrigendum | null)[]> {
  return orderByKey(ids, await selectBy(reader, "id", ids), ({ id }) => id);
}

/** The corrigenda of each text in every state. The issued ones come first, by number. */
export async function corrigendaOf(reader: Reader, ids: readonly string[]): Promise<Corrigendum[][]> {
  return groupByKey(ids, await selectBy(reader, "recommendation_id", ids), (one) => one.recommendationId);
}

/** The same for one text, in a transaction. */
export async function readCorrigenda(tx: EntityManager, recommendationId: string): Promise<Corrigendum[]> {
  return (await findIn(tx, corrigendaOf, recommendationId))!;
}

export const inForce = (all: readonly Corrigendum[]): Corrigendum[] => all.filter(({ isInForce }) => isInForce);

/** Returns the corrigenda in force. Texts under discussion, which most requests read, cost no statement. */
export async function loadCorrigenda(context: Context, text: Recommendation): Promise<Corrigendum[]> {
  return isVotable(text.state) ? [] : inForce(await context.load(corrigendaOf, text.id));
}

export async function loadNumberedChanges(context: Context, one: Corrigendum): Promise<CorrigendumChange[]> {
  const numbers = await context.load(numbersOf, one.versionId);
  return one.changes.map((change) => ({ ...change, paragraphNumber: numbers.get(change.paragraphId ?? "") ?? null }));
}

/** Returns the corrected title in a language, or the corrected original one if it is not translated. */
export async function loadCorrectedTitle(
  context: Context,
  text: Recommendation,
  corrigenda: readonly Corrigendum[],
  locale: Locale | null,
): Promise<string> {
  const versions = corrigenda.length > 0 ? await context.load(versionsOf, text.id) : [];
  const adopted = versions.find(({ number }) => number === text.currentVersion);
  const { title, titleTranslations } = adopted ? correctedTitles(text, adopted.originalLocale, corrigenda) : text;
  return textIn(locale, title, titleTranslations);
}

/** Returns the paragraphs of a version with the corrected words in all languages. */
export async function loadCorrectedParagraphs(
  context: Context,
  versionId: string,
  all: readonly Corrigendum[],
): Promise<PlacedParagraph[]> {
  const paragraphs = await context.load(paragraphsOf, versionId);
  const corrigenda = all.filter((one) => one.versionId === versionId);
  const changed = new Set(corrigenda.flatMap(({ changes }) => changes.map(({ paragraphId }) => paragraphId)));
  return paragraphs.map((paragraph) => {
    const { paragraphId } = paragraph;
    if (!changed.has(paragraphId)) return paragraph;
    const texts = paragraph.texts.map(({ locale, text: adopted }) => {
      return { locale, text: correctedWords(corrigenda, locale, paragraphId) ?? adopted };
    });
    return { ...paragraph, texts };
  });
}
