import { Ctx, Field, FieldResolver, Int, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { regionById } from "../../domain/conference/conference.loaders.js";
import { Region } from "../../domain/conference/region.entity.js";
import { Consultation, ConsultationQuestionKind } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";
import { visibleGroups } from "./consultation.policy.js";
import { optionGroups } from "./theme-groups.rules.js";

@ObjectType({
  description: "How many bureaus of a region chose an option of a question. For RANK, how many put it first.",
})
@guard(inherited)
@smallRows
export class OptionTotal {
  @Field(() => Int, { description: "The number of the question." })
  questionNumber!: number;

  @Field(() => Int, { description: "The number of the option, starting at 1; for SCALE, a number from 1 to 5." })
  option!: number;

  /** Null for the bureaus of all regions that are not shown on their own. */
  regionId!: string | null;

  @Field(() => Int, { description: "The number of bureaus, at least 5." })
  bureauCount!: number;
}

@Resolver(() => OptionTotal)
export class OptionTotalResolver {
  @FieldResolver(() => Region, {
    nullable: true,
    description: "The region; null for all regions together that are not shown on their own.",
  })
  region(@Root() { regionId }: OptionTotal, @Ctx() context: Context): Promise<Region | null> | null {
    return regionId === null ? null : context.load(regionById, regionId);
  }
}

@Resolver(() => Consultation)
export class ConsultationTotalsResolver {
  @FieldResolver(() => [OptionTotal], {
    description:
      "The totals by option and region for the questions of the kinds CHOICE, RANK and SCALE, in their order. Empty before the close. Afterwards they are shown to the same people as the themes. A number is missing if it is less than 5, or if fewer than 5 bureaus of the region would remain.",
  })
  async totals(@Root() consultation: Consultation, @Ctx() context: Context): Promise<OptionTotal[]> {
    const isVisible = await visibleGroups(context, consultation);
    const rows = await context.load(load.firstChoicesOf, consultation.id);
    const questions = await context.load(load.questionsOf, consultation.id);
    return questions.flatMap(({ number: questionNumber, kind, options }) => {
      const own = rows.filter((row) => row.questionNumber === questionNumber);
      const count = kind === ConsultationQuestionKind.SCALE ? 5 : options.length;
      return optionGroups(choicesByRegion(own, count)).flatMap((groups, index) =>
        groups.filter(isVisible).map((group) => ({ ...group, questionNumber, option: index + 1 })),
      );
    });
  }
}

/** Returns how many bureaus each region has, and how many of them chose each of the options. */
function choicesByRegion(rows: readonly load.FirstChoices[], optionCount: number) {
  return [...new Set(rows.map(({ regionId }) => regionId))].map((regionId) => {
    const own = rows.filter((row) => row.regionId === regionId);
    return {
      regionId,
      bureaus: own.reduce((sum, { bureaus }) => sum + bureaus, 0),
      choices: Array.from({ length: optionCount }, (_, index) => {
        return own.find(({ option }) => option === index + 1)?.bureaus ?? 0;
      }),
    };
  });
}
