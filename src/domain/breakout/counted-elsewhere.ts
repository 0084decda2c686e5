/** A delegation counts once in the priorities of an item that was split, however it moves between the regions. */
import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { refuseState } from "../refusals.js";

/** SQL after FROM: the answers `a` to the closed rankings `r` of other regions, of delegations that sit at the ranking `own`. */
export const ANSWERS_ELSEWHERE = `ranking own JOIN breakout here ON here.id = own.breakout_id
  JOIN agenda_item item ON item.id = here.agenda_item_id
  JOIN agenda_item other ON other.plenary_item_id = item.plenary_item_id AND other.id <> item.id
  JOIN breakout there ON there.agenda_item_id = other.id JOIN ranking r ON r.breakout_id = there.id AND r.result IS NOT NULL
  JOIN ranking_answer a ON a.ranking_id = r.id AND a.topic_ids <> '{}'
  JOIN seat s ON s.round_table_id = own.round_table_id AND s.delegation_id = a.delegation_id AND s.ended_at IS NULL`;

/**
 * SQL for an array with the ids of the delegations that an open ranking does not await. A closed ranking counts while the
 * plenary has its report, and until a later one with answers closes, because a return would report it.
 */
export const countedElsewhereIds = (rankingId: string): string => `ARRAY(
  SELECT DISTINCT a.delegation_id FROM ${ANSWERS_ELSEWHERE}
  WHERE own.id = ${rankingId} AND own.result IS NULL AND (
    EXISTS (SELECT FROM priority_report WHERE ranking_id = r.id AND is_current)
    OR NOT EXISTS (SELECT FROM ranking later JOIN ranking_answer ON ranking_id = later.id AND topic_ids <> '{}'
      WHERE later.breakout_id = r.breakout_id AND later.number > r.number AND later.result IS NOT NULL))
  ORDER BY 1)`;

const COUNTED_ELSEWHERE = forEachKey(["id"], `SELECT k.id, ${countedElsewhereIds("k.id")} AS ids`);

export async function countedElsewhere(reader: Reader, rankingIds: readonly string[]): Promise<string[][]> {
  const rows = await reader.read((tx) =>
    queryPrepared<{ id: string; ids: string[] }>(tx, "counted_elsewhere", COUNTED_ELSEWHERE, [rankingIds]),
  );
  return orderByKey(rankingIds, rows, ({ id }) => id).map((row) => row!.ids);
}

/** `countedIds`: what `countedElsewhere` has returned for the ranking. */
export function requireNotCounted(countedIds: readonly string[], delegationId: string): void {
  if (!countedIds.includes(delegationId)) return;
  const message =
    "The delegation counts in the closed ranking of another region on this item, and can count only once.";
  refuseState("COUNTED_IN_OTHER_REGION", "COUNTED", message, [{ id: delegationId }]);
}
