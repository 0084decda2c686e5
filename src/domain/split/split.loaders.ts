import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { joinKey, orderByKey, splitKeys } from "../../platform/graphql/context.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { admissionsOf } from "../round-table/admission.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";

/** The round table of each region, while it takes part in a split. */
export const meetingOfRegion = rowBy(RoundTable, "regionId", { where: "split_item_id IS NOT NULL" });

/**
 * SQL for the round table where an account belongs now; both parameters are SQL. A delegate belongs to the region of the
 * delegation, whatever other seats it has. Staff belong where they are appointed, and the secretariat, which runs all
 * regions, to the plenary.
 */
export const ownRoundTableOf = (accountId: string, conferenceId: string): string => `
  SELECT r.id FROM (${admissionsOf(`p.account_id = ${accountId} AND t.conference_id = ${conferenceId}`)}) admission
  JOIN round_table r ON r.id = admission.round_table_id LEFT JOIN delegation own ON own.id = admission.delegation_id
  WHERE r.kind = 'PLENARY' OR r.split_item_id IS NOT NULL AND NOT admission.is_secretariat
    AND (admission.seat_id IS NOT NULL AND own.region_id = r.region_id OR admission.roles <> '{}')
  ORDER BY r.kind = 'PLENARY', coalesce(own.region_id = r.region_id, false) DESC, r.position LIMIT 1`;

const OWN_ROUND_TABLES = forEachKey(
  ["account_id", "conference_id"],
  `SELECT k.account_id, k.conference_id, id FROM (${ownRoundTableOf("k.account_id", "k.conference_id")}) found`,
);

/** The id of the round table where each account belongs now. A key has the ids of the account and the conference. */
export async function ownRoundTableId(reader: Reader, keys: readonly string[]): Promise<(string | null)[]> {
  const rows: { account_id: string; conference_id: string; id: string }[] = await reader.read((tx) =>
    queryPrepared(tx, "own_round_tables", OWN_ROUND_TABLES, splitKeys(keys)),
  );
  return orderByKey(keys, rows, (row) => joinKey(row.account_id, row.conference_id)).map((row) => row?.id ?? null);
}
