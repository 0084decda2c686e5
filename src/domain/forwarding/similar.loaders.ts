import type { Reader } from "../../platform/database/database.js";
import { type Context, joinKey, orderByKey } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ADMISSIONS } from "../round-table/admission.policy.js";
import { shinglesOf } from "./similarity.rules.js";

/** The recommendation that contains a paragraph. */
export interface ParagraphLocation {
  readonly paragraphId: string;
  readonly recommendationId: string;
  readonly conferenceId: string;
  readonly locale: Locale;
}

export interface Candidate {
  readonly paragraphId: string;
  readonly versionId: string;
  readonly recommendationId: string;
  readonly shingles: ReadonlySet<string>;
}

/** Only this many paragraphs of the newest texts are compared. This is enough for 40 texts of 50 paragraphs. */
const MAX_COMPARED = 2_000;

export async function paragraphLocation(
  reader: Reader,
  paragraphIds: readonly string[],
): Promise<(ParagraphLocation | null)[]> {
  const rows: ParagraphLocation[] = await reader.read((tx) =>
    tx.query(
      `SELECT DISTINCT ON (p.paragraph_id) p.paragraph_id AS "paragraphId", r.id AS "recommendationId", t.conference_id AS "conferenceId", v.original_locale AS locale
       FROM recommendation_paragraph p JOIN recommendation_version v ON v.id = p.version_id JOIN recommendation r ON r.id = v.recommendation_id
       JOIN round_table t ON t.id = r.round_table_id WHERE p.paragraph_id = ANY($1) ORDER BY p.paragraph_id, v.number DESC`,
      [paragraphIds],
    ),
  );
  return orderByKey(paragraphIds, rows, (row) => row.paragraphId);
}

// Leaves out a text if another one was created from it and the viewer can see that one.
const CANDIDATES = `
  WITH admitted AS (SELECT a.round_table_id FROM (${ADMISSIONS} AND t.conference_id = $2) a),
  texts AS (
    SELECT r.id, r.current_version, r.proposed_at FROM recommendation r JOIN admitted a ON a.round_table_id = r.round_table_id
    WHERE r.state NOT IN ('DRAFT', 'WITHDRAWN', 'MERGED') AND NOT EXISTS (
      SELECT FROM recommendation_origin o JOIN recommendation d ON d.id = o.recommendation_id JOIN admitted b ON b.round_table_id = d.round_table_id
      WHERE o.origin_id = r.id)
  )
  SELECT p.paragraph_id AS "paragraphId", p.version_id AS "versionId", r.id AS "recommendationId", x.text
  FROM texts r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
  JOIN recommendation_paragraph p ON p.version_id = v.id
  JOIN paragraph_text x ON x.version_id = p.version_id AND x.paragraph_id = p.paragraph_id AND x.locale = $3
  ORDER BY r.proposed_at DESC, r.id, p.position LIMIT ${MAX_COMPARED}`;

/** By operation and not in its loaders, because several viewers may share these, and each would keep megabytes in memory. */
const loaded = new WeakMap<Context, Map<string, Promise<Candidate[]>>>();

/**
 * Returns the paragraphs to compare with the given one. They come only from round tables to which the viewer is
 * admitted. Loaded once per operation.
 */
export function candidatesFor(context: Context, { conferenceId, locale }: ParagraphLocation): Promise<Candidate[]> {
  const own = loaded.get(context) ?? new Map<string, Promise<Candidate[]>>();
  loaded.set(context, own);
  const key = joinKey(conferenceId, locale);
  const candidates = own.get(key) ?? loadCandidates(context, conferenceId, locale);
  own.set(key, candidates);
  return candidates;
}

async function loadCandidates(context: Context, conferenceId: string, locale: Locale): Promise<Candidate[]> {
  const { accountId } = viewerOf(context);
  const rows: (Omit<Candidate, "shingles"> & { text: string })[] = await context.reader.read((tx) =>
    tx.query(CANDIDATES, [accountId, conferenceId, locale]),
  );
  return rows.map(({ text, ...row }) => ({ ...row, shingles: shinglesOf(text) }));
}
