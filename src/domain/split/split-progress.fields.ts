import { Ctx, Field, FieldResolver, Int, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import type { Breakout } from "../breakout/breakout.entity.js";
import { breakoutOfItem, latestRankingOf } from "../breakout/breakout.loaders.js";
import { PlannedStep } from "../breakout/plan.enums.js";
import { titleLocale } from "../breakout/title-locale.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { copiesOfItem, roundTableById } from "../round-table/round-table.loaders.js";
import { commonQuestion } from "./common-question.js";

@ObjectType({
  description: "How far a split has come. It tells nothing of a single region, so the whole plenary can read it.",
})
@guard(inherited)
class SplitProgress {
  breakouts!: readonly Breakout[];

  @Field(() => Int, { description: "The number of regions that take part." })
  regionCount!: number;

  @Field(() => Int, {
    description:
      "The number of regions whose ranking is closed. Without a plan, that of an earlier split of the item counts too.",
  })
  rankedCount!: number;

  @Field(() => String, {
    nullable: true,
    description: "The question that more than half of the regions have in this language, or null.",
  })
  question(@titleLocale locale: Locale | null): string | null {
    return commonQuestion(this.breakouts, locale);
  }
}

@Resolver(() => RoundTable)
export class SplitProgressResolver {
  @FieldResolver(() => SplitProgress, {
    nullable: true,
    description:
      "For the plenary while the regions meet; otherwise null. No event tells the plenary of a region's steps.",
  })
  async splitProgress(
    @Root() { kind, splitItemId }: RoundTable,
    @Ctx() context: Context,
  ): Promise<SplitProgress | null> {
    if (kind !== RoundTableKind.PLENARY || splitItemId === null) return null;
    const copies = await context.load(copiesOfItem, splitItemId);
    const regions = await Promise.all(copies.map(({ roundTableId }) => context.load(roundTableById, roundTableId)));
    const itemIds = regions.flatMap((region) => region!.splitItemId ?? []);
    const breakouts = (await Promise.all(itemIds.map((id) => context.load(breakoutOfItem, id)))).filter(
      (found) => found !== null,
    );
    const rankings = await Promise.all(breakouts.map(({ id }) => context.load(latestRankingOf, id)));
    // In a second split of an item, the ranking of the first one is still the latest.
    const ranked = breakouts.filter(({ plan }, index) => rankings[index]?.result && plan?.step !== PlannedStep.IDEAS);
    return Object.assign(new SplitProgress(), { breakouts, regionCount: breakouts.length, rankedCount: ranked.length });
  }
}
