import { Arg, Ctx, Field, FieldResolver, ID, Int, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isItemOver } from "../round-table/access.js";
import { admissionOf, mayPreside } from "../round-table/admission.policy.js";
import { RoundTableKind } from "../round-table/round-table.entity.js";
import { agendaOf, openPlenaryOf, roundTableById } from "../round-table/round-table.loaders.js";
import { VersionLanguage } from "../recommendation/paragraphs/paragraph.types.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { paragraphsOf } from "../recommendation/recommendation.loaders.js";
import { mergeKeys } from "./merge-keys.rules.js";

@ObjectType({
  description:
    "An agenda item of the plenary to which a text can be forwarded. The chair of a region sees this much of it without being admitted to the plenary.",
})
@guard(inherited)
class ForwardingTarget {
  @Field(() => ID, { description: "Send this as `agendaItemId` to `forwardRecommendation`." })
  agendaItemId!: string;
  @Field(() => Int, { description: "The position on the agenda of the plenary, starting at 1." })
  position!: number;
  @Field(() => String, { description: "The title of the item." })
  title!: string;
}

@Resolver(() => Recommendation)
export class ForwardingTargetsResolver {
  @FieldResolver(() => [ForwardingTarget], {
    nullable: true,
    description:
      "The items of the plenary that are not closed or deferred, in order; none once the plenary is over. Null unless a region has adopted the text and the viewer may forward it.",
  })
  async forwardingTargets(
    @Root() { roundTableId, state }: Recommendation,
    @Arg("locale", () => Locale, {
      nullable: true,
      description: "The language of the titles; the original if omitted.",
    })
    locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<ForwardingTarget[] | null> {
    if (state !== RecommendationState.ADOPTED) return null;
    const admission = await admissionOf(context, roundTableId);
    const { kind, conferenceId } = (await context.load(roundTableById, roundTableId))!;
    if (!admission || !mayPreside(admission) || kind === RoundTableKind.PLENARY) return null;
    const plenary = await context.load(openPlenaryOf, conferenceId);
    const items = plenary ? await context.load(agendaOf, plenary.id) : [];
    return items
      .filter((item) => !isItemOver(item))
      .map(({ id, position, title, titleTranslations }) => ({
        agendaItemId: id,
        position,
        title: textIn(locale, title, titleTranslations),
      }));
  }
}

@Resolver(() => VersionLanguage)
export class MergeKeysResolver {
  @shareable
  @FieldResolver(() => [String], {
    nullable: true,
    description:
      "A key for each paragraph, in order. Merging in this language makes one of all paragraphs with the same key. The key of a sub-paragraph, or of a paragraph in an annex, is that of its parent, a slash and a number. Null while paragraphs are missing.",
  })
  async mergeKeys(
    @Root() { versionId, locale, conformity }: VersionLanguage,
    @Ctx() context: Context,
  ): Promise<string[] | null> {
    if (conformity === null) return null;
    const paragraphs = await context.load(paragraphsOf, versionId);
    return mergeKeys(
      paragraphs.map((one) => ({ ...one, text: one.texts.find((text) => text.locale === locale)!.text })),
    );
  }
}
