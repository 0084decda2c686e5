import type { Transactions } from "../../event-log/transactions.js";
import { requireId } from "../../platform/graphql/input.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { delegateByParticipation } from "../conference/delegations/delegation.loaders.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseInput, refuseViewer } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { requireNotOver } from "../round-table/access.js";
import { viewerRoleOf } from "../round-table/admission.policy.js";
import { readPresenceCheck, withCheckIn } from "../round-table/attendance/automatic-check-in.js";
import { limitRate } from "../round-table/limit-rate.js";
import { ReadMarkQueue } from "../round-table/read-marks/read-mark-queue.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { shownRecommendationById } from "../recommendation/recommendation.loaders.js";
import type { SupportCommentInput } from "./comment-reaction.inputs.js";
import { Comment } from "./comment.entity.js";
import {
  aboutComment,
  CommentReopenedEvent,
  CommentResolvedEvent,
  CommentSupportChangedEvent,
} from "./comment.events.js";
import { commentById } from "./comment.loaders.js";
import { mayReadComment, mayResolveComment, supportingDelegationId } from "./comment.policy.js";
import { lockComment, requireNotWithdrawn } from "./lock-comment.js";

/** What readers do with a comment. All methods are safe to repeat. */
export class CommentReactionService {
  private readonly readMarks: ReadMarkQueue<Recommendation>;

  constructor(private readonly transactions: Transactions) {
    this.readMarks = new ReadMarkQueue(transactions, async (tx, id) => {
      const comment = await findIn(tx, commentById, id);
      const subject = comment && (await findIn(tx, shownRecommendationById, comment.recommendationId));
      return subject && { subject, mayRead: (admission) => mayReadComment(viewerRoleOf(admission), comment) };
    });
  }

  /** Adds or takes back the support of the viewer's delegation. */
  support(viewer: Viewer, input: SupportCommentInput): Promise<Comment> {
    return withCheckIn(this.transactions, viewer, () => this.writeSupport(viewer, input));
  }

  private async writeSupport(
    viewer: Viewer,
    { commentId, isSupported, seenWordingAt }: SupportCommentInput,
  ): Promise<Comment> {
    const id = requireId(commentId);
    return this.transactions.run(viewer, async (tx) => {
      const { comment, roundTable, admission } = await lockComment(tx, viewer, id);
      const delegationId = supportingDelegationId(admission);
      if (!delegationId) return refuseViewer("DELEGATIONS_ONLY", "Only member delegations can support a comment.");
      if (comment.supporterIds.includes(delegationId) === isSupported) return comment;
      requireNotOver(roundTable);
      requireNotWithdrawn(comment);
      const author = await findIn(tx, delegateByParticipation, comment.authorId);
      if (isSupported && author?.delegationId === delegationId) refuseViewer("OWN_COMMENT");
      const { editedAt } = comment;
      if (isSupported && editedAt)
        requireSeen({
          field: "seenWordingAt",
          sent: seenWordingAt,
          ifOmitted: null,
          current: editedAt,
          refusal: { reason: "COMMENT_EDITED", state: "EDITED" },
          objects: [comment],
        });
      await limitRate(tx, admission, "commentReactions", RATES.commentReactions);
      if (isSupported) (await readPresenceCheck(tx, roundTable.id, [delegationId]))({ delegationId, admission });

      const others = comment.supporterIds.filter((one) => one !== delegationId);
      await tx.update(Comment, { id }, { supporterIds: isSupported ? [...others, delegationId] : others });
      tx.publish(CommentSupportChangedEvent, roundTable.id, { ...aboutComment(comment), delegationId, isSupported });
      return tx.findOneByOrFail(Comment, { id });
    });
  }

  /** Resolves or reopens the thread that a comment begins. */
  async setResolved(viewer: Viewer, commentId: string, isResolved: boolean): Promise<Comment> {
    const id = requireId(commentId);
    return this.transactions.run(viewer, async (tx) => {
      const { comment, roundTable, admission } = await lockComment(tx, viewer, id);
      if (!mayResolveComment(admission, comment))
        refuseViewer("AUTHOR_ONLY", "Only staff and the person who began a thread can resolve or reopen it.");
      if (comment.parentId)
        refuseInput("VALUE_INVALID", "commentId", "This is a reply. Send the first comment of its thread.");
      if ((comment.resolvedAt !== null) === isResolved) return comment;
      requireNotOver(roundTable);
      await limitRate(tx, admission, "commentReactions", RATES.commentReactions);

      await tx.update(Comment, { id }, { resolvedAt: isResolved ? () => "clock_timestamp()" : null });
      tx.publish(isResolved ? CommentResolvedEvent : CommentReopenedEvent, roundTable.id, aboutComment(comment));
      return tx.findOneByOrFail(Comment, { id });
    });
  }

  /** Remembers that the viewer has read up to a comment. */
  markRead(viewer: Viewer, commentId: string): Promise<Recommendation> {
    return this.readMarks.mark(viewer, commentId);
  }
}
