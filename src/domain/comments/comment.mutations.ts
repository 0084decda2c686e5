import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { NotPresent } from "../round-table/round-table.errors.js";
import { Comment } from "./comment.entity.js";
import { EditCommentInput, PostCommentInput, WithdrawCommentInput } from "./comment.inputs.js";
import type { CommentService } from "./comment.service.js";

const PostComment = mutationResult("postComment", "The comment was posted.", { comment: [Comment, "The comment."] }, [
  InvalidInput,
  InvalidState,
  NotPresent,
]);

const EditComment = mutationResult("editComment", "The comment was edited.", { comment: [Comment, "The comment."] }, [
  InvalidInput,
  InvalidState,
]);

const WithdrawComment = mutationResult(
  "withdrawComment",
  "The comment was withdrawn. It stays in the list without its text.",
  { comment: [Comment, "The comment."] },
);

@Resolver()
export class CommentMutations {
  constructor(private readonly comments: CommentService) {}

  @mutation(
    PostComment,
    "Posts a comment on a recommendation. Everybody admitted to the round table may do this, except observers.",
  )
  async postComment(@input(PostCommentInput) input: PostCommentInput, @currentViewer viewer: Viewer) {
    return PostComment.success({ comment: await this.comments.post(viewer, input) });
  }

  @mutation(
    EditComment,
    "Gives a comment a new wording. Only the author may do this. The audit trail keeps a hash of each wording. Delegations that it mentions for the first time are notified, and so are those that support it, which can take their support back.",
  )
  async editComment(@input(EditCommentInput) input: EditCommentInput, @currentViewer viewer: Viewer) {
    return EditComment.success({ comment: await this.comments.edit(viewer, input) });
  }

  @mutation(
    WithdrawComment,
    "Withdraws a comment. It stays in the list without its text. Only the author, the facilitator, a vice-chair or the secretariat may do this.",
  )
  async withdrawComment(
    @input(WithdrawCommentInput) { commentId }: WithdrawCommentInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawComment.success({ comment: await this.comments.withdraw(viewer, commentId) });
  }
}
