import { Arg, Ctx, Field, FieldResolver, ID, Int, ObjectType, Query, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited, signedIn } from "../../platform/graphql/policy.js";
import { shareableFor } from "../../platform/graphql/read-plan.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { ParagraphKind } from "../recommendation/paragraphs/paragraph.enums.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { admissionOf, attributesAt, viewerRoleIn } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { agendaItemById } from "../round-table/round-table.loaders.js";
import { ENTERED_BY, loadEnteredBy } from "../spoken-entries/spoken-entry.loaders.js";
import { StrawPoll } from "./straw-poll.entity.js";
import * as load from "./straw-poll.loaders.js";
import { optionsOf, questionOf } from "./straw-poll.rules.js";

const LANGUAGE = { defaultValue: Locale.EN, description: "The language of the reader." };

@ObjectType({ description: "What a delegation has answered in a straw poll." })
@guard(inherited)
@smallRows
@shareable
class StrawPollChoice {
  strawPollId!: string;

  @Field(() => Delegation, { description: "The delegation." })
  delegation!: Delegation;

  @Field(() => Int, { description: "The number of the option, starting at 1." })
  option!: number;
}

@ObjectType({ description: "The words of a straw poll before their correction." })
@guard(inherited)
@smallRows
@shareable
class AskedWords {
  @Field(() => String, { description: "The question." })
  question!: string;

  @Field(() => [String], { nullable: true, description: "The options; null for the standard ones." })
  options!: string[] | null;
}

