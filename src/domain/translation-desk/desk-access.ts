import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../platform/graphql/context.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { type Viewer, viewerOf } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { acquireRoundTableLock, findAdmission, requireNotOver } from "../round-table/access.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { Conference, ConferenceState } from "../conference/conference.entity.js";
import type { DeskPassage } from "./tasks.rules.js";

/** The right to work at the desk of a round table. */
export interface DeskAccess {
  readonly accountId: string;
  readonly roundTableId: string;
  readonly participationId: string;
  readonly isTranslator: boolean;
}

/** The translators and the staff of a round table. `condition` can use the aliases `p` (participation) and `t` (round table). */
const desksWhere = (condition: string): string => `
  SELECT p.account_id AS "accountId", t.id AS "roundTableId", p.id AS "participationId", x.round_table_id IS NOT NULL AS "isTranslator"
  FROM participation p JOIN round_table t ON t.conference_id = p.conference_id
  LEFT JOIN translator x ON x.round_table_id = t.id AND x.participation_id = p.id
  WHERE ${condition} AND (p.is_secretariat OR x.round_table_id IS NOT NULL OR EXISTS (
    SELECT FROM appointment WHERE round_table_id = t.id AND participation_id = p.id AND ended_at IS NULL AND role <> 'OBSERVER'))
  ORDER BY t.position, t.id`;

export function readDesks(reader: Reader, accountId: string): Promise<DeskAccess[]> {
  return reader.read((tx) => tx.query(desksWhere("p.account_id = $1"), [accountId]));
}

/** A key contains the ids of an account and of a round table. */
async function deskByAccount(reader: Reader, keys: readonly string[]): Promise<(DeskAccess | null)[]> {
  const sql = desksWhere("(p.account_id, t.id) IN (SELECT * FROM unnest($1::uuid[], $2::uuid[]))");
  const rows: DeskAccess[] = await reader.read((tx) => tx.query(sql, splitKeys(keys)));
  return orderByKey(keys, rows, (row) => joinKey(row.accountId, row.roundTableId));
}

export function deskAccessOf(context: Context, roundTableId: string): Promise<DeskAccess | null> {
  return context.load(deskByAccount, joinKey(viewerOf(context).accountId, roundTableId));
}

export interface LockedDesk extends DeskAccess {
  readonly conference: Conference;
  readonly roundTable: Parameters<typeof requireNotOver>[0];
}

/** Like `lockRoundTable()`, for its desk. The end of an assignment takes the write lock, so it cannot happen during the mutation. */
export async function lockDesk(
  tx: EntityManager,
  viewer: Viewer,
  roundTableId: string,
  mode: "share" | "write" = "share",
): Promise<LockedDesk> {
  const require = async (): Promise<DeskAccess> => {
    const access = await findIn(tx, deskByAccount, joinKey(viewer.accountId, roundTableId));
    if (access) return access;
    return (await findAdmission(tx, viewer, roundTableId)) ? refuseViewer("TRANSLATORS_ONLY") : refuse(new NotFound());
  };
  await require();
  await acquireRoundTableLock(tx, roundTableId, mode);
  const access = await require();
  const { id, state, conferenceId } = await tx.findOneByOrFail(RoundTable, { id: roundTableId });
  const conference = await tx.findOneByOrFail(Conference, { id: conferenceId });
  const roundTable = { id, state, isConferenceClosed: conference.state === ConferenceState.CLOSED };
  return { ...access, conference, roundTable };
}

/** After the close, only adopted texts are still translated. */
export function requireOpenFor({ roundTable }: LockedDesk, passage: Pick<DeskPassage, "inText"> | null): void {
  if (!passage?.inText?.isAdopted) requireNotOver(roundTable);
}
