import { Field, Float, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Amendment } from "./amendment.entity.js";
import { AmendmentEffect } from "./amendment.enums.js";

@ObjectType({ description: "The place of one amendment in the recommended voting order." })
@guard(inherited)
@shareable
export class VotingPlace {
  @Field(() => Amendment, { description: "The amendment." })
  amendment!: Amendment;
  @Field(() => Int, { description: "The place in the order, starting at 1." })
  rank!: number;
  @Field(() => Float, {
    description:
      "How far the amendment is from the current text: the number of words that it changes, divided by the number of words in the text. It is 0 for MOVE, and above 1 if the amendment adds more words than the text has.",
  })
  distance!: number;
  @Field(() => String, { description: "The reason for this place, in English." })
  reason!: string;
}

@ObjectType({ description: "A phrase for which two amendments have different words." })
@guard(inherited)
@shareable
export class ContradictedPhrase {
  @Field(() => String, { description: "The words before either change; empty if both insert words." })
  original!: string;
  @Field(() => String, { description: "The words of the adopted amendment; empty if it deletes the phrase." })
  adopted!: string;
  @Field(() => String, { description: "The words of the other amendment; empty if it deletes the phrase." })
  proposed!: string;
}

@ObjectType({ description: "What an adopted amendment contradicts in another one." })
@guard(inherited)
@smallRows
@shareable
export class AmendmentContradiction {
  @Field(() => Amendment, {
    nullable: true,
    description: "The adopted amendment; null if the contradiction comes from a revision of the text.",
  })
  adopted!: Amendment | null;
  @Field(() => ContradictedPhrase, { nullable: true, description: "The phrase; null if both move the paragraph." })
  phrase!: ContradictedPhrase | null;
  @Field(() => String, { description: "The contradiction in words, in English." })
  reason!: string;
}

@ObjectType({ description: "The effect on one amendment if another amendment is adopted." })
@guard(inherited)
@shareable
export class AmendmentConsequence {
  @Field(() => Amendment, { description: "The amendment that is affected." })
  amendment!: Amendment;
  @Field(() => AmendmentEffect, { description: "The effect." })
  effect!: AmendmentEffect;
  @Field(() => String, { description: "The reason, in English." })
  reason!: string;
  @Field(() => [AmendmentContradiction], { description: "What contradicts each other, if the effect is CONTRADICTED." })
  contradictions!: AmendmentContradiction[];
  @Field(() => [String], {
    description:
      "Phrases as they would read with both amendments, where fewer than three unchanged words are between the changes. The chair should read them before the vote.",
  })
  phrasesToRead!: readonly string[];
}
