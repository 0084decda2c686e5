import { Arg, Ctx, Field, FieldResolver, ID, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import type { Participation } from "../conference/participation.entity.js";
import { printedLabel } from "../recommendation/reading/printed-label.rules.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { paragraphsOf, type PlacedParagraph, recommendationsOfItem } from "../recommendation/recommendation.loaders.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { lineageOf } from "../forwarding/lineage.loaders.js";
import type { Conclusions } from "./conclusions.entity.js";
import { conclusionsByConference, conclusionsOf, documentOf, undecidedOf } from "./conclusions.loaders.js";
import { documentText, titleIn } from "./conclusions.rules.js";
import { ConclusionsItem, ConclusionsObject, ConclusionsParagraph, UNDECIDED } from "./conclusions.types.js";

const LANGUAGE = { nullable: true, description: "The language; the original language if omitted." } as const;

@ObjectType({ description: "A recommendation that the plenary endorsed, as part of the published conclusions." })
@guard(inherited)
export class Conclusion {
  @Field(() => ID, {
    description:
      "The same id as that of its `Recommendation`, which is what `node` returns for it. A cache must tell the two apart by their type: in Relay, set `getDataID`.",
  })
  id!: string;
  @Field(() => String, { description: "The document symbol." })
  symbol!: string;
}

@Resolver(() => Conference)
export class ConferenceConclusionsResolver {
  @FieldResolver(() => [Conclusion], {
    description:
      "The endorsed recommendations. All participants can see them once the conclusions are published or the conference is CLOSED. Empty before.",
  })
  conclusions(@Root() conference: Conference, @Ctx() context: Context): Promise<Recommendation[]> {
    return context.load(conclusionsOf, conference.id);
  }

  @FieldResolver(() => ConclusionsObject, {
    nullable: true,
    description:
      "The conclusions as one document. The secretariat can see the draft, other participants only the published document. Null if there is nothing that the viewer can see.",
  })
  async conclusionsDocument(@Root() { id }: Conference, @Ctx() context: Context): Promise<ConclusionsObject | null> {
    const document = await context.load(documentOf, id);
    const participation = await participationIn(context, id);
    return document && maySeeConclusions(participation, document.conclusions) ? new ConclusionsObject(document) : null;
  }

  @FieldResolver(() => [Recommendation], {
    nullable: true,
    description: `${UNDECIDED} Null unless the viewer belongs to the secretariat.`,
  })
  async undecidedRecommendations(
    @Root() { id }: Conference,
    @Ctx() context: Context,
  ): Promise<Recommendation[] | null> {
    const participation = await participationIn(context, id);
    return participation && mayManage(participation) ? context.load(undecidedOf, id) : null;
  }

  @shareable
  @FieldResolver(() => Date, {
    nullable: true,
    description: "When the conclusions were published to all participants; null before.",
  })
  async conclusionsPublishedAt(@Root() { id }: Conference, @Ctx() context: Context): Promise<Date | null> {
    return (await context.load(conclusionsByConference, id))?.publishedAt ?? null;
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemConclusionsResolver {
  @FieldResolver(() => [Conclusion], {
    description:
      "The published conclusions that come from recommendations under this item, also if these were forwarded to the plenary or merged.",
  })
  async conclusions(@Root() { id, roundTableId }: AgendaItem, @Ctx() context: Context): Promise<Recommendation[]> {
    return conclusionsFrom(context, roundTableId, () => context.load(recommendationsOfItem, id));
  }
}

@Resolver(() => Recommendation)
export class RecommendationConclusionsResolver {
  @FieldResolver(() => [Conclusion], {
    description:
      "The published conclusions that come from this text, also if it was forwarded to the plenary or merged.",
  })
  conclusions(@Root() text: Recommendation, @Ctx() context: Context): Promise<Recommendation[]> {
    return conclusionsFrom(context, text.roundTableId, () => Promise.resolve([text]));
  }
}

/** Returns the published conclusions that come from texts of a round table. Loads the texts only if there are conclusions. */
async function conclusionsFrom(
  context: Context,
  roundTableId: string,
  loadTexts: () => Promise<readonly Recommendation[]>,
): Promise<Recommendation[]> {
  const { conferenceId } = (await context.load(roundTableById, roundTableId))!;
  const conclusions = await context.load(conclusionsOf, conferenceId);
  if (conclusions.length === 0) return [];
  const texts = await loadTexts();
  const lineages = await Promise.all(texts.map((one) => context.load(lineageOf, one.id)));
  const derived = lineages.flatMap(({ descendants }) => descendants.map(({ recommendationId }) => recommendationId));
  const ids = new Set([...texts.map((one) => one.id), ...derived]);
  return conclusions.filter((one) => ids.has(one.id));
}

@Resolver(() => ConclusionsObject)
export class ConclusionsResolver {
  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The preamble in one language; null if it does not exist in that language.",
  })
  preamble(
    @Root() { preambles }: ConclusionsObject,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language." }) locale: Locale,
  ): string | null {
    return preambles.find((one) => one.locale === locale)?.text ?? null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The whole document as adopted, without corrigenda, in one language; null if a recommendation has no conformed translation into that language.",
  })
  text(
    @Root() { document }: ConclusionsObject,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language." }) locale: Locale,
  ): string | null {
    return documentText(document, locale);
  }
}

@Resolver(() => ConclusionsItem)
export class ConclusionsItemResolver {
  @shareable
  @FieldResolver(() => String, {
    description:
      "The title as adopted, without corrigenda, in one language, or the original title if there is no conformed translation.",
  })
  title(@Root() item: ConclusionsItem, @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null): string {
    return titleIn(item, locale);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The text as adopted, without corrigenda, in one language; null if there is no conformed translation into that language.",
  })
  text(
    @Root() { texts, originalLocale }: ConclusionsItem,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
  ): string | null {
    return texts.find((one) => one.locale === (locale ?? originalLocale))?.text ?? null;
  }

  @shareable
  @FieldResolver(() => [ConclusionsParagraph], { description: "The paragraphs, in order." })
  async paragraphs(
    @Root() { versionId, texts, originalLocale }: ConclusionsItem,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<ConclusionsParagraph[]> {
    const language = locale ?? originalLocale;
    const isConformed = texts.some((one) => one.locale === language); // `texts` has no draft translations.
    return paragraphsIn(await context.load(paragraphsOf, versionId), language, isConformed);
  }
}

export function paragraphsIn(
  paragraphs: readonly PlacedParagraph[],
  locale: Locale,
  isConformed: boolean,
): ConclusionsParagraph[] {
  return paragraphs.map(({ kind, level, count, number, texts }) => {
    const text = isConformed ? (texts.find((one) => one.locale === locale)?.text ?? null) : null;
    return { kind, level, label: printedLabel(count, locale, text), number, text };
  });
}

/** The secretariat can see the draft. All participants can see the published document. */
export function maySeeConclusions(
  participation: Participation | null,
  { publishedAt }: Pick<Conclusions, "publishedAt">,
): boolean {
  return participation !== null && (publishedAt !== null || mayManage(participation));
}
