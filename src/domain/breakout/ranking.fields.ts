import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Breakout } from "./breakout.entity.js";
import * as load from "./breakout.loaders.js";
import { ownDelegationAt } from "./breakout.policy.js";
import { IdeaTopic } from "./idea-topic.entity.js";
import { RankedTopic, Ranking } from "./ranking.entity.js";
import { currentTopicIds } from "./ranking.rules.js";

@Resolver(() => Ranking)
export class RankingResolver {
  @shareable
  @FieldResolver(() => Breakout, { description: "The breakout." })
  async breakout(@Root() ranking: Ranking, @Ctx() context: Context): Promise<Breakout> {
    return (await context.load(load.breakoutById, ranking.breakoutId))!;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the ranking has no result yet. Delegations can then name or change their priorities while the breakout is open.",
  })
  isOpen(@Root() ranking: Ranking): boolean {
    return ranking.result === null;
  }

  @shareable
  @FieldResolver(() => Boolean, { description: "Whether the result was reported to the plenary." })
  async isReported(@Root() ranking: Ranking, @Ctx() context: Context): Promise<boolean> {
    return (await context.load(load.reportOfRanking, ranking.id)) !== null;
  }

  @shareable
  @FieldResolver(() => Int, { description: "The number of delegations that have named priorities." })
  answerCount(@Root() ranking: Ranking, @Ctx() context: Context): Promise<number> {
    return context.load(load.answerCounts, ranking.id);
  }

  @shareable
  @FieldResolver(() => Int, {
    description: "The number of member delegations that are present or have answered. It is fixed at the close.",
  })
  expectedCount(@Root() ranking: Ranking, @Ctx() context: Context): Promise<number> | number {
    return ranking.expectedAtClose ?? context.load(load.expectedCounts, ranking.id);
  }

  @FieldResolver(() => [IdeaTopic], {
    nullable: true,
    description:
      "The topics that the viewer's delegation has named, after merges and without deleted ones; null if it has not answered.",
  })
  async ourPriorities(@Root() ranking: Ranking, @Ctx() context: Context): Promise<IdeaTopic[] | null> {
    const ownId = await ownDelegationAt(context, ranking.roundTableId);
    const answer = ownId === null ? null : await context.load(load.answerBy, joinKey(ranking.id, ownId));
    if (!answer) return null;
    const topics = await context.load(load.topicsWithRemoved, ranking.breakoutId);
    const ids = currentTopicIds(topics, answer.topicIds);
    return topics.filter(({ id }) => ids.includes(id));
  }
}

@Resolver(() => RankedTopic)
export class RankedTopicResolver {
  @shareable
  @FieldResolver(() => IdeaTopic, { description: "The topic in its current state." })
  async topic(@Root() { topicId }: RankedTopic, @Ctx() context: Context): Promise<IdeaTopic> {
    return (await context.load(load.topicById, topicId))!;
  }
}
