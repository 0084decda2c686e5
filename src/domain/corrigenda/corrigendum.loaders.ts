import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, groupByKey, orderByKey } from "../../platform/graphql/context.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { numbersOf } from "../recommendation/recommendation.loaders.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { CORRIGENDUM_HASH } from "./corrigendum-hash.js";
import { Corrigendum, type CorrigendumChange } from "./corrigendum.types.js";

/** An annulment ends a corrigendum by writing a new version. The audit trail proves the version of a text, but not its state. */
const IS_IN_FORCE = "o.state = 'ISSUED' AND v.number = r.current_version";
const TABLES = `corrigendum c LEFT JOIN corrigendum_outcome o ON o.corrigendum_id = c.id
  JOIN recommendation r ON r.id = c.recommendation_id JOIN recommendation_version v ON v.id = c.version_id`;

/**
 * SQL: the newest words beside each adopted version, by paragraph and language, as `ShownText` has them. A title has no
 * paragraph. The statement must define `readable`, with the `id` and the current `version_id` of the texts.
 */
export const CORRECTED_WORDS = `
  SELECT DISTINCT ON (version_id, paragraph_id, locale) recommendation_id, version_id, paragraph_id, locale, text FROM (
    SELECT c.recommendation_id, c.version_id, w."paragraphId" AS paragraph_id, c.locale, w.after AS text, o.number, false AS is_late
    FROM ${TABLES}, jsonb_to_recordset(c.changes) AS w("paragraphId" uuid, after text)
    WHERE ${IS_IN_FORCE} AND r.id IN (SELECT id FROM readable)
    UNION ALL SELECT r.id, l.version_id, w."paragraphId", l.locale, w.text, w."afterCorrigendum", true
    FROM readable r JOIN late_translation l USING (version_id),
      jsonb_to_recordset(l.words) AS w("paragraphId" uuid, text text, "afterCorrigendum" int)
  ) w ORDER BY version_id, paragraph_id, locale, number DESC, is_late DESC`;

async function selectBy(reader: Reader, column: string, ids: readonly string[]): Promise<Corrigendum[]> {
  const sql = `
    SELECT c.id, coalesce(o.state, 'PROPOSED') AS state, o.number, r.symbol || '/Corr.' || o.number AS symbol, c.locale, c.reason,
      c.proposed_at AS "proposedAt", CASE o.state WHEN 'ISSUED' THEN o.settled_at END AS "issuedAt", r.id AS "recommendationId",
      r.round_table_id AS "roundTableId", v.id AS "versionId", c.changes, c.origin_id AS "originId", c.proposed_by_id AS "proposedById",
      c.proposed_as AS "proposedAs", o.settled_by_id AS "settledById", o.is_left_behind IS TRUE AS "isLeftBehind",
      (${IS_IN_FORCE}) IS TRUE AS "isInForce", c.hash = ${CORRIGENDUM_HASH} AS "isIntact"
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
