import { Arg, Ctx, FieldResolver, ID, Int, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../../platform/graphql/context.js";
import { requireId } from "../../../platform/graphql/input.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { admissionOf } from "../../round-table/admission.policy.js";
import { spokenEntriesOn } from "../../spoken-entries/spoken-entry.loaders.js";
import { Breakout } from "../breakout.entity.js";
import * as load from "../breakout.loaders.js";
import { isStaffWithNames, ownDelegationAt } from "../breakout.policy.js";
import { countedElsewhere } from "../counted-elsewhere.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import { RankedTopic, Ranking, type RankingAnswer } from "./ranking.entity.js";
import { currentTopicIds, hasLostTopic, withoutBlankTopics } from "./ranking.rules.js";
import { isOutdated } from "../reports/report-contents.js";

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
  @FieldResolver(() => [RankedTopic], {
    nullable: true,
    description:
      "All topics that existed at the close, the best rank first; null while the ranking is open. Later changes of the topics do not change it, except that the topic of an idea that staff have withdrawn or erased is left out.",
  })
  async result(@Root() { result, breakoutId }: Ranking, @Ctx() context: Context): Promise<RankedTopic[] | null> {
    return result && withoutBlankTopics(await context.load(load.topicsWithRemoved, breakoutId), result);
  }

  @shareable
  @FieldResolver(() => Boolean, { description: "Whether the result was reported to the plenary." })
  async isReported(@Root() ranking: Ranking, @Ctx() context: Context): Promise<boolean> {
    return (await context.load(load.reportOfRanking, ranking.id)) !== null;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the plenary has a report of this ranking in which a title, the question or the name of the region is no longer current, or which has a deleted topic. `reportPriorities` sends it again.",
  })
  async isReportOutdated(@Root() ranking: Ranking, @Ctx() context: Context): Promise<boolean> {
    const report = ranking.result && (await context.load(load.currentReportOf, ranking.breakoutId));
    return report?.rankingId === ranking.id && isOutdated(context, report);
  }

  @shareable
  @FieldResolver(() => [ID], {
    nullable: true,
    description:
      "The delegations that `answerCount` counts; null except for staff who see the names (`Breakout.hidesNames`).",
  })
  async answeredDelegationIds(@Root() ranking: Ranking, @Ctx() context: Context): Promise<string[] | null> {
    if (!(await isStaffWithNames(context, ranking))) return null;
    const answers = await context.load(load.answersTo, ranking.id);
    return answers.flatMap(({ delegationId, topicIds }) => (topicIds.length > 0 ? [delegationId] : []));
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "The number of delegations that have named priorities, without those whose topics were all deleted before the close.",
  })
  answerCount(@Root() ranking: Ranking, @Ctx() context: Context): Promise<number> {
    return context.load(load.answerCounts, ranking.id);
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "The number of member delegations that are present or have answered, without `countedElsewhereIds`. It is fixed at the close.",
  })
  expectedCount(@Root() ranking: Ranking, @Ctx() context: Context): Promise<number> | number {
    return ranking.expectedAtClose ?? context.load(load.expectedCounts, ranking.id);
  }

  @shareable
  @FieldResolver(() => [ID], {
    description:
      "The seated delegations that count in the closed ranking of another region on the same item. They are not awaited, and cannot answer. Empty after the close.",
  })
  countedElsewhereIds(@Root() ranking: Ranking, @Ctx() context: Context): Promise<string[]> | string[] {
    return ranking.result ? [] : context.load(countedElsewhere, ranking.id);
  }

  @FieldResolver(() => [IdeaTopic], {
    nullable: true,
    description:
      "The topics that the viewer's delegation has named, after merges and without deleted ones; null if it has not answered.",
  })
  async ourPriorities(@Root() ranking: Ranking, @Ctx() context: Context): Promise<IdeaTopic[] | null> {
    return topicsIn(context, ranking, await ownAnswer(context, [ranking]));
  }

  @FieldResolver(() => [IdeaTopic], {
    nullable: true,
    description:
      "What the viewer's delegation last named in an earlier ranking of the breakout, after merges and without deleted topics. Offer it as a choice: it counts only if it is sent with `namePriorities`, and can have more topics than `priorityCount`. Null if there is none.",
  })
  async ourEarlierPriorities(@Root() ranking: Ranking, @Ctx() context: Context): Promise<IdeaTopic[] | null> {
    return topicsIn(context, ranking, await earlierAnswer(context, ranking));
  }

  @FieldResolver(() => [IdeaTopic], {
    nullable: true,
    description:
      "Like `ourPriorities`, for the answer of a delegation that the viewer has entered as staff; null if there is none, or somebody else sent it.",
  })
  async myEnteredPriorities(
    @Root() ranking: Ranking,
    @Ctx() context: Context,
    @Arg("delegationId", () => ID, { description: "The delegation." }) sentId: string,
  ): Promise<IdeaTopic[] | null> {
    const delegationId = requireId(sentId);
    const entry = (await context.load(spokenEntriesOn, ranking.id)).find((row) => row.delegationId === delegationId);
    const admission = await admissionOf(context, ranking.roundTableId);
    if (!entry || entry.enteredById !== admission?.participationId) return null;
    return topicsIn(context, ranking, await context.load(load.answerBy, joinKey(ranking.id, delegationId)));
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether a deleted topic is missing from `ourPriorities`, or from `ourEarlierPriorities` if the delegation has not answered.",
  })
  async hasOurChoiceLostTopic(@Root() ranking: Ranking, @Ctx() context: Context): Promise<boolean> {
    const answer = (await ownAnswer(context, [ranking])) ?? (await earlierAnswer(context, ranking));
    if (!answer) return false;
    return hasLostTopic(await context.load(load.topicsWithRemoved, ranking.breakoutId), answer.topicIds);
  }

  @shareable
  @FieldResolver(() => [ID], {
    nullable: true,
    description: "Those of `answeredDelegationIds` whose answer staff have entered; null where that is null.",
  })
  async enteredDelegationIds(@Root() ranking: Ranking, @Ctx() context: Context): Promise<string[] | null> {
    if (!(await isStaffWithNames(context, ranking))) return null;
    return (await context.load(spokenEntriesOn, ranking.id)).map(({ delegationId }) => delegationId);
  }
}