@Resolver(() => RoundTable)
export class RoundTableStrawPollResolver {
  @shareable
  @FieldResolver(() => StrawPoll, {
    nullable: true,
    description: "The straw poll that is open; null if there is none.",
  })
  openStrawPoll(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<StrawPoll | null> {
    return context.load(load.openStrawPollOf, id);
  }

  @shareable
  @FieldResolver(() => Int, { description: "How many straw polls it has had, with discarded ones. It can have 200." })
  strawPollCount(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<number> {
    return context.load(load.strawPollCountOf, id);
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemStrawPollsResolver {
  @shareable
  @FieldResolver(() => [StrawPoll], {
    description:
      "The straw polls on this item and its texts, oldest first, without discarded ones. A round table has at most 200.",
  })
  strawPolls(@Root() { id }: AgendaItem, @Ctx() context: Context): Promise<StrawPoll[]> {
    return context.load(load.strawPollsOf, id);
  }
}

@Resolver(() => StrawPoll)
export class StrawPollResolver {
  @guard(signedIn)
  @shareableFor(async (context, id) => {
    const found = await context.load(load.strawPollById, id);
    return found && attributesAt(context, found.roundTableId);
  })
  @Query(() => StrawPoll, {
    nullable: true,
    description: "A straw poll; null if it does not exist or the viewer is not admitted to its round table.",
  })
  async strawPoll(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<StrawPoll | null> {
    const found = isUuid(id) ? await context.load(load.strawPollById, id.toLowerCase()) : null;
    return found && (await viewerRoleIn(context, found.roundTableId)) ? found : null;
  }

  @shareable
  @FieldResolver(() => AgendaItem, { description: "The agenda item." })
  async agendaItem(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<AgendaItem> {
    return (await context.load(agendaItemById, poll.agendaItemId))!;
  }

  @shareable
  @FieldResolver(() => String, {
    description: "The question. Words that the chair has typed stay as they are; see `translations`.",
  })
  question(@Root() poll: StrawPoll, @Arg("locale", () => Locale, LANGUAGE) locale: Locale): string {
    return questionOf(poll, locale);
  }

  @shareable
  @FieldResolver(() => [String], {
    description: "The options. Words that the chair has typed stay as they are; see `translations`.",
  })
  options(@Root() poll: StrawPoll, @Arg("locale", () => Locale, LANGUAGE) locale: Locale): readonly string[] {
    return optionsOf(poll, locale);
  }

  @shareable
  @FieldResolver(() => Locale, {
    nullable: true,
    description: "The language of the words that the chair has typed; null for a standard question.",
  })
  questionLocale(@Root() poll: StrawPoll): Locale | null {
    return poll.ownQuestion === null ? null : poll.locale;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether the chair has typed the options. Otherwise they are Yes, No and Undecided.",
  })
  hasOwnOptions(@Root() poll: StrawPoll): boolean {
    return poll.ownOptions !== null;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether it replaces a straw poll that the chair has corrected, whose answers do not count.",
  })
  isAskedAgain(@Root() poll: StrawPoll): boolean {
    return poll.replacesId !== null;
  }

  @shareable
  @FieldResolver(() => AskedWords, {
    nullable: true,
    description: "What the delegations answered, if its spelling was corrected after the close; otherwise null.",
  })
  asAsked(@Root() { correctedQuestion, ownQuestion, ownOptions }: StrawPoll): AskedWords | null {
    return correctedQuestion === null ? null : { question: ownQuestion!, options: ownOptions };
  }

  @shareable
  @FieldResolver(() => [Int], { description: "The number of delegations for each of the options, in their order." })
  counts(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<number[]> {
    return load.loadCounts(context, poll);
  }

  @shareable
  @FieldResolver(() => [StrawPollChoice], { description: "Who answered what, in the order of the delegations." })
  async answers(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<StrawPollChoice[]> {
    const answers = await context.load(load.answersOf, poll.id);
    return Promise.all(
      answers.map(async ({ delegationId, option }) => ({
        strawPollId: poll.id,
        delegation: (await context.load(delegationById, delegationId))!,
        option,
      })),
    );
  }

  @FieldResolver(() => Int, {
    nullable: true,
    description: "The number of the option that the viewer's delegation chose; null if it has not answered.",
  })
  async ourAnswer(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<number | null> {
    const seat = (await admissionOf(context, poll.roundTableId))?.seat;
    return (seat && (await context.load(load.answerBy, joinKey(poll.id, seat.delegationId))))?.option ?? null;
  }

  @shareable
  @FieldResolver(() => Recommendation, {
    nullable: true,
    description: "The text of the paragraph; null if there is none, or if the text was removed.",
  })
  async recommendation(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<Recommendation | null> {
    return (await load.loadSubject(context, poll))?.text ?? null;
  }

  @shareable
  @FieldResolver(() => ParagraphKind, {
    nullable: true,
    description: "The kind of the paragraph; null if there is none, or if the text was removed.",
  })
  async paragraphKind(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<ParagraphKind | null> {
    return (await load.loadSubject(context, poll))?.paragraph.kind ?? null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The number that the paragraph had when the chair asked; null if it had none.",
  })
  async paragraphNumber(@Root() poll: StrawPoll, @Ctx() context: Context): Promise<string | null> {
    return (await load.loadSubject(context, poll))?.paragraph.number ?? null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The paragraph as it read when the chair asked, in the original language if it is not translated; null if there is none, or if the text was removed.",
  })
  async wording(
    @Root() poll: StrawPoll,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale,
    @Ctx() context: Context,
  ): Promise<string | null> {
    const subject = await load.loadSubject(context, poll);
    if (!subject) return null;
    const textIn = (wanted: Locale): string | undefined =>
      subject.paragraph.texts.find((one) => one.locale === wanted)?.text;
    return textIn(locale) ?? textIn(subject.version.originalLocale)!;
  }
}

@Resolver(() => StrawPollChoice)
export class StrawPollChoiceResolver {
  @shareable
  @FieldResolver(() => String, ENTERED_BY)
  enteredBy(@Root() { strawPollId, delegation }: StrawPollChoice, @Ctx() context: Context): Promise<string | null> {
    return loadEnteredBy(context, strawPollId, delegation.id);
  }
}
