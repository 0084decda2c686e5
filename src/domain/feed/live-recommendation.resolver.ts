import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, ID, Resolver, Subscription } from "type-graphql";
import { LiveQuerySource } from "../../event-log/live-queries/source.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { shownRecommendationById } from "../recommendation/recommendation.loaders.js";
import { attributesAt, signedInOrCohort, viewerRoleIn } from "../round-table/admission.policy.js";
import { FeedService, nothingToSubscribeTo } from "./feed.service.js";
import { changeRuleFor } from "./text-changes.js";

@Resolver()
export class LiveRecommendationResolver {
  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => Recommendation, {
    description:
      "The selected fields of a recommendation, at once and again whenever they change. A slow client receives only the newest result. Single votes, and changes without an event, can take 30 seconds to appear. Fails with BAD_USER_INPUT if a field depends on the viewer, such as `unreadCommentCount`, and with NOT_FOUND if the query `recommendation` would return null, also when the text is removed later. Ends with REVOKED when the admission ends.",
    subscribe: ({ args, context, info }: { args: { id: string }; context: Context; info: GraphQLResolveInfo }) =>
      follow(args.id, context, info),
  })
  async liveRecommendation(
    @Arg("id", () => ID, { description: "The recommendation." }) id: string,
    @Ctx() context: Context,
  ): Promise<Recommendation> {
    const text = await requireText(id, context);
    if (!(await viewerRoleIn(context, text.roundTableId))) throw nothingToSubscribeTo();
    return text;
  }
}

async function follow(id: string, context: Context, info: GraphQLResolveInfo): Promise<LiveQuerySource> {
  const { id: objectId, roundTableId } = await requireText(id, context);
  const grant = await context.services.get(FeedService).grantAfter(viewerOf(context), roundTableId, null);
  if (!grant) throw nothingToSubscribeTo();
  return new LiveQuerySource({
    grant,
    objectId,
    info,
    changeRule: changeRuleFor(objectId),
    attributesOf: (viewer) => attributesAt(viewer, roundTableId),
  });
}

async function requireText(id: string, context: Context): Promise<Recommendation> {
  const text = isUuid(id) ? await context.load(shownRecommendationById, id.toLowerCase()) : null;
  if (!text) throw nothingToSubscribeTo();
  return text;
}
