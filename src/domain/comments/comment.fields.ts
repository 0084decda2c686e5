import { Args, Ctx, FieldResolver, ID, Int, Resolver, Root } from "type-graphql";
import { connectionOf, type Page, PageArgs, pageOf, pageRequest } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import {
  delegationById,
  delegationByParticipation,
  participationWithDelegation,
} from "../conference/delegations/delegation.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { currentAnchors } from "./anchor.loaders.js";
import { Comment } from "./comment.entity.js";
import {
  commentById,
  commentCounts,
  firstComments,
  formerDelegationIdOf,
  lastComments,
  latestEditOf,
  publicCommentCounts,
} from "./comment.loaders.js";
import { mayReadComment } from "./comment.policy.js";
import { CommentAnchorState, CommentMention } from "./comment.types.js";
import { MAX_MENTIONS } from "./mentions.rules.js";

const CommentConnection = connectionOf(Comment, "Comment");

@Resolver(() => Comment)
export class CommentResolver {
  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The text in its latest wording; null if the comment was withdrawn.",
  })
  body(@Root() comment: Comment, @Ctx() context: Context): Promise<string> | string | null {
    if (comment.withdrawnAt) return null;
    return comment.editedAt ? context.load(latestEditOf, comment.id).then((edit) => edit!.body) : comment.body;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The quoted words of the paragraph. They stay when the text changes. Null if there are none, or if the comment was withdrawn.",
  })
  quote(@Root() comment: Comment): string | null {
    return comment.withdrawnAt ? null : comment.quote;
  }

  @shareable
  @FieldResolver(() => CommentAnchorState, {
    nullable: true,
    description: "Whether the text still has the paragraph and the quoted words; null without `paragraphId`.",
  })
  anchorState(@Root() comment: Comment, @Ctx() context: Context): Promise<CommentAnchorState> | null {
    return comment.paragraphId ? context.load(currentAnchors, comment.id).then(({ state }) => state) : null;
  }

  @shareable
  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "Where the quoted words begin in the current version of the paragraph in `quoteLocale`, in Unicode code points. It follows them through changes. Null without `quote`, or if they are gone, even if the same words stand elsewhere in the paragraph.",
  })
  currentQuoteStart(@Root() comment: Comment, @Ctx() context: Context): Promise<number | null> | null {
    if (this.quote(comment) === null) return null;
    return context.load(currentAnchors, comment.id).then(({ quoteStart }) => quoteStart);
  }

  @shareable
  @FieldResolver(() => [CommentMention], {
    description: `The first ${MAX_MENTIONS} places where \`body\` names a delegation of the round table after an \`@\`, in order.`,
  })
  mentions(@Root() comment: Comment): CommentMention[] {
    return comment.withdrawnAt ? [] : comment.mentions;
  }

  @shareable
  @FieldResolver(() => Int, { description: "How many delegations support the comment." })
  supportCount(@Root() comment: Comment): number {
    return comment.supporterIds.length;
  }

  @shareable
  @FieldResolver(() => [Delegation], { description: "The delegations that support the comment, the earliest first." })
  supporters(@Root() comment: Comment, @Ctx() context: Context): Promise<Delegation[]> {
    return Promise.all(comment.supporterIds.map(async (id) => (await context.load(delegationById, id))!));
  }

  @shareable
  @FieldResolver(() => Participation, { description: "The person who posted the comment." })
  author(@Root() comment: Comment, @Ctx() context: Context): Promise<Participation> {
    return participationWithDelegation(context, comment.authorId);
  }

  @shareable
  @FieldResolver(() => Delegation, {
    nullable: true,
    description:
      "The delegation of the author. Unlike `author.delegation`, it stays when the person or the whole delegation leaves. Null for staff and for an anonymised author.",
  })
  async delegation(@Root() comment: Comment, @Ctx() context: Context): Promise<Delegation | null> {
    await participationWithDelegation(context, comment.authorId); // shares its statement with `author`
    const current = await context.load(delegationByParticipation, comment.authorId);
    const formerId = current ? null : await context.load(formerDelegationIdOf, comment.id);
    return formerId ? context.load(delegationById, formerId) : current;
  }

  @shareable
  @FieldResolver(() => Comment, {
    nullable: true,
    description:
      "The comment to which this one replies; null if it starts a thread or if the viewer cannot read the other comment.",
  })
  async parent(@Root() comment: Comment, @Ctx() context: Context): Promise<Comment | null> {
    const parent = comment.parentId ? await context.load(commentById, comment.parentId) : null;
    if (!parent) return null;
    return mayReadComment(await viewerRoleIn(context, parent.roundTableId), parent) ? parent : null;
  }

  @shareable
  @FieldResolver(() => ID, { nullable: true, description: "The id of `parent`; null where that is null." })
  async parentId(@Root() comment: Comment, @Ctx() context: Context): Promise<string | null> {
    return (await this.parent(comment, context))?.id ?? null;
  }

  @shareable
  @FieldResolver(() => Recommendation, { description: "The recommendation that the comment is about." })
  async recommendation(@Root() comment: Comment, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, comment.recommendationId))!;
  }
}

/** The field `comments` of a recommendation. */
@Resolver(() => Recommendation)
export class RecommendationCommentsResolver {
  @shareable
  @FieldResolver(() => CommentConnection, {
    description: "The comments, oldest first. Observers get only the public ones.",
  })
  async comments(
    @Root() recommendation: Recommendation,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Comment>> {
    const request = pageRequest(args, "Recommendation.comments");
    const viewerRole = await viewerRoleIn(context, recommendation.roundTableId);
    const key = {
      ...request,
      recommendationId: recommendation.id,
      publicOnly: !viewerRole || viewerRole === "OBSERVER",
    };
    return pageOf(
      await context.load(request.fromEnd ? lastComments : firstComments, key),
      request,
      (row) => row.id,
      () => context.load(key.publicOnly ? publicCommentCounts : commentCounts, recommendation.id),
    );
  }
}
