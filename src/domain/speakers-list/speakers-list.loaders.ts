import type { Reader } from "../../platform/database/database.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { Intervention } from "./intervention.entity.js";
import type { QueuePosition } from "./speakers-list.rules.js";
import { queuesOf, settingsOf, type SpeakersListSettings } from "./speakers-queue.js";

const MAXIMUM_INTERVENTIONS = 200;

export const interventionById = rowBy(Intervention, "id");

/** The last 200 interventions on each agenda item, in the order of requests. */
export const interventionsOf = rowsBy(Intervention, "agendaItemId", {
  where: `number > (SELECT max(number) - ${MAXIMUM_INTERVENTIONS} FROM intervention last WHERE last.agenda_item_id = intervention.agenda_item_id)`,
  orderBy: "number",
});

export async function speechCountOf(reader: Reader, itemIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT agenda_item_id AS id, count(*)::int AS count FROM intervention
       WHERE agenda_item_id = ANY($1) AND state = 'DONE' AND kind <> 'POINT_OF_ORDER' GROUP BY agenda_item_id`,
      [itemIds],
    ),
  );
  return orderByKey(itemIds, rows, (row) => row.id).map((row) => row?.count ?? 0);
}

export async function speakersListSettings(
  reader: Reader,
  itemIds: readonly string[],
): Promise<SpeakersListSettings[]> {
  const settings = await reader.read((tx) => settingsOf(tx, itemIds));
  return itemIds.map((id) => settings.get(id)!);
}

/** The waiting interventions of each agenda item with their positions. */
export async function queueOfItem(reader: Reader, itemIds: readonly string[]): Promise<QueuePosition[][]> {
  const queues = await reader.read((tx) => queuesOf(tx, itemIds));
  return itemIds.map((id) => queues.get(id) ?? []);
}

export interface SpeakingTime {
  readonly secondsUsed: number;
  readonly endsAt: Date | null;
}

/** The current speaking time of each intervention, measured by the database's clock. */
export async function clockOf(reader: Reader, ids: readonly string[]): Promise<SpeakingTime[]> {
  const rows: { id: string; used: number; ends_at: Date | null }[] = await reader.read((tx) =>
    tx.query(
      `SELECT id, (used_ms / 1000.0 + coalesce(greatest(0, extract(epoch FROM clock_timestamp() - running_since)), 0))::float AS used,
              running_since + make_interval(secs => seconds_allotted - used_ms / 1000.0) AS ends_at
       FROM intervention WHERE id = ANY($1)`,
      [ids],
    ),
  );
  const found = orderByKey(ids, rows, (row) => row.id);
  return found.map((row) => ({ secondsUsed: Math.floor(row?.used ?? 0), endsAt: row?.ends_at ?? null }));
}

/** The intervention that has the floor at each round table: the one that is SPEAKING, otherwise one that is CALLED or PAUSED. */
export const speakerIn = rowBy(Intervention, "roundTableId", {
  where: "ended_at IS NULL AND state IN ('SPEAKING', 'CALLED', 'PAUSED')",
  orderBy: "state = 'SPEAKING'", // the last of several rows counts
});

export const lastRulingOn = rowBy(Intervention, "agendaItemId", { where: "ruling IS NOT NULL", orderBy: "number" });
