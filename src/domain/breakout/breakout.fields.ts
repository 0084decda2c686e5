import { Arg, Args, Ctx, Field, FieldResolver, ID, Int, ObjectType, Query, Resolver, Root } from "type-graphql";
import { connectionOf, type Page, PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, inherited, signedIn } from "../../platform/graphql/policy.js";
import { shareableFor } from "../../platform/graphql/read-plan.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { attributesAt, viewerRoleIn } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { agendaItemById } from "../round-table/round-table.loaders.js";
import { Breakout } from "./breakout.entity.js";
import * as load from "./breakout.loaders.js";
import { IdeaTopic } from "./topics/idea-topic.entity.js";
import { Idea } from "./ideas/idea.entity.js";
import { PlannedStep } from "./plan.enums.js";
import { SplitPlan } from "./plan.types.js";
import { PriorityReport } from "./reports/priority-report.entity.js";
import { Ranking } from "./rankings/ranking.entity.js";
import { titleLocale } from "./title-locale.js";
import { writtenTitle } from "./titles.js";

const IdeaConnection = connectionOf(Idea, "Idea");

@Resolver(() => AgendaItem)
export class AgendaItemBreakoutResolver {
  @shareable
  @FieldResolver(() => Breakout, {
    nullable: true,
    description: "The ideas, topics and priorities on this item; null until the chair asks for ideas.",
  })
  breakout(@Root() item: AgendaItem, @Ctx() context: Context): Promise<Breakout | null> {
    return context.load(load.breakoutOfItem, item.id);
  }
}

@Resolver(() => Breakout)
export class BreakoutResolver {
  @guard(signedIn)
  @shareableFor(async (context, id) => {
    const found = await context.load(load.breakoutById, id);
    return found && attributesAt(context, found.roundTableId);
  })
  @Query(() => Breakout, {
    nullable: true,
    description: "A breakout; null if it does not exist or the viewer is not admitted to its round table.",
  })
  async breakout(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<Breakout | null> {
    const found = isUuid(id) ? await context.load(load.breakoutById, id.toLowerCase()) : null;
    return found && (await viewerRoleIn(context, found.roundTableId)) ? found : null;
  }

  @shareable
  @FieldResolver(() => AgendaItem, { description: "The agenda item." })
  async agendaItem(@Root() breakout: Breakout, @Ctx() context: Context): Promise<AgendaItem> {
    return (await context.load(agendaItemById, breakout.agendaItemId))!;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The question to the room in the given language, or in its first language if it was not written in this one; null if the chair has asked none.",
  })
  question(@Root() breakout: Breakout, @titleLocale locale: Locale | null): string | null {
    return breakout.title && textIn(locale, breakout.title, breakout.titleTranslations);
  }

  @shareable
  @FieldResolver(() => Locale, {
    nullable: true,
    description: "The language in which the question was first written; null if the chair has asked none.",
  })
  questionLocale(@Root() { title, locale }: Breakout): Locale | null {
    return title === null ? null : locale;
  }

  @shareable
  @FieldResolver(() => SplitPlan, {
    nullable: true,
    description: "The plan of the split; null without one, and while the breakout is closed.",
  })
  plan(@Root() { plan, isOpen }: Breakout): SplitPlan | null {
    return isOpen ? plan : null;
  }

  @shareable
  @FieldResolver(() => PlannedStep, {
    nullable: true,
    description:
      "Where the region is in its `plan`; null without one, and after the priorities of a plan without a text. The step ends at `timerEndsAt`. Without a timer, the server leaves it to the chair.",
  })
  plannedStep(@Root() { plan, isOpen }: Breakout): PlannedStep | null {
    return (isOpen && plan?.step) || null;
  }

  @shareable
  @FieldResolver(() => Int, { description: "The number of ideas, without withdrawn ones." })
  ideaCount(@Root() breakout: Breakout, @Ctx() context: Context): Promise<number> {
    return context.load(load.ideaCounts, breakout.id);
  }

