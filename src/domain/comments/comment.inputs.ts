import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { CommentAudience } from "./comment.entity.js";

@InputType({ description: "Input for posting a comment." })
export class PostCommentInput {
  @Field(() => ID, { description: "The recommendation to comment on." })
  recommendationId!: string;

  @Field(() => String, {
    description:
      "The text, up to 5,000 characters. `@Kenya` mentions a delegation of the round table, by any of `Country.knownNames`.",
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

@InputType({ description: "Input for editing a comment." })
export class EditCommentInput {
  @Field(() => ID, { description: "The comment to edit." })
  commentId!: string;

  @Field(() => String, { description: "The new text, up to 5,000 characters." })
  body!: string;

  @Field(() => Locale, { nullable: true, description: "The language of the new text; unchanged if omitted." })
  locale?: Locale | null;

  @Field(() => String, {
    nullable: true,
    description: "The text that this one replaces. Another one gives COMMENT_EDITED. If omitted, any is replaced.",
  })
  expectedBody?: string | null;
}

@InputType({ description: "Input for withdrawing a comment." })
export class WithdrawCommentInput {
  @Field(() => ID, { description: "The comment to withdraw." })
  commentId!: string;
}
