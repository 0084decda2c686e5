import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { groupByKey } from "../../platform/graphql/context.js";
import type { Loads } from "../../platform/graphql/row-loaders.js";
import type { AmendmentPosition } from "../recommendation/amendments/positions/position.entity.js";
import { Stance } from "../recommendation/amendments/positions/position.enums.js";
import type { Wording } from "../recommendation/amendments/positions/positions.rules.js";

/** Returns who stands in the way of an agreement: those who oppose, and those who have objected aloud since their support. */
export async function loadOpponentIds(
  loads: Loads,
  wordings: readonly Wording[],
  positions: readonly AmendmentPosition[],
  textId: string,
): Promise<string[]> {
  const all = await loads.load(spokenObjectionsTo, textId);
  const objections = all.filter((objection) =>
    wordings.some(({ amendmentId }) => amendmentId === objection.amendmentId),
  );
  const hasObjected = ({ delegationId, takenAt }: AmendmentPosition): boolean =>
    objections.some((objection) => objection.delegationId === delegationId && objection.enteredAt >= takenAt);
  return positions.flatMap((position) =>
    position.stance === Stance.OPPOSE || hasObjected(position) ? position.delegationId : [],
  );
}

interface SpokenObjection {
  readonly textId: string;
  readonly amendmentId: string | null;
  readonly delegationId: string;
  readonly enteredAt: Date;
}

async function spokenObjectionsTo(reader: Reader, textIds: readonly string[]): Promise<SpokenObjection[][]> {
  const sql = `SELECT b.recommendation_id AS "textId", b.amendment_id AS "amendmentId", e.delegation_id AS "delegationId",
      e.entered_at AS "enteredAt"
    FROM ballot b, LATERAL (SELECT * FROM spoken_entry WHERE subject_id = b.id AND kind = 'OBJECTION' OFFSET 0) e
    WHERE b.recommendation_id = ${anyOf("$1")} AND b.state <> 'ANNULLED'`;
  const rows = await reader.read((tx) => queryPrepared<SpokenObjection>(tx, "spoken_objections", sql, [textIds]));
  return groupByKey(textIds, rows, ({ textId }) => textId);
}
