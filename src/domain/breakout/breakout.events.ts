import { Ctx, Field, ID, ObjectType } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { Breakout } from "./breakout.entity.js";
import { breakoutById, rankingById, shownIdeaById, topicById } from "./breakout.loaders.js";
import { actorWithNames, maySeeNames } from "./breakout.policy.js";
import { IdeaTopic } from "./topics/idea-topic.entity.js";
import { Idea } from "./ideas/idea.entity.js";
import { Ranking } from "./rankings/ranking.entity.js";

@eventInterface("An event about a breakout, or about its ideas, topics or rankings.")
abstract class BreakoutEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { breakoutId: string; agendaItemId: string } & More
> {
  @Field(() => Breakout, { description: "The breakout in its current state." })
  breakout(@Ctx() context: Context): Promise<Breakout> {
    return this.load(context, breakoutById, this.payload.breakoutId);
  }
}

type Settings = { question: string | null; locale: Locale; hidesNames: boolean };

@roundTableEvent("BREAKOUT_OPENED", actorForEveryone, "The chair has asked for ideas, or has asked again.", {
  freeText: ["question"],
})
export class BreakoutOpenedEvent extends BreakoutEvent<Settings> {}

@roundTableEvent(
  "BREAKOUT_CHANGED",
  actorForEveryone,
  "The chair has changed the question or whether names are hidden, or `Ranking.countedElsewhereIds` may have changed.",
  {
    freeText: ["question"],
  },
)
export class BreakoutChangedEvent extends BreakoutEvent<Settings> {}

@roundTableEvent("BREAKOUT_CLOSED", actorForEveryone, "A breakout takes no more ideas.")
export class BreakoutClosedEvent extends BreakoutEvent {}

/** The actor can be the author of the shown idea, who withdraws it under a hidden name. */
@roundTableEvent(
  "SHOWN_IN_BREAKOUT",
  actorWithNames,
  "Another idea or topic is on all screens, or none. The event also comes if that follows from another change, such as a withdrawal or a merge.",
)
export class ShownInBreakoutEvent extends BreakoutEvent<{ shownIdeaId: string | null; shownTopicId: string | null }> {
  @Field(() => ID, { nullable: true, description: "The id of the idea that is shown; null if none is." })
  get shownIdeaId(): string | null {
    return this.payload.shownIdeaId;
  }

  @Field(() => ID, { nullable: true, description: "The id of the topic that is shown; null if none is." })
  get shownTopicId(): string | null {
    return this.payload.shownTopicId;
  }
}

@roundTableEvent(
  "BREAKOUT_TIMER_CHANGED",
  actorForEveryone,
  "The timer of a breakout was set, extended or stopped, also by a ranking, by the plan of a split or by the close. Without a plan, no event comes when the time is up.",
)
export class BreakoutTimerChangedEvent extends BreakoutEvent<{ timerEndsAt: string | null }> {
  @Field(() => Date, { nullable: true, description: "When the time is up; null if the timer was stopped." })
  get timerEndsAt(): Date | null {
    return this.payload.timerEndsAt === null ? null : new Date(this.payload.timerEndsAt);
  }
}

/** The payload never has the text, which can be withdrawn. An idea shows a delegation at most, so only staff see who wrote it. */
@eventInterface("An event about one idea.")
abstract class IdeaEvent<More extends Payload = NoPayload> extends BreakoutEvent<{ ideaId: string } & More> {
  @Field(() => ID, { description: "The id of the idea." })
  get ideaId(): string {
    return this.payload.ideaId;
  }

  @Field(() => ID, { description: "The id of the agenda item." })
  get agendaItemId(): string {
    return this.payload.agendaItemId;
  }

  @Field(() => ID, { nullable: true, description: "The id of `idea.delegation`; null where that or `idea` is null." })
  async delegationId(@Ctx() context: Context): Promise<string | null> {
    const idea = await this.idea(context);
    return idea && (await maySeeNames(context, idea)) ? idea.delegationId : null;
  }

  @Field(() => Idea, { nullable: true, description: "The idea in its current state; null once it is withdrawn." })
  idea(@Ctx() context: Context): Promise<Idea | null> {
    return context.load(shownIdeaById, this.payload.ideaId);
  }
}

@roundTableEvent("IDEA_POSTED", actorWithNames, "An idea was posted.")
export class IdeaPostedEvent extends IdeaEvent<{ replacedIdeaId?: string }> {
  @Field(() => ID, {
    nullable: true,
    description: "If staff have changed the delegation of an idea: its earlier id. Otherwise null.",
  })
  get replacedIdeaId(): string | null {
    return this.payload.replacedIdeaId ?? null;
  }
}

@roundTableEvent("IDEA_EDITED", actorWithNames, "The wording or the kind of an idea was changed.")
export class IdeaEditedEvent extends IdeaEvent {}

@roundTableEvent("IDEA_WITHDRAWN", actorWithNames, "An idea was withdrawn.")
export class IdeaWithdrawnEvent extends IdeaEvent {}

@roundTableEvent("IDEA_MOVED", actorForEveryone, "An idea was put into a topic, or taken out of it.")
export class IdeaMovedEvent extends IdeaEvent<{ topicId: string | null }> {}

