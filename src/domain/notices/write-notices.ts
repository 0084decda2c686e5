import type { EntityManager } from "typeorm";
import type { Written } from "../../platform/database/written.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { QUOTAS } from "../quotas.rules.js";
import type { Notice } from "./notice.entity.js";
import { IS_PERSON, PEOPLE } from "./notice.policy.js";

/** SQL: an array of the participations in an array of delegations. */
export const membersOf = (delegationIds: string): string =>
  `ARRAY(SELECT participation_id FROM delegate WHERE delegation_id = ANY(${delegationIds}) AND withdrawn_at IS NULL)`;

/** `condition` is SQL about `PEOPLE`. */
export function findPeople(
  tx: EntityManager,
  condition: string,
  values: unknown[],
): Promise<Pick<Notice, "participationId" | "delegationId">[]> {
  const columns = 'me.id AS "participationId", rights.delegation_id AS "delegationId"';
  return tx.query(`SELECT ${columns} FROM ${PEOPLE} WHERE ${IS_PERSON} AND ${condition}`, values);
}

export type NewNotice = Written<
  Notice,
  "participationId" | "kind",
  | "roundTableId"
  | "delegationId"
  | "commentId"
  | "amendmentId"
  | "bilateralRequestId"
  | "announcementId"
  | "sittingIds"
  | "recommendationId"
  | "breakoutId"
  | "ideaId"
  | "ballotId"
  | "proposalId"
  | "spokenEntryId"
>;

/** Adds notices, and deletes the oldest ones of the same person and kind above the quota. So mentions displace no announcement. */
export async function addNotices(tx: EntityManager, notices: readonly NewNotice[]): Promise<void> {
  if (notices.length === 0) return;
  await insertNotices(tx, notices);
  // Waiting for a row could cause a deadlock. What is skipped now is deleted with the next notice.
  await tx.query(
    `DELETE FROM notice WHERE id = ANY(ARRAY(SELECT id FROM notice WHERE id = ANY(ARRAY(
       SELECT old.id FROM unnest($1::uuid[], $2::text[]) AS k(participation_id, kind) CROSS JOIN LATERAL (
         SELECT id FROM notice WHERE participation_id = k.participation_id AND kind = k.kind ORDER BY created_at DESC OFFSET $3
       ) old)) FOR UPDATE SKIP LOCKED))`,
    [notices.map((one) => one.participationId), notices.map((one) => one.kind), QUOTAS.noticesOfKind],
  );
}

export async function insertNotices(tx: EntityManager, notices: readonly NewNotice[]): Promise<void> {
  if (notices.length === 0) return;
  // The time of the statement is later than all waiting for locks, so the order is close to that of the commits.
  await tx.query(
    `INSERT INTO notice (id, participation_id, kind, round_table_id, delegation_id, comment_id, amendment_id, bilateral_request_id,
                         announcement_id, sitting_ids, recommendation_id, breakout_id, idea_id, ballot_id, proposal_id,
                         spoken_entry_id, created_at)
     SELECT *, statement_timestamp() FROM json_to_recordset($1) AS n(id uuid, "participationId" uuid, kind text, "roundTableId" uuid,
       "delegationId" uuid, "commentId" uuid, "amendmentId" uuid, "bilateralRequestId" uuid, "announcementId" uuid, "sittingIds" uuid[],
       "recommendationId" uuid, "breakoutId" uuid, "ideaId" uuid, "ballotId" uuid, "proposalId" uuid,
       "spokenEntryId" uuid)
     ON CONFLICT DO NOTHING`,
    [JSON.stringify(notices.map((notice) => ({ ...notice, id: uuidv7() })))],
  );
}
