import type { Reader } from "../../../platform/database/database.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import { KINDS, type PastEvent } from "./history.rules.js";

/**
 * The events that say when each round table met, in their order. The log deletes old events, and the audit trail gets new
 * ones a moment later, so only both together have them all.
 */
export async function historyOf(reader: Reader, roundTableIds: readonly string[]): Promise<PastEvent[][]> {
  const rows: PastEvent[] = await reader.read((tx) =>
    tx.query(
      `SELECT t.id AS "roundTableId", e.kind, e.at, (e.body -> 'isSplit')::boolean AS "isSplit",
              coalesce(e.body ->> 'plenaryItemId', e.body ->> 'agendaItemId') AS "agendaItemId"
       FROM unnest($1::uuid[]) t(id) CROSS JOIN LATERAL (
         SELECT topic_seq AS seq, kind, at, content::jsonb -> 'body' AS body FROM trail_entry
         WHERE topic_id = t.id AND kind = ANY($2)
         UNION ALL
         SELECT seq, kind, at, body FROM live_event
         WHERE topic_id = t.id AND kind = ANY($2)
           AND seq > (SELECT coalesce(max(topic_seq), 0) FROM trail_entry WHERE topic_id = t.id)
       ) e ORDER BY e.seq`,
      [roundTableIds, KINDS],
    ),
  );
  return groupByKey(roundTableIds, rows, ({ roundTableId }) => roundTableId);
}
