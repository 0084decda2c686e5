import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, safeToRepeat } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { NotPresent } from "../round-table/round-table.errors.js";
import {
  MarkCommentsReadInput,
  ReopenCommentInput,
  ResolveCommentInput,
  SupportCommentInput,
} from "./comment-reaction.inputs.js";
import type { CommentReactionService } from "./comment-reaction.service.js";
import { Comment } from "./comment.entity.js";

const SupportComment = mutationResult(
  "supportComment",
  "The support was given or taken back.",
  { comment: [Comment, "The comment."] },
  [InvalidState, NotPresent],
);

const ResolveComment = mutationResult(
  "resolveComment",
  "The thread is resolved.",
  { comment: [Comment, "The first comment of the thread."] },
  [InvalidInput, InvalidState],
);

const ReopenComment = mutationResult(
  "reopenComment",
  "The thread is open.",
  { comment: [Comment, "The first comment of the thread."] },
  [InvalidInput, InvalidState],
);

const MarkCommentsRead = mutationResult("markCommentsRead", "The comments are marked as read.", {
  recommendation: [Recommendation, "The recommendation that they are about."],
});

@Resolver()
export class CommentReactionMutations {
  constructor(private readonly reactions: CommentReactionService) {}

  @mutation(
    SupportComment,
    "Supports a comment of another delegation or of staff, or takes the support back. Any person of a member delegation may do this, and the delegation counts once.",
  )
  async supportComment(@input(SupportCommentInput) input: SupportCommentInput, @currentViewer viewer: Viewer) {
    return SupportComment.success({ comment: await this.reactions.support(viewer, input) });
  }

  @mutation(
    ResolveComment,
    "Marks a thread as resolved. Replies stay possible. Only staff and the person who began the thread may do this.",
  )
  async resolveComment(@input(ResolveCommentInput) { commentId }: ResolveCommentInput, @currentViewer viewer: Viewer) {
    return ResolveComment.success({ comment: await this.reactions.setResolved(viewer, commentId, true) });
  }

  @mutation(ReopenComment, "Reopens a resolved thread. Only staff and the person who began the thread may do this.")
  async reopenComment(@input(ReopenCommentInput) { commentId }: ReopenCommentInput, @currentViewer viewer: Viewer) {
    return ReopenComment.success({ comment: await this.reactions.setResolved(viewer, commentId, false) });
  }

  @safeToRepeat
  @mutation(
    MarkCommentsRead,
    "Marks a comment and all earlier ones on its recommendation as read by the viewer. The mark only moves forward. It is private and causes no event.",
  )
  async markCommentsRead(
    @input(MarkCommentsReadInput) { commentId }: MarkCommentsReadInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const recommendation = await this.reactions.markRead(viewer, commentId);
    await context.shareLoaders(recommendation);
    return MarkCommentsRead.success({ recommendation });
  }
}
