import { eventsOf } from "../../../audit-trail/events-of.js";
import type { Reader } from "../../../platform/database/database.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import { KINDS, type PastEvent } from "./history.rules.js";

/** The events that say when each round table met, in their order. */
export async function historyOf(reader: Reader, roundTableIds: readonly string[]): Promise<PastEvent[][]> {
  const rows: PastEvent[] = await reader.read((tx) =>
    tx.query(
      `SELECT t.id AS "roundTableId", e.kind, e.at, (e.body -> 'isSplit')::boolean AS "isSplit",
              coalesce(e.body ->> 'plenaryItemId', e.body ->> 'agendaItemId') AS "agendaItemId"
       FROM unnest($1::uuid[]) t(id) CROSS JOIN LATERAL ${eventsOf("t.id")} e WHERE e.kind = ANY($2) ORDER BY e.seq`,
      [roundTableIds, KINDS],
    ),
  );
  return groupByKey(roundTableIds, rows, ({ roundTableId }) => roundTableId);
}
