import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, Field, FieldResolver, ID, Info, ObjectType, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { shareableFor } from "../../platform/graphql/read-plan.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { QUOTAS } from "../quotas.rules.js";
import { attributesAt, viewerRoleIn } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { inRegions } from "../round-table/in-regions.js";
import { agendaItemById, roundTableById } from "../round-table/round-table.loaders.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { RecommendationFilter } from "./recommendation-list.fields.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import {
  shownRecommendationById,
  recommendationsAt,
  recommendationsOfItem,
  textsOf,
  versionsOf,
} from "./recommendation.loaders.js";
import {
  Conformity,
  type RecommendationText,
  RecommendationVersion,
} from "./versions/recommendation-version.entity.js";

@ObjectType({ description: "A text in one language." })
@guard(inherited)
@shareable
export class LocalizedText {
  @Field(() => Locale, { description: "The language." })
  locale: Locale;
  @Field(() => String, { description: "The text." })
  text: string;
  @Field(() => Conformity, { description: "How reliable the text in this language is." })
  conformity: Conformity;
  constructor(row: RecommendationText) {
    this.locale = row.locale;
    this.text = row.text;
    this.conformity = row.conformity;
  }
}

@Resolver(() => Recommendation)
export class RecommendationResolver {
  @guard(signedIn)
  @shareableFor(async (context, id) => {
    const found = await context.load(shownRecommendationById, id);
    return found && attributesAt(context, found.roundTableId);
  })
  @Query(() => Recommendation, {
    nullable: true,
    description:
      "A recommendation; null if it does not exist, was removed, or the viewer is not admitted to its round table.",
  })
  async recommendation(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<Recommendation | null> {
    const found = isUuid(id) ? await context.load(shownRecommendationById, id.toLowerCase()) : null;
    return found && (await viewerRoleIn(context, found.roundTableId)) ? found : null;
  }

  @shareable
  @FieldResolver(() => RoundTable, { description: "The round table that considers it." })
  async roundTable(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<RoundTable> {
    return (await context.load(roundTableById, recommendation.roundTableId))!;
  }

  @shareable
  @FieldResolver(() => RecommendationState, {
    description: "The current state. A recommendation that the plenary adopted is ENDORSED.",
  })
  async state(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<RecommendationState> {
    if (recommendation.state !== RecommendationState.ADOPTED) return recommendation.state;
    return shownState(recommendation.state, (await context.load(roundTableById, recommendation.roundTableId))!.kind);
  }

  @shareable
  @FieldResolver(() => AgendaItem, { description: "The agenda item under which it was proposed." })
  async agendaItem(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<AgendaItem> {
    return (await context.load(agendaItemById, recommendation.agendaItemId))!;
  }

  @shareable
  @FieldResolver(() => Delegation, {
    description:
      'The delegation that proposed it. For a chair\'s text, an observer with the organisation "Chair", which has no seat and is in no list.',
  })
  async proposedBy(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, recommendation.proposedById))!;
  }

  @shareable
  @FieldResolver(() => RecommendationVersion, { description: "The current version." })
  async currentVersion(
    @Root() recommendation: Recommendation,
    @Ctx() context: Context,
  ): Promise<RecommendationVersion> {
    const versions = await context.load(versionsOf, recommendation.id);
    return versions.find((version) => version.number === recommendation.currentVersion) ?? versions.at(-1)!;
  }

  @shareable
  @FieldResolver(() => [RecommendationVersion], {
    description: "All versions, oldest first. Sponsors can create up to 100, and each adopted amendment adds one.",
  })
  versions(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<RecommendationVersion[]> {
    return context.load(versionsOf, recommendation.id);
  }
}

@Resolver(() => RecommendationVersion)
export class RecommendationVersionResolver {
  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The text in one language; null if there is no complete translation into that language.",
  })
  async text(
    @Root() version: RecommendationVersion,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string | null> {
    const texts = await context.load(textsOf, version.id);
    return texts.find((text) => text.locale === (locale ?? version.originalLocale))?.text ?? null;
  }

  @shareable
  @FieldResolver(() => [LocalizedText], { description: "The text in all languages in which it is complete." })
  async texts(@Root() version: RecommendationVersion, @Ctx() context: Context): Promise<LocalizedText[]> {
    return (await context.load(textsOf, version.id)).map((row) => new LocalizedText(row));
  }
}

/** The field `recommendations` of an agenda item. */
@Resolver(() => AgendaItem)
export class AgendaItemRecommendationsResolver {
  @shareable
  @FieldResolver(() => [Recommendation], {
    description: `The recommendations under this agenda item, in the order of their symbols. A round table has at most ${QUOTAS.textsWithForwarded}.`,
  })
  async recommendations(
    @Root() item: AgendaItem,
    @Arg("filterBy", () => RecommendationFilter, {
      nullable: true,
      description: "Which recommendations to return; all if omitted.",
    })
    filterBy: RecommendationFilter | null,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<Recommendation[]> {
    return applyFilter(await context.load(recommendationsOfItem, item.id), item.roundTableId, filterBy, context, info);
  }
}

@Resolver(() => RoundTable)
export class RoundTableRecommendationsResolver {
  @shareable
  @FieldResolver(() => [Recommendation], {
    description: `The recommendations under all its agenda items, in the order of their symbols; at most ${QUOTAS.textsWithForwarded}.`,
  })
  async recommendations(
    @Root() roundTable: RoundTable,
    @Arg("filterBy", () => RecommendationFilter, {
      nullable: true,
      description: "Which recommendations to return; all if omitted.",
    })
    filterBy: RecommendationFilter | null,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<Recommendation[]> {
    return applyFilter(await context.load(recommendationsAt, roundTable.id), roundTable.id, filterBy, context, info);
  }
}

/** Filters recommendations of one round table. */
async function applyFilter(
  all: Recommendation[],
  roundTableId: string,
  filter: RecommendationFilter | null,
  context: Context,
  info: GraphQLResolveInfo,
): Promise<Recommendation[]> {
  if (!filter) return all;
  // A long filter costs time even if it matches nothing.
  context.rows.charge((filter.state?.length ?? 0) + (filter.regionIds?.length ?? 0), info);
  const [roundTable] = inRegions([(await context.load(roundTableById, roundTableId))!], filter.regionIds);
  if (!roundTable) return [];
  const states = filter.state && new Set(filter.state);
  return states ? all.filter(({ state }) => states.has(shownState(state, roundTable.kind))) : all;
}

function shownState(stored: RecommendationState, kind: RoundTableKind): RecommendationState {
  return stored === RecommendationState.ADOPTED && kind === RoundTableKind.PLENARY
    ? RecommendationState.ENDORSED
    : stored;
}
