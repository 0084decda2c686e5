import { Field, ID, InputType } from "type-graphql";
import { Stance } from "./position.enums.js";

@InputType({ description: "Input for taking a position on an amendment." })
export class TakePositionInput {
  @Field(() => ID, { description: "The amendment. It must be PROPOSED or IN_ORDER." })
  amendmentId!: string;

  @Field(() => Stance, { nullable: true, description: "The position. Omit it to take the earlier one back." })
  stance?: Stance | null;

  @Field(() => ID, { nullable: true, description: "For staff: the delegation that said this in the room." })
  onBehalfOfId?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The `wordingHash` that the delegation has read; that of the first wording if omitted. Another one gives WORDING_CHANGED.",
  })
  wordingHash?: string | null;

  @Field(() => Stance, {
    nullable: true,
    description:
      "The position that this one replaces; null for none. Another one gives ANSWER_CHANGED. If omitted, any is replaced.",
  })
  expectedStance?: Stance | null;
}
