import type { EntityManager } from "typeorm";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Attendance, countQuorum, type Quorum, type QuorumCount } from "../conference/rule-sets/quorum.rules.js";
import { ACCREDITED_DELEGATION, ENTITLED_DELEGATION } from "../conference/delegations/delegation.policy.js";

/** SQL condition: a delegate is checked in at seat `s`, because that delegate's newest record has an odd number. */
export const PRESENT_SEAT = `EXISTS (
  SELECT FROM (SELECT max(number) AS newest FROM presence_record WHERE seat_id = s.id GROUP BY delegate_id) p WHERE p.newest % 2 = 1)`;

/** SQL for an array with the ids of the delegations that are present at a round table. Twice as fast as asking for each seat. */
export const presentDelegationIds = (roundTableId: string): string => `ARRAY(
  SELECT delegation_id FROM presence_record WHERE seat_id = ANY(ARRAY(SELECT id FROM seat WHERE round_table_id = ${roundTableId} AND ended_at IS NULL))
  GROUP BY delegation_id, delegate_id HAVING max(number) % 2 = 1)`;

/** Returns the ids of the delegations that are present, by round table id. */
export async function presentDelegationsOf(
  tx: EntityManager,
  roundTableIds: readonly string[],
): Promise<Map<string, Set<string>>> {
  const rows: { round_table_id: string; delegation_id: string }[] = await tx.query(
    `SELECT s.round_table_id, s.delegation_id FROM seat s WHERE s.round_table_id = ANY($1) AND s.ended_at IS NULL AND ${PRESENT_SEAT}`,
    [roundTableIds],
  );
  const present = new Map(roundTableIds.map((id) => [id, new Set<string>()]));
  for (const row of rows) present.get(row.round_table_id)?.add(row.delegation_id);
  return present;
}

/** Attendance and quorum of a round table. */
export interface QuorumStatus {
  readonly attendance: Attendance;
  readonly quorum: QuorumCount;
}

type Row = {
  id: string;
  quorum: Quorum;
  members: number;
  present: number;
  accredited: number;
  both: number;
  entitled: number;
};

const QUORUM_STATUSES = forEachKey(
  ["id"],
  `
  SELECT t.id, r.rules->'quorum' AS quorum, count(d.id)::int AS members, count(d.id) FILTER (WHERE p.present)::int AS present,
         count(d.id) FILTER (WHERE ${ACCREDITED_DELEGATION})::int AS accredited,
         count(d.id) FILTER (WHERE ${ACCREDITED_DELEGATION} AND p.present)::int AS both,
         count(d.id) FILTER (WHERE ${ENTITLED_DELEGATION} AND p.present)::int AS entitled
  FROM round_table t
  JOIN conference c ON c.id = t.conference_id
  JOIN rule_set r ON r.id = c.rule_set_id
  LEFT JOIN seat s ON s.round_table_id = t.id AND s.ended_at IS NULL
  LEFT JOIN LATERAL (SELECT * FROM delegation WHERE id = s.delegation_id AND kind = 'MEMBER' OFFSET 0) d ON true
  LEFT JOIN LATERAL (SELECT ${PRESENT_SEAT} AS present OFFSET 0) p ON true
  WHERE t.id = k.id GROUP BY t.id, r.id`,
);

/** Returns the status by round table id. A mutation that changes presence or credentials must hold the write lock first. */
export async function quorumStatusesOf(
  tx: EntityManager,
  roundTableIds: readonly string[],
): Promise<Map<string, QuorumStatus>> {
  const rows = await queryPrepared<Row>(tx, "quorum_statuses", QUORUM_STATUSES, [roundTableIds]);
  return new Map(
    rows.map(({ id, quorum, members, present, accredited, both, entitled }) => {
      const attendance = { members, present, accredited, accreditedPresent: both, entitledPresent: entitled };
      return [id, { attendance, quorum: countQuorum(quorum, attendance) }];
    }),
  );
}

export async function quorumStatusOf(tx: EntityManager, roundTableId: string): Promise<QuorumStatus> {
  return (await quorumStatusesOf(tx, [roundTableId])).get(roundTableId)!;
}

/**
 * Returns the status after a delegation has become present (`difference` 1) or absent (-1). The result is the same as
 * counting again, because the caller must have taken the write lock before reading the status.
 */
export function withDelegation(
  { attendance, quorum }: QuorumStatus,
  delegation: { readonly isMember: boolean; readonly isAccredited: boolean; readonly isEntitled: boolean },
  difference: 1 | -1,
): QuorumStatus {
  const present = attendance.present + (delegation.isMember ? difference : 0);
  const accreditedPresent = attendance.accreditedPresent + (delegation.isAccredited ? difference : 0);
  const entitledPresent = attendance.entitledPresent + (delegation.isEntitled ? difference : 0);
  const withoutVote = (quorum.basis === "MEMBERS" ? present : accreditedPresent) - entitledPresent;
  return {
    attendance: { ...attendance, present, accreditedPresent, entitledPresent },
    quorum: { ...quorum, present: entitledPresent, withoutVote },
  };
}

export async function isDelegationPresent(
  tx: EntityManager,
  roundTableId: string,
  delegationId: string,
): Promise<boolean> {
  return (await presentDelegationsOf(tx, [roundTableId])).get(roundTableId)!.has(delegationId);
}
