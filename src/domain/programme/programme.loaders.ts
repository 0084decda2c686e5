import type { Reader } from "../../platform/database/database.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { BilateralAttendee } from "../../extensions/bilaterals/bilateral-request.entity.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { CalendarFeed } from "./calendar-feed.entity.js";
import { Sitting } from "./sitting.entity.js";

export const sittingById = rowBy(Sitting, "id");

/** The sittings of each round table, with the cancelled ones. */
export const sittingsOf = rowsBy(Sitting, "roundTableId", { orderBy: "starts_at, id" });

/** The sittings of each conference that belong to no round table. */
export const commonSittingsOf = rowsBy(Sitting, "conferenceId", {
  where: "round_table_id IS NULL",
  orderBy: "starts_at, id",
});

/** A sitting without a planned end counts as past three hours after its start. */
const IS_PAST = "coalesce(coalesce(ends_at, starts_at + interval '3 hours') < now(), false)";

/** The sittings of each round table that take place: first the present one and those to come, then the past ones from the last. */
export const nextSittingsOf = rowsBy(Sitting, "roundTableId", {
  where: "NOT is_cancelled",
  orderBy: `${IS_PAST}, extract(epoch FROM starts_at) * CASE WHEN ${IS_PAST} THEN -1 ELSE 1 END, id`,
});

/** The bilateral meeting of a delegation in a sitting. A key contains the ids of both. */
export const bilateralMeetingIn = rowBy(BilateralAttendee, ["delegationId", "sittingId"]);

export const calendarByAccount = rowBy(CalendarFeed, "accountId");

export const agendaItemsOfSitting = rowsBy(AgendaItem, "sittingId", { orderBy: "position" });

/** Whether each round table is private. In a conference that has no members yet, only the plenary is not. */
export async function arePrivate(reader: Reader, roundTableIds: readonly string[]): Promise<boolean[]> {
  const rows: { id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT t.id FROM round_table t
       WHERE t.id = ANY($1) AND (t.kind = 'PLENARY' OR t.kind <> 'DRAFTING_GROUP' AND (
         SELECT bool_and(s.id IS NOT NULL) FROM delegation d
         LEFT JOIN seat s ON s.round_table_id = t.id AND s.delegation_id = d.id AND s.ended_at IS NULL
         WHERE d.conference_id = t.conference_id AND d.kind = 'MEMBER' AND d.withdrawn_at IS NULL))`,
      [roundTableIds],
    ),
  );
  const forEverybody = new Set(rows.map(({ id }) => id));
  return roundTableIds.map((id) => !forEverybody.has(id));
}
