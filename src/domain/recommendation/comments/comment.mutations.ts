import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Comment, CommentAudience } from "./comment.entity.js";
import type { CommentService } from "./comment.service.js";

@InputType({ description: "Input for posting a comment." })
export class PostCommentInput extends RetryableInput {
  @Field(() => ID, { description: "The recommendation to comment on." })
  recommendationId!: string;

  @Field(() => String, { description: "The text, up to 5,000 characters." })
  body!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The comment to reply to, on the same recommendation. Threads have one level: a reply to a reply is added to the thread of the first comment. Omit it to start a new thread.",
  })
  parentId?: string | null;

  @Field(() => CommentAudience, { nullable: true, description: "Who can read the comment; BODY if omitted." })
  audience?: CommentAudience | null;
}

const PostComment = mutationResult("postComment", "The comment was posted.", { comment: [Comment, "The comment."] }, [
  InvalidInput,
  InvalidState,
  IdempotencyConflict,
]);

@InputType({ description: "Input for withdrawing a comment." })
class WithdrawCommentInput {
  @Field(() => ID, { description: "The comment to withdraw." })
  commentId!: string;
}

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
