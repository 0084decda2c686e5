import { Ctx, Field } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { actorForNobody } from "../round-table/actor.policy.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { Comment, type CommentAudience } from "./comment.entity.js";
import { commentById } from "./comment.loaders.js";
import { mayReadComment } from "./comment.policy.js";

type AboutComment = {
  commentId: string;
  recommendationId: string;
  /** Filters need it, to hide from observers which text an internal comment is about. */
  audience: CommentAudience;
};

/** Returns the part of the payload that all events about a comment have. */
export function aboutComment({ id, recommendationId, audience }: Comment): AboutComment {
  return { commentId: id, recommendationId, audience };
}

/** The payload never has the text, which can be withdrawn. */
@eventInterface("An event about a comment.")
abstract class CommentEvent<Own extends Payload = NoPayload> extends RoundTableEvent<AboutComment & Own> {
  @Field(() => Comment, {
    nullable: true,
    description: "The comment in its current state; null for observers, unless the comment is public.",
  })
  comment(@Ctx() context: Context): Promise<Comment | null> {
    return visibleComment(context, this.payload.commentId);
  }
}

@roundTableEvent("COMMENT_POSTED", actorForReadersOfComment, "A comment was posted.")
export class CommentPostedEvent extends CommentEvent {}

@roundTableEvent("COMMENT_WITHDRAWN", actorForReadersOfComment, "A comment was withdrawn.")
export class CommentWithdrawnEvent extends CommentEvent {}

@roundTableEvent("COMMENT_EDITED", actorForReadersOfComment, "A comment was edited by its author.")
export class CommentEditedEvent extends CommentEvent {}

@roundTableEvent("COMMENT_SUPPORT_CHANGED", actorForNobody, "A delegation gave or took back its support of a comment.")
export class CommentSupportChangedEvent extends CommentEvent<{ delegationId: string; isSupported: boolean }> {}

@roundTableEvent("COMMENT_RESOLVED", actorForNobody, "The thread that a comment begins was resolved.")
export class CommentResolvedEvent extends CommentEvent {}

@roundTableEvent("COMMENT_REOPENED", actorForNobody, "The thread that a comment begins was reopened.")
export class CommentReopenedEvent extends CommentEvent {}

/** Returns the comment, or null if the viewer may not read it. */
async function visibleComment(context: Context, commentId: string): Promise<Comment | null> {
  const comment = await context.load(commentById, commentId);
  return comment && mayReadComment(await viewerRoleIn(context, comment.roundTableId), comment) ? comment : null;
}

async function actorForReadersOfComment(
  context: Context,
  { payload }: { readonly payload: { commentId: string } },
): Promise<boolean> {
  return (await visibleComment(context, payload.commentId)) !== null;
}
