/** Notices about something that was put right, or that waits to be. The rules of `notify.ts` hold here too. */
import type { EntityManager } from "typeorm";
import type { Notice, NoticeKind } from "./notice.entity.js";
import { addNotices, findPeople, membersOf } from "./write-notices.js";

export type Correction = Pick<Notice, "roundTableId"> &
  (
    | { readonly kind: NoticeKind.COMMENT_EDITED; readonly commentId: string }
    | { readonly kind: NoticeKind.IDEA_EDITED; readonly breakoutId: string; readonly ideaId: string }
    | { readonly kind: NoticeKind.PRIORITY_REMOVED; readonly breakoutId: string }
    | { readonly kind: NoticeKind.CHANGED_BY_STAFF; readonly amendmentId: string }
    | { readonly kind: NoticeKind.PROPOSAL_ENDED; readonly proposalId: string }
    | { readonly kind: NoticeKind.ANNULMENT_PROPOSED; readonly ballotId: string }
    | { readonly kind: NoticeKind.CORRIGENDUM_PROPOSED; readonly recommendationId: string }
    | { readonly kind: NoticeKind.CORRIGENDUM_CARRIED; readonly recommendationId: string }
    | { readonly kind: NoticeKind.CORRIGENDUM_NOT_CARRIED; readonly recommendationId: string }
  );

/** Tells the people of these delegations, except the participation that has acted. */
export async function notifyDelegations(
  tx: EntityManager,
  delegationIds: readonly string[],
  actorId: string | null,
  correction: Correction,
): Promise<void> {
  if (delegationIds.length === 0) return;
  const condition = `me.id = ANY(${membersOf("$1::uuid[]")}) AND me.id IS DISTINCT FROM $2`;
  await tell(tx, await findPeople(tx, condition, [delegationIds, actorId]), correction);
}

/** Tells these participations, except the one that has acted. */
export async function notifyPeople(
  tx: EntityManager,
  participationIds: readonly string[],
  actorId: string | null,
  correction: Correction,
): Promise<void> {
  if (participationIds.length === 0) return;
  const people = await findPeople(tx, "me.id = ANY($1::uuid[]) AND me.id IS DISTINCT FROM $2", [
    participationIds,
    actorId,
  ]);
  await tell(
    tx,
    people.map(({ participationId }) => ({ participationId, delegationId: null })),
    correction,
  );
}

/** Deletes the notices about this, when nothing is left to do. */
export async function withdrawNotices(tx: EntityManager, correction: Correction): Promise<void> {
  await deleteNotices(tx, correction, null);
}

/** The new notice replaces a person's earlier one about the same thing, so ten edits of one idea give one notice. */
async function tell(
  tx: EntityManager,
  people: readonly Pick<Notice, "participationId" | "delegationId">[],
  correction: Correction,
): Promise<void> {
  await deleteNotices(
    tx,
    correction,
    people.map(({ participationId }) => participationId),
  );
  await addNotices(
    tx,
    people.map((person) => ({ ...person, ...correction })),
  );
}

async function deleteNotices(
  tx: EntityManager,
  correction: Correction,
  participationIds: readonly string[] | null,
): Promise<void> {
  const [column, id] = subjectOf(correction);
  await tx.query(
    `DELETE FROM notice WHERE ${column} = $1 AND kind = $2 AND ($3::uuid[] IS NULL OR participation_id = ANY($3))`,
    [id, correction.kind, participationIds],
  );
}

function subjectOf(correction: Correction): [column: string, id: string] {
  if ("commentId" in correction) return ["comment_id", correction.commentId];
  if ("ideaId" in correction) return ["idea_id", correction.ideaId];
  if ("breakoutId" in correction) return ["breakout_id", correction.breakoutId];
  if ("amendmentId" in correction) return ["amendment_id", correction.amendmentId];
  if ("proposalId" in correction) return ["proposal_id", correction.proposalId];
  if ("ballotId" in correction) return ["ballot_id", correction.ballotId];
  return ["recommendation_id", correction.recommendationId];
}
