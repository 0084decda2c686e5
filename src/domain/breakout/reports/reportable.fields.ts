import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { QUOTAS } from "../../quotas.rules.js";
import { openPlenaryOf, roundTableById } from "../../round-table/round-table.loaders.js";
import { breakoutById, latestRankingOf } from "../breakout.loaders.js";
import { countLimitedReports } from "./report-contents.js";
import { Ranking } from "../rankings/ranking.entity.js";

@Resolver(() => Ranking)
export class ReportableRankingResolver {
  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the plenary can take a report of it: it is the latest ranking and closed, the conference has a plenary that is not over, and the round table has not used up its reports.",
  })
  async canBeReported(
    @Root() { id, result, breakoutId, roundTableId }: Ranking,
    @Ctx() context: Context,
  ): Promise<boolean> {
    if (!result || (await context.load(latestRankingOf, breakoutId))?.id !== id) return false;
    const { conferenceId } = (await context.load(roundTableById, roundTableId))!;
    const plenary = await context.load(openPlenaryOf, conferenceId);
    if (!plenary || plenary.id === roundTableId) return false;
    const breakout = (await context.load(breakoutById, breakoutId))!;
    const count = await countLimitedReports(context, plenary.id, breakout);
    return count < QUOTAS.reportsOfRoundTable;
  }
}
