import { Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import { haveOtherFigures } from "../../../common/figures/other-figures.js";
import type { Context } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Region } from "../conference/regions/region.entity.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { paragraphsOf, recommendationById, versionsOf } from "../recommendation/recommendation.loaders.js";
import { hasSameWords } from "../recommendation/translations/same-words.rules.js";
import { loadRegionOf } from "../round-table/load-region.js";
import { LineageRelation } from "./lineage.enums.js";
import { lineageOf, paragraphOriginsOf } from "./lineage.loaders.js";

@ObjectType({ description: "Two wordings of one paragraph that a merge has left for the plenary to decide between." })
@guard(inherited)
@shareable
class MergeDifference {
  @Field(() => [Region], {
    description:
      "The `originRegions` of the merged texts whose wording the new text was given. Empty if the paragraph has been reworded since.",
  })
  keptRegions!: Region[];
  @Field(() => [Region], { description: "The `originRegions` of those that had the wording of the amendment." })
  proposedRegions!: Region[];
  @Field(() => Boolean, { description: "Whether the two wordings differ in a figure or a unit of time." })
  hasOtherFigures!: boolean;
}

/** Forwarding makes the region of a text known in the plenary, so unlike `lineage`, these are the same for all viewers. */
@Resolver(() => Recommendation)
export class RecommendationOriginResolver {
  @shareable
  @FieldResolver(() => [Region], {
    description: "The regions that have forwarded it, or the texts from which it was merged; each once.",
  })
  originRegions(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<Region[]> {
    return regionsOf(context, [id]);
  }

  @shareable
  @FieldResolver(() => Boolean, { description: "Whether `mergeRecommendations` has created it." })
  async isFromMerge(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<boolean> {
    return (await sourceIdsOf(context, id)).length > 0;
  }
}

@Resolver(() => Amendment)
export class MergeDifferenceResolver {
  @shareable
  @FieldResolver(() => MergeDifference, {
    nullable: true,
    description: "Where the two wordings come from, if it is one of the `alternatives` of a merge; otherwise null.",
  })
  async mergeDifference(@Root() amendment: Amendment, @Ctx() context: Context): Promise<MergeDifference | null> {
    const { recommendationId, paragraphId, text: proposed } = amendment;
    const text = (await context.load(recommendationById, recommendationId))!;
    // Both have the time of the transaction that created them.
    if (text.proposedAt.getTime() !== amendment.proposedAt.getTime()) return null;
    const sourceIds = await sourceIdsOf(context, recommendationId);
    if (sourceIds.length === 0) return null;
    const versions = await context.load(versionsOf, recommendationId);
    const first = versions.find(({ number }) => number === 1)!;
    const base = versions.find(({ number }) => number === amendment.baseVersion)!;
    const locale = first.originalLocale;
    const kept = (await wordingsOf(context, first.id, locale)).get(paragraphId!)!;
    const origins = (await context.load(paragraphOriginsOf, paragraphId!)).filter(({ depth }) => depth === 1);
    const proposerIds: string[] = [];
    for (const id of sourceIds) {
      const last = (await context.load(versionsOf, id)).reduce((a, b) => (a.number > b.number ? a : b));
      const wordings = [...(await wordingsOf(context, last.id, locale))];
      const others = wordings.filter(([own]) => origins.every((origin) => origin.paragraphId !== own));
      if (others.some(([, words]) => hasSameWords(words, proposed!))) proposerIds.push(id);
    }
    const isReworded = (await wordingsOf(context, base.id, locale)).get(paragraphId!) !== kept;
    const keeperIds = isReworded ? [] : origins.map((origin) => origin.recommendationId);
    return {
      keptRegions: await regionsOf(context, keeperIds),
      proposedRegions: await regionsOf(context, proposerIds),
      hasOtherFigures: haveOtherFigures(kept, proposed!, locale),
    };
  }
}

async function sourceIdsOf(context: Context, id: string): Promise<string[]> {
  const { ancestors } = await context.load(lineageOf, id);
  const sources = ancestors.filter(({ depth, relation }) => depth === 1 && relation === LineageRelation.MERGED);
  return sources.map(({ recommendationId }) => recommendationId);
}

async function regionsOf(context: Context, ids: readonly string[]): Promise<Region[]> {
  const lineages = await Promise.all(ids.map((id) => context.load(lineageOf, id)));
  const steps = lineages.flatMap(({ ancestors }) => ancestors);
  const forwarded = steps.filter(({ relation }) => relation === LineageRelation.FORWARDED);
  const regions = await Promise.all(forwarded.map(({ roundTableId }) => loadRegionOf(context, roundTableId)));
  return [...new Map(regions.flatMap((region) => (region ? [[region.id, region] as const] : []))).values()];
}

/** Returns the words of each paragraph of a version, by its id. */
async function wordingsOf(context: Context, versionId: string, locale: Locale): Promise<Map<string, string>> {
  const paragraphs = await context.load(paragraphsOf, versionId);
  return new Map(
    paragraphs.map(({ paragraphId, texts }) => [paragraphId, texts.find((one) => one.locale === locale)?.text ?? ""]),
  );
}