@ObjectType({ description: "A delegation has begun or ceased to support an idea." })
@guard(inherited)
@smallRows
@shareable
export class SupportChange {
  @Field(() => ID, { description: "The id of the idea." })
  ideaId!: string;

  @Field(() => ID, { description: "The id of the delegation." })
  delegationId!: string;

  @Field(() => Boolean, { description: "Whether the delegation supports the idea after the change." })
  isSupported!: boolean;
}

@roundTableEvent(
  "IDEA_SUPPORT_CHANGED",
  actorForNobody,
  "The support of ideas has changed. Changes within a tenth of a second share an event.",
)
export class IdeaSupportChangedEvent extends BreakoutEvent<{
  changes: { ideaId: string; delegationId: string; isSupported: boolean }[];
}> {
  @Field(() => [Idea], { description: "The ideas in their current state, without those that are withdrawn." })
  async ideas(@Ctx() context: Context): Promise<Idea[]> {
    const ids = [...new Set(this.payload.changes.map(({ ideaId }) => ideaId))].sort();
    const ideas = await Promise.all(ids.map((id) => context.load(shownIdeaById, id)));
    return ideas.filter((idea) => idea !== null);
  }

  @Field(() => [SupportChange], { nullable: true, description: "The changes; null if the breakout hides names." })
  async changes(@Ctx() context: Context): Promise<SupportChange[] | null> {
    return (await this.breakout(context)).hidesNames ? null : this.payload.changes;
  }
}

@eventInterface("An event about a topic of ideas.")
abstract class IdeaTopicEvent<More extends Payload = NoPayload> extends BreakoutEvent<{ topicId: string } & More> {
  @Field(() => IdeaTopic, { description: "The topic in its current state." })
  topic(@Ctx() context: Context): Promise<IdeaTopic> {
    return this.load(context, topicById, this.payload.topicId);
  }
}

@roundTableEvent("IDEA_TOPIC_CREATED", actorForEveryone, "A topic was created, or split from another.", {
  freeText: ["title"],
})
export class IdeaTopicCreatedEvent extends IdeaTopicEvent<{ title: string; locale: Locale; ideaIds: string[] }> {
  @Field(() => [ID], { description: "The ids of the ideas that were moved into the new topic." })
  get ideaIds(): string[] {
    return this.payload.ideaIds;
  }
}

@roundTableEvent("IDEA_TOPIC_RENAMED", actorForEveryone, "The title of a topic was written in one language.", {
  freeText: ["title"],
})
export class IdeaTopicRenamedEvent extends IdeaTopicEvent<{ title: string; locale: Locale }> {}

@roundTableEvent("IDEA_TOPIC_MERGED", actorForEveryone, "A topic was merged into another.")
export class IdeaTopicMergedEvent extends IdeaTopicEvent<{ intoTopicId: string }> {
  @Field(() => IdeaTopic, {
    description: "The topic that has received the ideas, and the priorities of an open ranking.",
  })
  into(@Ctx() context: Context): Promise<IdeaTopic> {
    return this.load(context, topicById, this.payload.intoTopicId);
  }
}

@roundTableEvent("IDEA_TOPIC_DELETED", actorForEveryone, "A topic was deleted. Its ideas are in no topic now.")
export class IdeaTopicDeletedEvent extends IdeaTopicEvent {}

@eventInterface("An event about a ranking of topics.")
abstract class RankingEvent<More extends Payload = NoPayload> extends BreakoutEvent<{ rankingId: string } & More> {
  @Field(() => Ranking, { description: "The ranking in its current state." })
  ranking(@Ctx() context: Context): Promise<Ranking> {
    return this.load(context, rankingById, this.payload.rankingId);
  }
}

@roundTableEvent(
  "RANKING_OPENED",
  actorForEveryone,
  "The chair, or the plan of a split, has asked the delegations for their priorities.",
)
export class RankingOpenedEvent extends RankingEvent<{ priorityCount: number }> {}

@roundTableEvent("RANKING_ANSWERED", actorWithNames, "A delegation has named or changed its priorities.")
export class RankingAnsweredEvent extends RankingEvent<{ delegationId: string; topicIds: string[] }> {
  @Field(() => Delegation, {
    nullable: true,
    description: "The delegation; null if it is hidden from the viewer (`Breakout.hidesNames`).",
  })
  async answeredBy(@Ctx() context: Context): Promise<Delegation | null> {
    const isShown = await maySeeNames(context, this.payload);
    return isShown ? context.load(delegationById, this.payload.delegationId) : null;
  }

  @Field(() => Boolean, {
    description:
      "Whether the answer is gone: staff took back their entry, the seat ended, or `changeCountry` left the delegation empty.",
  })
  get isTakenBack(): boolean {
    return this.payload.topicIds.length === 0;
  }
}

@roundTableEvent("RANKING_CLOSED", actorForEveryone, "A ranking was closed and has its result.")
export class RankingClosedEvent extends RankingEvent<{ result: { topicId: string; rank: number; count: number }[] }> {}

@roundTableEvent("PRIORITIES_REPORTED", actorForEveryone, "The result of a ranking was reported to the plenary.")
export class PrioritiesReportedEvent extends RankingEvent<{ reportId: string; answerCount: number }> {}
