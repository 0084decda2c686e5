import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Comment, CommentAudience } from "./comment.entity.js";
import type { CommentService } from "./comment.service.js";

@InputType({ description: "Input for posting a comment." })
export class PostCommentInput extends RetryableInput {
  @Field(() => ID, { description: "The recommendation to comment on." })
  recommendationId!: string;

  @Field(() => String, {
    description:
      "The text, up to 5,000 characters. `@Kenya` mentions a delegation of the round table, by its name in any working language.",
  })
  body!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The comment to reply to, on the same recommendation. Threads have one level: a reply to a reply is added to the thread of the first comment. Omit it to start a new thread.",
  })
  parentId?: string | null;

  @Field(() => CommentAudience, { nullable: true, description: "Who can read the comment; BODY if omitted." })
  audience?: CommentAudience | null;

  @Field(() => Locale, { nullable: true, description: "The language of the text." })
  locale?: Locale | null;

  @Field(() => ID, {
    nullable: true,
    description: "The paragraph to comment on: `Paragraph.paragraphId`. Omit it for the whole text, and in a reply.",
  })
  paragraphId?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "Words of that paragraph, exactly as they stand in one of its versions or translations. Up to 1,000 characters.",
  })
  quote?: string | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "Where the quoted words begin in the paragraph, in Unicode code points from 0. It tells repeated words apart.",
  })
  quoteStart?: number | null;
}

const PostComment = mutationResult("postComment", "The comment was posted.", { comment: [Comment, "The comment."] }, [
  InvalidInput,
  InvalidState,
  IdempotencyConflict,
]);

@InputType({ description: "Input for editing a comment." })
export class EditCommentInput extends RetryableInput {
  @Field(() => ID, { description: "The comment to edit." })
  commentId!: string;

  @Field(() => String, { description: "The new text, up to 5,000 characters." })
  body!: string;

  @Field(() => Locale, { nullable: true, description: "The language of the new text; unchanged if omitted." })
  locale?: Locale | null;
}

const EditComment = mutationResult("editComment", "The comment was edited.", { comment: [Comment, "The comment."] }, [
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
    EditComment,
    "Gives a comment a new wording. Only the author may do this. The audit trail keeps a hash of each wording. Delegations that it mentions for the first time are notified.",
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
