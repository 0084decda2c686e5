import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { Context } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import type { Ballot } from "../ballot/ballot.entity.js";
import { BallotMode } from "../ballot/ballot.enums.js";
import { IS_UNDONE_AGREEMENT } from "../recommendation/undone-agreements.js";
import { Agreement } from "./agreement.entity.js";
import { EditorialCorrection } from "./corrections/editorial-correction.entity.js";

export const correctionsOf = rowsBy(EditorialCorrection, "recommendationId", { orderBy: "version" });

const agreementOf = rowBy(Agreement, "ballotId");

export async function isAgreement(context: Context, { id, mode, amendmentId }: Ballot): Promise<boolean> {
  return mode === BallotMode.CONSENSUS && amendmentId !== null && (await context.load(agreementOf, id)) !== null;
}

/** Whether each text is nobody else's work: it has no origins, and no ballots but undone agreements. */
export async function isUntouched(reader: Reader, ids: readonly string[]): Promise<boolean[]> {
  const sql = `SELECT r.id FROM recommendation r WHERE r.id = ${anyOf("$1")}
    AND NOT EXISTS (SELECT FROM recommendation_origin WHERE recommendation_id = r.id)
    AND (r.state <> 'UNDER_CONSIDERATION' OR (SELECT bool_and(${IS_UNDONE_AGREEMENT}) FROM ballot b WHERE b.recommendation_id = r.id))`;
  const rows = await reader.read((tx) => queryPrepared<{ id: string }>(tx, "untouched_texts", sql, [ids]));
  const found = new Set(rows.map(({ id }) => id));
  return ids.map((id) => found.has(id));
}
