import { Ctx, FieldResolver, ID, Int, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../../platform/graphql/context.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { Breakout } from "../breakout.entity.js";
import * as load from "../breakout.loaders.js";
import { maySeeNames, ownDelegationAt } from "../breakout.policy.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import { Idea, IdeaKind } from "./idea.entity.js";

@Resolver(() => Idea)
export class IdeaResolver {
  @shareable
  @FieldResolver(() => Breakout, { description: "The breakout." })
  async breakout(@Root() idea: Idea, @Ctx() context: Context): Promise<Breakout> {
    return (await context.load(load.breakoutById, idea.breakoutId))!;
  }

  @shareable
  @FieldResolver(() => IdeaKind, { description: "What the idea tells the round table." })
  async kind(@Root() idea: Idea, @Ctx() context: Context): Promise<IdeaKind> {
    return (await context.load(load.wordingOf, idea.id))!.kind;
  }

  @shareable
  @FieldResolver(() => String, { description: "The text." })
  async body(@Root() idea: Idea, @Ctx() context: Context): Promise<string> {
    return (await context.load(load.wordingOf, idea.id))!.body;
  }

  @shareable
  @FieldResolver(() => Locale, { description: "The language of the text." })
  async locale(@Root() idea: Idea, @Ctx() context: Context): Promise<Locale> {
    return idea.correctedLocale ?? (await context.load(load.wordingOf, idea.id))!.locale;
  }

  @shareable
  @FieldResolver(() => Int, { description: "The number of the wording: 1, and one more with each change." })
  async version(@Root() idea: Idea, @Ctx() context: Context): Promise<number> {
    return (await context.load(load.wordingOf, idea.id))!.number;
  }

  @shareable
  @FieldResolver(() => Date, { nullable: true, description: "When the idea was last changed; null if it never was." })
  async editedAt(@Root() idea: Idea, @Ctx() context: Context): Promise<Date | null> {
    const { number, writtenAt } = (await context.load(load.wordingOf, idea.id))!;
    return number > 1 ? writtenAt : null;
  }

  @shareable
  @FieldResolver(() => IdeaTopic, { nullable: true, description: "Its topic; null if it is not grouped." })
  topic(@Root() idea: Idea, @Ctx() context: Context): Promise<IdeaTopic | null> | null {
    return idea.topicId === null ? null : context.load(load.topicById, idea.topicId);
  }

  @shareable
  @FieldResolver(() => Delegation, {
    nullable: true,
    description: "The delegation whose idea it is; null if it is hidden from the viewer (`Breakout.hidesNames`).",
  })
  async delegation(@Root() idea: Idea, @Ctx() context: Context): Promise<Delegation | null> {
    return (await maySeeNames(context, idea)) ? context.load(delegationById, idea.delegationId) : null;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    nullable: true,
    description:
      "Whether staff entered the idea after the delegation had said it aloud; null where `delegation` is null.",
  })
  async isEnteredByStaff(@Root() idea: Idea, @Ctx() context: Context): Promise<boolean | null> {
    return (await maySeeNames(context, idea)) ? idea.isEnteredByStaff : null;
  }

  @shareable
  @FieldResolver(() => Int, { description: "The number of other delegations that support the idea." })
  supportCount(@Root() idea: Idea, @Ctx() context: Context): Promise<number> {
    return context.load(load.supportCounts, idea.id);
  }

  @shareable
  @FieldResolver(() => [Delegation], {
    nullable: true,
    description: "The delegations that support the idea; null for everybody if the breakout hides names.",
  })
  async supporters(@Root() idea: Idea, @Ctx() context: Context): Promise<Delegation[] | null> {
    if ((await this.breakout(idea, context)).hidesNames) return null;
    const supports = await context.load(load.supportsOf, idea.id);
    return Promise.all(supports.map(async ({ delegationId }) => (await context.load(delegationById, delegationId))!));
  }

  @shareable
  @FieldResolver(() => [ID], {
    nullable: true,
    description: "The ids of `supporters`; null where that is null. They do not count towards the limit of rows.",
  })
  async supporterIds(@Root() idea: Idea, @Ctx() context: Context): Promise<string[] | null> {
    if ((await this.breakout(idea, context)).hidesNames) return null;
    return (await context.load(load.supportsOf, idea.id)).map(({ delegationId }) => delegationId);
  }

  @FieldResolver(() => Boolean, { description: "Whether it is an idea of the viewer's delegation." })
  async isOurs(@Root() idea: Idea, @Ctx() context: Context): Promise<boolean> {
    return idea.delegationId === (await ownDelegationAt(context, idea.roundTableId));
  }

  @FieldResolver(() => Boolean, { description: "Whether the viewer's delegation supports the idea." })
  async isSupportedByUs(@Root() idea: Idea, @Ctx() context: Context): Promise<boolean> {
    const ownId = await ownDelegationAt(context, idea.roundTableId);
    return ownId !== null && (await context.load(load.supportBy, joinKey(idea.id, ownId))) !== null;
  }
}
