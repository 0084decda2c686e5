import {
  Arg,
  Args,
  ArgsType,
  Ctx,
  Field,
  FieldResolver,
  ID,
  InputType,
  Query,
  registerEnumType,
  Resolver,
  Root,
} from "type-graphql";
import { connectionOf, DATE_CAN_CHANGE, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { Conference } from "../conference/conference.entity.js";
import { OPTIONAL_CONFERENCE } from "../conference/own-conference-ids.js";
import { inRegions, REGION_IDS } from "../round-table/in-regions.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { admittedRoundTables, ownRoundTables } from "../round-table/round-table.loaders.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import { recommendationById } from "./recommendation.loaders.js";

enum RecommendationOrder {
  PROPOSED_AT_ASC = "PROPOSED_AT_ASC",
  PROPOSED_AT_DESC = "PROPOSED_AT_DESC",
}
registerEnumType(RecommendationOrder, {
  name: "RecommendationOrder",
  description: "The order of a list of recommendations.",
  valuesConfig: {
    PROPOSED_AT_ASC: { description: `In the order in which they were proposed. ${DATE_CAN_CHANGE}` },
    PROPOSED_AT_DESC: { description: `The last proposed recommendation first. ${DATE_CAN_CHANGE}` },
  },
});

@InputType({ description: "Selects recommendations of a list." })
export class RecommendationFilter {
  @Field(() => [RecommendationState], { nullable: true, description: "Only recommendations in one of these states." })
  state?: RecommendationState[] | null;

  @Field(() => [ID], REGION_IDS)
  regionIds?: string[] | null;
}

@ArgsType()
class RecommendationPageArgs extends PageArgs {
  @Field(() => RecommendationFilter, {
    nullable: true,
    description: "Which recommendations to return; all if omitted.",
  })
  filterBy?: RecommendationFilter | null;

  @Field(() => RecommendationOrder, {
    defaultValue: RecommendationOrder.PROPOSED_AT_ASC,
    description: "The order of the recommendations.",
  })
  orderBy!: RecommendationOrder;
}

/** The same state as that of the field `state`: what the plenary adopted is ENDORSED. */
const SHOWN_STATE = "CASE WHEN item.state = 'ADOPTED' AND t.kind = 'PLENARY' THEN 'ENDORSED' ELSE item.state END";

const RecommendationConnection = connectionOf(Recommendation, "Recommendation");

@Resolver(() => Conference)
export class ConferenceRecommendationsResolver {
  @FieldResolver(() => RecommendationConnection, {
    description: "The recommendations of all round tables to which the viewer is admitted.",
  })
  async recommendations(
    @Root() conference: Conference,
    @Args(() => RecommendationPageArgs) args: RecommendationPageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Recommendation>> {
    return pageAt(context, await admittedRoundTables(context, conference.id), args);
  }

  @guard(signedIn)
  @Query(() => RecommendationConnection, {
    name: "recommendations",
    description: "The recommendations of all round tables to which the viewer is admitted.",
  })
  async page(
    @Arg("conferenceId", () => ID, OPTIONAL_CONFERENCE) conferenceId: string | null,
    @Args(() => RecommendationPageArgs) args: RecommendationPageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Recommendation>> {
    return pageAt(context, await ownRoundTables(context, conferenceId), args);
  }
}

function pageAt(
  context: Context,
  roundTables: readonly RoundTable[],
  { filterBy, orderBy, ...args }: RecommendationPageArgs,
): Promise<Page<Recommendation>> {
  return loadPage(context, args, {
    name: `Conference.recommendations ${orderBy}`,
    from: `recommendation item JOIN round_table t ON t.id = item.round_table_id
           WHERE t.id = ANY($1) AND item.removed_at IS NULL AND ($2::text[] IS NULL OR ${SHOWN_STATE} = ANY($2))`,
    parameters: [inRegions(roundTables, filterBy?.regionIds).map(({ id }) => id), filterBy?.state ?? null],
    orderBy: "extract(epoch FROM proposed_at)",
    isDescending: orderBy === RecommendationOrder.PROPOSED_AT_DESC,
    byId: recommendationById,
  });
}