  @shareable
  @FieldResolver(() => IdeaConnection, { description: "The ideas, oldest first, without withdrawn ones." })
  async ideas(
    @Root() { id }: Breakout,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Idea>> {
    const request = pageRequest(args, "Breakout.ideas");
    const ideas = await load.ideaPage(context.reader, "breakout_id", id, request);
    return pageOf(
      ideas,
      request,
      (idea) => idea.id,
      () => context.load(load.ideaCounts, id),
    );
  }

  @shareable
  @FieldResolver(() => [IdeaTopic], { description: "The topics in the order in which they were created, at most 50." })
  topics(@Root() breakout: Breakout, @Ctx() context: Context): Promise<IdeaTopic[]> {
    return context.load(load.topicsOf, breakout.id);
  }

  @shareable
  @FieldResolver(() => Ranking, {
    nullable: true,
    description: "The latest ranking; null until the chair asks for priorities.",
  })
  ranking(@Root() breakout: Breakout, @Ctx() context: Context): Promise<Ranking | null> {
    return context.load(load.latestRankingOf, breakout.id);
  }

  @shareable
  @FieldResolver(() => Ranking, {
    nullable: true,
    description: "The latest ranking that has an answer, or null. returnToPlenary reports this one.",
  })
  answeredRanking(@Root() breakout: Breakout, @Ctx() context: Context): Promise<Ranking | null> {
    return load.answeredRankingOf(context, breakout.id);
  }

  @shareable
  @FieldResolver(() => Idea, { nullable: true, description: "The idea that the chair shows on all screens, or null." })
  shownIdea(@Root() { shownIdeaId }: Breakout, @Ctx() context: Context): Promise<Idea | null> | null {
    return shownIdeaId === null ? null : context.load(load.shownIdeaById, shownIdeaId);
  }

  @shareable
  @FieldResolver(() => IdeaTopic, {
    nullable: true,
    description: "The topic that the chair shows on all screens, or null.",
  })
  shownTopic(@Root() { shownTopicId }: Breakout, @Ctx() context: Context): Promise<IdeaTopic | null> | null {
    return shownTopicId === null ? null : context.load(load.topicById, shownTopicId);
  }

  @shareable
  @FieldResolver(() => PriorityReport, {
    nullable: true,
    description: "The latest report to the plenary; null if there is none.",
  })
  report(@Root() breakout: Breakout, @Ctx() context: Context): Promise<PriorityReport | null> {
    return context.load(load.currentReportOf, breakout.id);
  }
}

@ObjectType({ description: "The title of a topic in one language." })
@guard(inherited)
@smallRows
@shareable
class TopicTitle {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => String, { description: "The title." })
  title!: string;
}

@Resolver(() => IdeaTopic)
export class IdeaTopicResolver {
  @shareable
  @FieldResolver(() => Breakout, { description: "The breakout." })
  async breakout(@Root() topic: IdeaTopic, @Ctx() context: Context): Promise<Breakout> {
    return (await context.load(load.breakoutById, topic.breakoutId))!;
  }

  @shareable
  @FieldResolver(() => String, {
    description: "The title in the given language, or in its first language if it was not written in this one.",
  })
  title(@Root() topic: IdeaTopic, @titleLocale locale: Locale | null): string {
    return textIn(locale, topic.title, topic.titleTranslations);
  }

  @shareable
  @FieldResolver(() => [TopicTitle], {
    description: "The title in each language in which it was written, beginning with the first.",
  })
  titles(@Root() topic: IdeaTopic): TopicTitle[] {
    return [...new Set([topic.locale, ...Object.values(Locale)])].flatMap((locale) => {
      const title = writtenTitle(topic, locale);
      return title === undefined ? [] : [{ locale, title }];
    });
  }

  @shareable
  @FieldResolver(() => IdeaTopic, {
    nullable: true,
    description: "The topic that has its ideas since a merge; null if it was not merged.",
  })
  mergedInto(@Root() { mergedIntoId }: IdeaTopic, @Ctx() context: Context): Promise<IdeaTopic | null> | null {
    return mergedIntoId === null ? null : context.load(load.topicById, mergedIntoId);
  }

  @shareable
  @FieldResolver(() => Int, { description: "The number of ideas in the topic." })
  ideaCount(@Root() topic: IdeaTopic, @Ctx() context: Context): Promise<number> {
    return context.load(load.topicSizes, topic.id);
  }

  @shareable
  @FieldResolver(() => IdeaConnection, { description: "The ideas in the topic, oldest first." })
  async ideas(
    @Root() { id }: IdeaTopic,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Idea>> {
    const request = pageRequest(args, "IdeaTopic.ideas");
    const ideas = await load.ideaPage(context.reader, "topic_id", id, request);
    return pageOf(
      ideas,
      request,
      (idea) => idea.id,
      () => context.load(load.topicSizes, id),
    );
  }

  @shareable
  @FieldResolver(() => [Recommendation], {
    description: "The texts that were drafted from this topic, or from one that was merged into it.",
  })
  async recommendations(@Root() topic: IdeaTopic, @Ctx() context: Context): Promise<Recommendation[]> {
    const all = await context.load(load.topicsWithRemoved, topic.breakoutId);
    const own = all.filter(({ id, mergedIntoId }) => id === topic.id || mergedIntoId === topic.id);
    const texts = await Promise.all(own.map(({ id }) => context.load(load.textsFromTopic, id)));
    return texts.flat().sort((a, b) => a.number - b.number);
  }
}

@Resolver(() => Recommendation)
export class RecommendationTopicResolver {
  @shareable
  @FieldResolver(() => IdeaTopic, {
    nullable: true,
    description:
      "The topic from which the text was drafted, or the one into which that was merged; null if there is none. A copy in the plenary has none.",
  })
  async topic(@Root() { topicId }: Recommendation, @Ctx() context: Context): Promise<IdeaTopic | null> {
    const topic = topicId === null ? null : await context.load(load.topicById, topicId);
    return topic?.mergedIntoId ? context.load(load.topicById, topic.mergedIntoId) : topic;
  }
}
