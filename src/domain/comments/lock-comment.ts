import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState } from "../refusals.js";
import { lockRoundTable, type RoundTableAccess } from "../round-table/access.js";
import { viewerRoleOf } from "../round-table/admission.policy.js";
import { shownRecommendationById } from "../recommendation/recommendation.loaders.js";
import { Comment } from "./comment.entity.js";
import { commentById } from "./comment.loaders.js";
import { mayReadComment } from "./comment.policy.js";

/**
 * Locks a comment after its round table. Throws `NotFound` if the viewer may not read it or its text was removed. Unlike
 * `lockRow()`, it lets replies be inserted meanwhile: they hold the counter of a rate, for which the caller may wait.
 */
export async function lockComment(
  tx: EntityManager,
  viewer: Viewer,
  id: string,
): Promise<RoundTableAccess & { readonly comment: Comment }> {
  const seen = await findIn(tx, commentById, id);
  if (!seen) return refuse(new NotFound());
  const access = await lockRoundTable(tx, viewer, seen.roundTableId);
  if (!mayReadComment(viewerRoleOf(access.admission), seen)) return refuse(new NotFound());
  if (!(await findIn(tx, shownRecommendationById, seen.recommendationId))) return refuse(new NotFound());
  return {
    ...access,
    comment: await tx.findOneOrFail(Comment, { where: { id }, lock: { mode: "for_no_key_update" } }),
  };
}

export function requireNotWithdrawn(comment: Comment): void {
  if (comment.withdrawnAt) refuseState("COMMENT_WITHDRAWN", "WITHDRAWN", "The comment was withdrawn.", [comment]);
}

/**
 * Makes new comments on a text follow each other. Their ids are made after this, so none is committed behind a read mark.
 * Throws `NotFound` if the text was removed.
 */
export async function lockCommentsOf(tx: EntityManager, recommendationId: string): Promise<void> {
  const sql = "SELECT FROM recommendation WHERE id = $1 AND removed_at IS NULL FOR NO KEY UPDATE";
  if ((await queryPrepared(tx, "lock_comments", sql, [recommendationId])).length === 0) refuse(new NotFound());
}
