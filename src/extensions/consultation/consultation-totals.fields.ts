import { Ctx, Field, FieldResolver, Int, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { regionById } from "../../domain/conference/conference.loaders.js";
import { Region } from "../../domain/conference/regions/region.entity.js";
import { Consultation, PublishedFigures } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";
import { type FigureAccess, figureAccess } from "./consultation.policy.js";
import { answerCountsOf } from "./count-answers.js";
import { type RegionAnswers, totalFigures } from "./tally.rules.js";
import { MIN_BUREAUS, optionGroups } from "./theme-groups.rules.js";
import type { ThemeGroup } from "./theme.entity.js";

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
      "The totals by option and region for the questions of the kinds CHOICE, RANK and SCALE, in their order. Empty before the close. Afterwards they are shown to the same people as the themes. A number is missing if it is less than 5, or if fewer than 5 bureaus of the region would remain. If TOTALS were published, others than the secretariat get the exact totals of at least 5, without a region. `results` has all figures.",
  })
  async totals(@Root() consultation: Consultation, @Ctx() context: Context): Promise<OptionTotal[]> {
    const access = await figureAccess(context, consultation);
    if (access === null) return [];
    const counts = await context.load(answerCountsOf, consultation.id);
    const questions = await context.load(load.questionsOf, consultation.id);
    return questions.flatMap((question) =>
      groupsOf(counts.ofQuestion(question), access, consultation).flatMap((groups, index) =>
        groups.map((group) => ({ ...group, questionNumber: question.number, option: index + 1 })),
      ),
    );
  }
}

/** Returns the groups of each option. */
function groupsOf(regions: readonly RegionAnswers[], access: FigureAccess, consultation: Consultation): ThemeGroup[][] {
  if (access !== PublishedFigures.TOTALS) return optionGroups(regions);
  return totalFigures(regions, consultation.hasRegionalPreview).options.map(({ count, isExact }) =>
    isExact && count >= MIN_BUREAUS ? [{ regionId: null, bureauCount: count }] : [],
  );
}
