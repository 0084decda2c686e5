import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, ID, Resolver, Root, Subscription } from "type-graphql";
import { LiveQuerySource, type LiveQueryTerms, type ObjectTerms } from "../../event-log/live-queries/source.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayRead } from "../conference/conference.policy.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { shownRecommendationById } from "../recommendation/recommendation.loaders.js";
import { attributesAt, signedInOrCohort, viewerRoleIn } from "../round-table/admission.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { conferenceScope } from "./conference-scope.js";
import { FeedService, nothingToSubscribeTo } from "./feed.service.js";
import { changeRule } from "./frequent-events.js";
import { MyRoundTable, type MyVote } from "./my-round-table.types.js";
import { ownVotesAt } from "./own-votes.js";
import { readTopics } from "./read-topics.js";
import { adviceFor } from "./refused-fields.rules.js";
import { changeRuleFor } from "./text-changes.js";

interface Start<Argument extends string = "id"> {
  readonly args: Readonly<Record<Argument, string>>;
  readonly context: Context;
  readonly info: GraphQLResolveInfo;
}

@Resolver()
export class LiveQueriesResolver {
  @guard(signedInOrCohort)
  @Subscription(() => MyRoundTable, {
    description:
      "The round table where the viewer is, with the own delegation's votes: at once, whenever they change, and when the viewer moves, as in a split and its return. Results are always whole, and paced like those of `liveRoundTable`. A lost admission or a closed round table moves the viewer, and does not end the subscription. After an interruption, just subscribe again. Fails with NOT_FOUND if the viewer does not take part in the conference, and with BAD_USER_INPUT if a field cannot be live.",
    subscribe: ({ args, context, info }: Start<"conferenceId">) => followViewer(context, args.conferenceId, info),
  })
  async liveMyRoundTable(
    @Arg("conferenceId", () => ID, { description: "The conference." }) _conferenceId: string,
    @Root() root: { readonly own: readonly MyVote[] | null } | undefined,
    @Ctx() context: Context,
  ): Promise<MyRoundTable> {
    // A cohort executes the round table, and each follower only its votes.
    const id = context.attributes?.["roundTableId"];
    return { roundTable: id ? await context.load(roundTableById, id) : null, myVotes: root?.own ?? [] };
  }

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => RoundTable, {
    description:
      "The selected fields of a round table, at once and again whenever they change: agenda, presence, speakers, ideas, priorities, polls, texts, comments, ballots, motions and tallies. At most five results a second are sent, large ones less often unless the client takes patches, and a slow client receives only the newest. Fails with BAD_USER_INPUT if a field cannot be live, such as `myVote`; the message says what to use instead. Fails with NOT_FOUND if the viewer is not admitted, and ends with REVOKED when the admission ends.",
    subscribe: ({ args, context, info }: Start) => {
      const objectId = args.id.toLowerCase();
      return follow(context, objectId, { objectId, info, changeRule, adviceFor, pacesWholeResults: true });
    },
  })
  async liveRoundTable(
    @Arg("id", () => ID, { description: "The round table." }) id: string,
    @Ctx() context: Context,
  ): Promise<RoundTable> {
    if (!(await viewerRoleIn(context, id.toLowerCase()))) throw nothingToSubscribeTo();
    return (await context.load(roundTableById, id.toLowerCase()))!;
  }

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => Recommendation, {
    description:
      "The selected fields of a recommendation, at once and again whenever they change. A slow client receives only the newest result. Fields that `liveRoundTable` refuses can take 30 seconds to change. Fails with BAD_USER_INPUT if a field depends on the viewer, such as `unreadCommentCount`, and with NOT_FOUND if the query `recommendation` would return null, also when the text is removed later. Ends with REVOKED when the admission ends.",
    subscribe: async ({ args, context, info }: Start) => {
      const { id, roundTableId } = await requireText(args.id, context);
      return follow(context, roundTableId, { objectId: id, info, changeRule: changeRuleFor(id) });
    },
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

async function follow(
  context: Context,
  roundTableId: string,
  terms: Omit<LiveQueryTerms, "grant" | "attributesOf" | "readTopics">,
): Promise<LiveQuerySource> {
  const object = await termsAt(context, roundTableId);
  if (!object) throw nothingToSubscribeTo();
  return new LiveQuerySource({ ...object, ...terms });
}

async function followViewer(context: Context, id: string, info: GraphQLResolveInfo): Promise<LiveQuerySource> {
  const conferenceId = id.toLowerCase();
  if (!isUuid(id) || !mayRead(await participationIn(context, conferenceId))) throw nothingToSubscribeTo();
  return new LiveQuerySource({
    info,
    changeRule,
    adviceFor,
    accountId: viewerOf(context).accountId,
    scope: conferenceScope(conferenceId),
    objectField: "roundTable",
    termsAt: async (roundTableId) => {
      const object = await termsAt(context, roundTableId);
      return object && { ...object, own: ownVotesAt(roundTableId) };
    },
  });
}

/** Returns null if the viewer is not admitted. */
async function termsAt(context: Context, roundTableId: string): Promise<ObjectTerms | null> {
  const grant = await context.services.get(FeedService).grantAfter(viewerOf(context), roundTableId, null);
  if (!grant) return null;
  return {
    grant,
    objectId: roundTableId,
    attributesOf: (viewer) => attributesAt(viewer, roundTableId),
    readTopics: (tx) => readTopics(tx, roundTableId),
  };
}

async function requireText(id: string, context: Context): Promise<Recommendation> {
  const text = isUuid(id) ? await context.load(shownRecommendationById, id.toLowerCase()) : null;
  if (!text) throw nothingToSubscribeTo();
  return text;
}
