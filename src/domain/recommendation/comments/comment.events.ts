import { Ctx, Field } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../../round-table/round-table-event.js";
import { Comment, type CommentAudience } from "./comment.entity.js";
import { commentById } from "./comment.loaders.js";
import { mayReadComment } from "./comment.policy.js";

/** The payload never has the text, which can be withdrawn. */
@eventInterface("An event about a comment.")
abstract class CommentEvent extends RoundTableEvent<{
  commentId: string;
  recommendationId: string;
  audience: CommentAudience;
}> {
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
