import type { Transactions } from "../../../event-log/transactions.js";
import { columnsOf, queryPrepared, toEntity } from "../../../platform/database/prepared-statements.js";
import { requireId, requireIdempotencyKey, requireText } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { claimIdempotencyKey } from "../../identity/idempotency.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseViewer } from "../../refusals.js";
import { Recommendation } from "../recommendation.entity.js";
import { shownRecommendationById } from "../recommendation.loaders.js";
import { viewerRoleOf } from "../../round-table/admission.policy.js";
import { lockRoundTable, lockRow, requireNotOver } from "../../round-table/access.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { Comment, CommentAudience } from "./comment.entity.js";
import { CommentPostedEvent, CommentWithdrawnEvent } from "./comment.events.js";
import type { PostCommentInput } from "./comment.mutations.js";
import { mayComment, mayReadComment, mayWithdrawComment } from "./comment.policy.js";
import { COMMENT_ROWS } from "./comment.audit.js";

const MAX_BODY_LENGTH = 5_000;

/**
 * Posts and withdraws comments on recommendations. Both methods follow the pattern of every mutation. In one
 * transaction they lock the round table, check what the viewer may do, write, and publish an event.
 */
export class CommentService {
  /** `rate`: how many comments a delegation can post at a round table in ten minutes. */
  constructor(
    private readonly transactions: Transactions,
    private readonly rate: number,
  ) {}

  /** Posts a comment or a reply. Returns the earlier comment if this is a retry with the same idempotency key. */
  async post(viewer: Viewer, input: PostCommentInput): Promise<Comment> {
    const recommendationId = requireId(input.recommendationId);
    const parentId = input.parentId ? requireId(input.parentId) : null;
    const key = requireIdempotencyKey(input.idempotencyKey);
    const body = requireText("body", input.body, MAX_BODY_LENGTH);
    const audience = input.audience ?? CommentAudience.BODY;
    return this.transactions.run(viewer, async (tx) => {
      const recommendation = await findIn(tx, shownRecommendationById, recommendationId);
      if (!recommendation) return refuse(new NotFound());
      const { roundTable, admission } = await lockRoundTable(tx, viewer, recommendation.roundTableId);
      if (!(await findIn(tx, shownRecommendationById, recommendationId))) return refuse(new NotFound()); // removed meanwhile

      const id = uuidv7();
      const values = { recommendationId, parentId, body, audience };
      const earlierId = await claimIdempotencyKey(tx, viewer, "postComment", key, values, id);
      if (earlierId) return tx.findOneByOrFail(Comment, { id: earlierId });
      if (!mayComment(admission)) refuseViewer("OBSERVERS_EXCLUDED", "Observers cannot post comments.");
      requireNotOver(roundTable);
      const parent = parentId ? await tx.findOneBy(Comment, { id: parentId, recommendationId }) : null;
      if (parentId && (!parent || !mayReadComment(viewerRoleOf(admission), parent))) return refuse(new NotFound());
      await limitRate(tx, admission, "comments", this.rate);

      const [row] = await queryPrepared<object>(
        tx,
        "insert_comment",
        `INSERT INTO comment (id, round_table_id, recommendation_id, parent_id, author_id, body, audience)
         VALUES ($1, $2, $3, $4, $5, $6, $7) RETURNING ${columnsOf(tx, Comment, "comment")}`,
        [
          id,
          roundTable.id,
          recommendationId,
          parent && (parent.parentId ?? parent.id),
          admission.participationId,
          body,
          audience,
        ],
      );
      await tx.audit(COMMENT_ROWS, { id });
      tx.publish(CommentPostedEvent, roundTable.id, { commentId: id, recommendationId, audience });
      return toEntity(tx, Comment, row!);
    });
  }

  /**
   * Withdraws a comment. The row stays, so that replies keep their context, but clients no longer get the text, not
   * even when they receive old events again. Safe to repeat.
   */
  async withdraw(viewer: Viewer, commentId: string): Promise<Comment> {
    const id = requireId(commentId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: comment, roundTable, admission } = await lockRow(tx, viewer, Comment, id);

      if (!(await tx.existsBy(Recommendation, { id: comment.recommendationId }))) return refuse(new NotFound()); // removed
      if (!mayReadComment(viewerRoleOf(admission), comment)) return refuse(new NotFound());
      if (!mayWithdrawComment(admission, comment)) refuseViewer("AUTHOR_ONLY");
      if (comment.withdrawnAt) return comment;

      await tx.query("UPDATE comment SET withdrawn_at = clock_timestamp() WHERE id = $1", [id]);
      tx.publish(CommentWithdrawnEvent, roundTable.id, {
        commentId: id,
        recommendationId: comment.recommendationId,
        audience: comment.audience,
      });
      return tx.findOneByOrFail(Comment, { id });
    });
  }
}
