import type { Chain } from "./chain.js";
import { CONTENT_KINDS, type ContentKind } from "./content-kinds.js";
import type { Findings } from "./findings.js";
import { stream, WAITING, waitingEvents } from "./rows.js";
import { IS_AFTER_CLOSING, type Query } from "./tables.js";

interface Content {
  readonly kind: string;
  readonly id: string;
  /** The symbol of its text, if it has one. */
  readonly symbol: string | null;
  /** Null if it is not in the tables. */
  readonly hash: string | null;
  readonly isErased: boolean | null;
  /** Null if no entry recorded it. */
  readonly changes: readonly Change[] | null;
  /** The erasures of names after the closing entry. Only their records have them. */
  readonly lateChanges: readonly Change[] | null;
  /** Whether a release up to 0.3.0, which recorded no content, has worked on the conference. */
  readonly hasEarlierRelease: boolean;
  /** Whether an entry has recorded the whole structure, and no such release has worked on the conference since. */
  readonly isStructureRecorded: boolean;
  /** The last entry in which such a release may have changed its text; -1 if there is none. */
  readonly earlierUntil: number;
}

interface Change {
  readonly number: number;
  readonly before: string | null;
  readonly after: string;
}

/** Compares what people read with the hashes that entries recorded, and notes what earlier releases have left unproved. */
export async function compareContent(
  query: Query,
  chain: Chain,
  findings: Findings,
  lagSeconds: number,
): Promise<void> {
  const unproved = new Map<ContentKind, number>();
  const parameters = [chain.scope, [...chain.omitted], lagSeconds];
  for await (const content of stream<Content>(query, "audit_content", contentSql(chain.closed), parameters)) {
    const { id, symbol, hash, changes, isErased, earlierUntil } = content;
    const kind = CONTENT_KINDS.find((one) => one.kind === content.kind);
    if (!kind || isErased || (changes && leadTo(kind, changes, hash))) continue; // a later release can have more kinds
    const name = `${kind.table} ${id}${symbol === null ? "" : ` (${symbol})`}: ${kind.covers}`;
    const { lateChanges } = content;
    if (kind.isStructure && changes && lateChanges && leadTo(kind, [...changes, ...lateChanges], hash)) {
      findings.note(`${name} are no longer proved, because a name was erased in them after the closing entry.`);
      continue;
    }
    const later = changes?.filter(({ number }) => number > earlierUntil) ?? [];
    if (hash === null) findings.add(`${name} were recorded, but are not in the tables.`);
    else if (!changes && mayBeUnrecorded(kind, content)) unproved.set(kind, (unproved.get(kind) ?? 0) + 1);
    else if (!changes) findings.add(`${name} are in the tables, but no entry recorded them.`);
    else if (kind.canChange && leadTo(kind, later, hash))
      findings.note(`${name} are not proved. They have changed, and a release up to 0.3.0 has worked on this text.`);
    else findings.add(`${name} are not as the entries recorded them.`);
  }
  for (const [{ table, covers }, count] of unproved)
    findings.note(
      `${table}: ${covers} are not proved for ${count} ${count === 1 ? "row" : "rows"}, because releases up to 0.3.0 did not record them.`,
    );
}

function mayBeUnrecorded({ kind, isStructure }: ContentKind, content: Content): boolean {
  // The names of delegations were recorded before the rest of the structure.
  if (kind === "delegation") return content.hasEarlierRelease && !content.isStructureRecorded;
  return isStructure ? !content.isStructureRecorded : content.hasEarlierRelease;
}

/**
 * The result of each change must be the start of another one, or the content of today. This does not depend on the order
 * of entries, which is not fixed between topics.
 */
function leadTo({ kind, canChange, isStructure }: ContentKind, all: readonly Change[], hash: string | null): boolean {
  if (!canChange) return all.every(({ after }) => after === hash);
  // The whole structure is recorded only once, so that a second record cannot cover up an addition.
  const first = isStructure && kind !== "conference" ? all.find(({ before }) => before === null) : undefined;
  const changes = all.filter((one) => one === first || one.before !== null || one.after !== first?.after);
  const starts = new Map<string | null, number>([[hash ?? "removed", 1]]);
  for (const { before } of changes) starts.set(before, (starts.get(before) ?? 0) + 1);
  for (const { after } of changes) starts.set(after, (starts.get(after) ?? 0) - 1);
  return [...starts.values()].every((count) => count >= 0);
}

const CURRENT = CONTENT_KINDS.map(
  ({ kind, table, key = "id", condition, values, text = "NULL::uuid", isErased = "false" }) => `
    SELECT '${kind}' AS kind, x.${key}::text AS id, ${text} AS text_id, (${isErased}) AS is_erased,
      encode(sha256(convert_to(jsonb_build_array(x.${key}, ${values})::text, 'UTF8')), 'hex') AS hash
    FROM ${table} x WHERE ${condition}`,
).join(" UNION ALL ");

/** Since 0.4.0, the record of each event has `content`, at least as an empty list. Votes never change content. */
const contentSql = (isClosed: boolean): string => `
  WITH events AS MATERIALIZED (
    SELECT number, kind, content::jsonb -> 'body' AS body, content::jsonb #> '{record,content}' AS changes FROM trail_entry
    WHERE scope_id = $1 AND topic_id IS NOT NULL AND kind NOT IN ('VOTE_CAST', 'VOTE_CHANGED', 'MOTION_VOTE_RECORDED')
      AND content NOT LIKE '%"content":[]%'
    UNION ALL SELECT ${WAITING} + seq, kind, body, record -> 'content' FROM (${waitingEvents(isClosed)}) e
  ), recorded AS (
    SELECT c ->> 'kind' AS kind, c ->> 'id' AS id, jsonb_agg(c || jsonb_build_object('number', number)) AS changes
    FROM events, jsonb_array_elements(changes) c GROUP BY 1, 2
  ), late AS (
    SELECT split_part(key, ' ', 1) AS kind, split_part(key, ' ', 2) AS id, jsonb_agg(value) AS changes
    FROM personal_data_record, jsonb_each(renewed_hashes)
    WHERE conference_id = $1 AND kind = 'NAME_ERASED' AND value ->> 'before' IS NOT NULL AND ${IS_AFTER_CLOSING} GROUP BY 1, 2
  ), earlier AS (
    SELECT coalesce(body ->> 'recommendationId', (SELECT recommendation_id::text FROM ballot WHERE id = (body ->> 'ballotId')::uuid)) AS text_id,
      max(number) AS last
    FROM events WHERE changes IS NULL GROUP BY 1
  )
  SELECT kind, id, (SELECT symbol FROM recommendation t WHERE t.id = c.text_id), c.hash, c.is_erased AS "isErased", r.changes,
    l.changes AS "lateChanges",
    EXISTS (SELECT FROM earlier) OR NOT EXISTS (SELECT FROM events WHERE kind = 'CONFERENCE_LOADED') AS "hasEarlierRelease",
    coalesce((SELECT min((one ->> 'number')::bigint) FROM recorded, jsonb_array_elements(changes) one WHERE kind = 'conference')
      > (SELECT coalesce(max(last), -1) FROM earlier), false) AS "isStructureRecorded",
    coalesce(e.last, -1)::float8 AS "earlierUntil"
  FROM (${CURRENT}) c FULL JOIN recorded r USING (kind, id) LEFT JOIN late l USING (kind, id)
  LEFT JOIN earlier e ON e.text_id = c.text_id::text
  ORDER BY kind, id`;
