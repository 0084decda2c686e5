import { Field, ID, InputType } from "type-graphql";
import { BallotTermsInput } from "../ballot-terms.inputs.js";
import { MotionKind } from "./motion.enums.js";
import { MAX_SEPARATE_PARAGRAPHS } from "../motion.rules.js";

@InputType({
  description:
    "The input of openMotion. The rule set supplies the values that are omitted. A separate vote needs the majority of the whole text by default, and a motion to take no action a simple majority if the rule set allows it.",
})
export class OpenMotionInput extends BallotTermsInput {
  @Field(() => ID, {
    description:
      "The recommendation. It must be PROPOSED or UNDER_CONSIDERATION, and its agenda item must be under discussion.",
  })
  recommendationId!: string;

  @Field(() => MotionKind, { description: "What the motion asks." })
  kind!: MotionKind;

  @Field(() => [ID], {
    nullable: true,
    description: `Only for a SEPARATE_VOTE: 1 to ${MAX_SEPARATE_PARAGRAPHS} values of \`Paragraph.paragraphId\`, which are decided together with their sub-paragraphs. Amendments that depend on them must be decided first.`,
  })
  paragraphIds?: string[] | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "The delegation that moved the motion: a member with a seat at the round table. Omit it if the chair puts the motion of its own accord.",
  })
  movedById?: string | null;
}