/** Returns the answer of the viewer's delegation to the first of these rankings of one breakout that has one. */
async function ownAnswer(context: Context, rankings: readonly Ranking[]): Promise<RankingAnswer | null> {
  const ownId = rankings[0] ? await ownDelegationAt(context, rankings[0].roundTableId) : null;
  if (ownId === null) return null;
  const answers = await Promise.all(rankings.map(({ id }) => context.load(load.answerBy, joinKey(id, ownId))));
  return answers.find((answer) => answer !== null) ?? null;
}

async function earlierAnswer(context: Context, { number, breakoutId }: Ranking): Promise<RankingAnswer | null> {
  if (number === 1) return null;
  const earlier = (await context.load(load.rankingsOf, breakoutId)).filter((other) => other.number < number);
  return ownAnswer(context, earlier);
}

async function topicsIn(context: Context, ranking: Ranking, answer: RankingAnswer | null): Promise<IdeaTopic[] | null> {
  if (!answer) return null;
  const topics = await context.load(load.topicsWithRemoved, ranking.breakoutId);
  const ids = currentTopicIds(topics, answer.topicIds);
  return topics.filter(({ id }) => ids.includes(id));
}

@Resolver(() => RankedTopic)
export class RankedTopicResolver {
  @shareable
  @FieldResolver(() => Int, {
    nullable: true,
    description: "1 for the topic that was named most often; null if nobody named it. Ties share a rank: 1, 2, 2, 4.",
  })
  rank(@Root() { rank, count }: RankedTopic): number | null {
    return count > 0 ? rank : null;
  }
  @shareable
  @FieldResolver(() => IdeaTopic, { description: "The topic in its current state." })
  async topic(@Root() { topicId }: RankedTopic, @Ctx() context: Context): Promise<IdeaTopic> {
    return (await context.load(load.topicById, topicId))!;
  }
}
