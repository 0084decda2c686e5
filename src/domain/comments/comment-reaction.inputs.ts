import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for supporting a comment." })
export class SupportCommentInput {
  @Field(() => ID, { description: "The comment." })
  commentId!: string;

  @Field(() => Boolean, { description: "True to support the comment, false to take the support back." })
  isSupported!: boolean;

  @Field(() => Date, {
    nullable: true,
    description:
      "The `editedAt` of the comment as the supporter has read it. Omit it for the first wording. Another one gives COMMENT_EDITED.",
  })
  seenWordingAt?: Date | null;
}

@InputType({ description: "Input for resolving a thread." })
export class ResolveCommentInput {
  @Field(() => ID, { description: "The first comment of the thread." })
  commentId!: string;
}

@InputType({ description: "Input for reopening a thread." })
export class ReopenCommentInput {
  @Field(() => ID, { description: "The first comment of the thread." })
  commentId!: string;
}

@InputType({ description: "Input for marking comments as read." })
export class MarkCommentsReadInput {
  @Field(() => ID, { description: "The newest comment that the viewer has read." })
  commentId!: string;
}
