import { Arg, Args, type ClassType, Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import { connectionOf, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { lightList } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { IdeaTopic } from "../breakout/topics/idea-topic.entity.js";
import { Idea } from "../breakout/ideas/idea.entity.js";
import { Comment } from "../comments/comment.entity.js";
import { AudienceQuestion } from "../presentations/audience-question.entity.js";
import { Poll } from "../presentations/poll.entity.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { StrawPoll } from "../straw-polls/straw-poll.entity.js";
import { ONLY_LOCALE } from "./translation.events.js";
import { loadTranslations, passagesOf } from "./translation.loaders.js";
import { Translation, translationsOf } from "./translation.types.js";

const TranslationConnection = connectionOf(Translation, "Translation");

@Resolver(() => RoundTable)
export class RoundTableTranslationsResolver {
  @shareable
  @FieldResolver(() => TranslationConnection, {
    description:
      "The translations under an agenda item (its title, breakout, straw polls and presentation), or of the comments on a text. `TranslationsChangedEvent` brings later ones.",
  })
  async translations(
    @Root() { id: roundTableId }: RoundTable,
    @Arg("parentId", () => ID, { description: "The agenda item or the recommendation." }) parentId: string,
    @Arg("locale", () => Locale, ONLY_LOCALE) locale: Locale | null,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Translation>> {
    const role = await viewerRoleIn(context, roundTableId);
    return loadTranslations(context.reader, { roundTableId, parentId, locale, role }, args);
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemLanguageResolver {
  @shareable
  @FieldResolver(() => Locale, {
    description: "The language of the original title. It is assumed if nobody has named it.",
  })
  async titleLocale(@Root() { id, titleLocale }: AgendaItem, @Ctx() context: Context): Promise<Locale> {
    return titleLocale ?? (await context.load(passagesOf, id))[0]?.originalLocale ?? Locale.EN;
  }
}

/** Who has the object may read its words, so these fields need no check of their own. */
export const TRANSLATED_OBJECT_RESOLVERS: readonly ClassType[] = [
  resolverOf(Idea, "its body"),
  resolverOf(IdeaTopic, "its title"),
  resolverOf(AgendaItem, "its title"),
  resolverOf(Breakout, "its question"),
  resolverOf(Comment, "its body"),
  resolverOf(AudienceQuestion, "its text"),
  resolverOf(Poll, "its question and options"),
  resolverOf(StrawPoll, "the chair's own question and options"),
];

function resolverOf(type: ClassType, words: string): ClassType {
  @Resolver(() => type)
  class TranslationsResolver {
    @shareable
    @lightList
    @FieldResolver(() => [Translation], {
      description: `The translations of ${words}, by people and by machine. A language that has none yet is missing.`,
    })
    async translations(
      @Root() { id }: { readonly id: string },
      @Arg("locale", () => Locale, ONLY_LOCALE) locale: Locale | null,
      @Ctx() context: Context,
    ): Promise<Translation[]> {
      return translationsOf(await context.load(passagesOf, id), locale);
    }
  }
  return TranslationsResolver;
}
