import type { Reader } from "../../../platform/database/database.js";
import { anyOf, columnsOf, queryPrepared, toEntity } from "../../../platform/database/prepared-statements.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import { AmendmentWithdrawal } from "../../recommendation/amendments/amendment-withdrawal.entity.js";

/** Returns the withdrawals of the amendments to each text. */
export async function withdrawalsOf(reader: Reader, ids: readonly string[]): Promise<AmendmentWithdrawal[][]> {
  const rows = await reader.read(async (tx) => {
    const sql = `SELECT ${columnsOf(tx, AmendmentWithdrawal, "w")}, a.recommendation_id AS "textId"
      FROM amendment a JOIN amendment_withdrawal w ON w.amendment_id = a.id WHERE a.recommendation_id = ${anyOf("$1")}`;
    const found = await queryPrepared<{ textId: string }>(tx, "amendment_withdrawals", sql, [ids]);
    return found.map((row) => ({ textId: row.textId, withdrawal: toEntity(tx, AmendmentWithdrawal, row) }));
  });
  return groupByKey(ids, rows, ({ textId }) => textId).map((own) => own.map(({ withdrawal }) => withdrawal));
}
