import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows, smallRowsWithLists } from "../../platform/graphql/row-budget.js";
import { Theme } from "./theme.entity.js";

@ObjectType({ description: "How many delegations of a region chose an option or mentioned a theme." })
@guard(inherited)
@smallRows
export class RegionTally {
  regionId!: string | null;

  @Field(() => Int, { description: "The exact number of delegations." })
  count!: number;
}

@ObjectType({ description: "How many delegations chose an option or mentioned a theme." })
@guard(inherited)
@smallRowsWithLists
export class DelegationTally {
  @Field(() => Int, { description: "The number of delegations in all regions; see `isExact`." })
  count!: number;

  @Field(() => Boolean, { description: "If false, the true number is at least `count`, and 0 says nothing." })
  isExact!: boolean;

  @Field(() => [RegionTally], {
    description:
      "The parts of `count` by region, without those that are 0 or hidden. Empty for everybody but the secretariat if TOTALS were published.",
  })
  regions!: RegionTally[];
}

@ObjectType({ description: "How the delegations answered a question of a consultation." })
@guard(inherited)
@smallRowsWithLists
export class QuestionResult {
  @Field(() => Int, { description: "The number of the question." })
  questionNumber!: number;

  @Field(() => Int, {
    nullable: true,
    description: "How many delegations answered the question; null if the viewer may not know.",
  })
  answerCount!: number | null;

  @Field(() => [DelegationTally], {
    description:
      "One for each option, in their order; for SCALE, one for each number from 1 to 5. For RANK, it counts who put the option first. Empty for TEXT.",
  })
  options!: DelegationTally[];
}

@ObjectType({ description: "How many delegations mentioned a theme of a consultation." })
@guard(inherited)
@smallRows
export class ThemeResult {
  @Field(() => Theme, { description: "The theme." })
  theme!: Theme;

  @Field(() => DelegationTally, { description: "The delegations that mentioned it." })
  mentions!: DelegationTally;
}

@ObjectType({ description: "The figures of a closed consultation, as far as the viewer may know them." })
@guard(inherited)
export class ConsultationResults {
  @Field(() => Int, {
    nullable: true,
    description: "How many delegations submitted an answer; null if the viewer may not know.",
  })
  answerCount!: number | null;

  @Field(() => [QuestionResult], { description: "One for each question, in their order." })
  questions!: QuestionResult[];

  @Field(() => [ThemeResult], { description: "The themes that the viewer may see, in their order." })
  themes!: ThemeResult[];
}
