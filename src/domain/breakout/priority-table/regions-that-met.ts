import { eventsOf } from "../../../audit-trail/events-of.js";
import type { Reader } from "../../../platform/database/database.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import type { Loads } from "../../../platform/graphql/row-loaders.js";
import { regionById } from "../../conference/conference.loaders.js";
import type { Region } from "../../conference/regions/region.entity.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { copiesOfItem, roundTableById } from "../../round-table/round-table.loaders.js";

/**
 * Returns the regions that took part in any split on this item of the plenary, in the order of their round tables. There are
 * none until the first return.
 */
export async function loadRegionsThatMet(loads: Loads, item: AgendaItem): Promise<Region[]> {
  const copies = await loads.load(copiesOfItem, item.id);
  if (copies.length === 0 || !(await hasReturned(loads, item))) return [];
  return Promise.all(
    copies.map(async (copy) => {
      const { regionId } = (await loads.load(roundTableById, copy.roundTableId))!;
      return (await loads.load(regionById, regionId!))!;
    }),
  );
}

/** For an item that has been split. Only the events tell a second split from the first. */
async function hasReturned(loads: Loads, { id, roundTableId }: AgendaItem): Promise<boolean> {
  const { splitItemId } = (await loads.load(roundTableById, roundTableId))!;
  return splitItemId !== id || (await loads.load(returnedItemIdsOf, roundTableId)).includes(id);
}

async function returnedItemIdsOf(reader: Reader, plenaryIds: readonly string[]): Promise<string[][]> {
  const rows: { plenary_id: string; item_id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT t.id AS plenary_id, e.body ->> 'plenaryItemId' AS item_id
       FROM unnest($1::uuid[]) t(id) CROSS JOIN LATERAL ${eventsOf("t.id")} e
       WHERE e.kind = 'SPLIT_CHANGED' AND e.body ->> 'isSplit' = 'false'`,
      [plenaryIds],
    ),
  );
  return groupByKey(plenaryIds, rows, (row) => row.plenary_id).map((own) => own.map((row) => row.item_id));
}
