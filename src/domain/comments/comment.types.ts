import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";

export enum CommentAnchorState {
  PRESENT = "PRESENT",
  WORDS_GONE = "WORDS_GONE",
  PARAGRAPH_GONE = "PARAGRAPH_GONE",
}
registerEnumType(CommentAnchorState, {
  name: "CommentAnchorState",
  description: "Whether the current version of a text still has what a comment refers to.",
  valuesConfig: {
    PRESENT: { description: "It has the paragraph, and the quoted words if there are any." },
    WORDS_GONE: {
      description:
        "It has the paragraph, but not the quoted words in their language. The same words at another place do not count.",
    },
    PARAGRAPH_GONE: { description: "It does not have the paragraph." },
  },
});

@ObjectType({ description: "A place in a comment that names a delegation, such as `@Kenya`." })
@guard(inherited)
@smallRows
@shareable
export class CommentMention {
  @Field(() => ID, { description: "The delegation. It has a seat at the round table." })
  delegationId!: string;

  @Field(() => Int, { description: "The position of the `@` in `Comment.body`, in Unicode code points from 0." })
  start!: number;

  @Field(() => Int, { description: "The position after the name." })
  end!: number;
}
