import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { mayReadTextOf } from "../recommendation/recommendation.policy.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { CommentEdit } from "./comment-edit.entity.js";
import { CommentReactionMutations } from "./comment-reaction.mutations.js";
import { CommentReactionService } from "./comment-reaction.service.js";
import { Comment } from "./comment.entity.js";
import * as commentEvents from "./comment.events.js";
import { CommentResolver, RecommendationCommentsResolver } from "./comment.fields.js";
import { commentById } from "./comment.loaders.js";
import { CommentMutations } from "./comment.mutations.js";
import { mayReadComment } from "./comment.policy.js";
import { CommentService } from "./comment.service.js";
import { FocusCommentsResolver } from "./focus-comments.fields.js";
import { UnreadCommentsResolver } from "./unread-comments.fields.js";

/** Threads have one level. The audit trail records each wording as a salted hash. */
export const commentsModule: DomainModule = {
  entities: [Comment, CommentEdit],
  events: [commentEvents],
  nodes: {
    comment: reachable(
      commentById,
      async (context, comment) =>
        mayReadComment(await viewerRoleIn(context, comment.roundTableId), comment) && mayReadTextOf(context, comment),
    ),
  },
  create: ({ transactions, commentRate }) => ({
    resolvers: [
      new CommentMutations(new CommentService(transactions, commentRate)),
      new CommentReactionMutations(new CommentReactionService(transactions)),
      new UnreadCommentsResolver(),
      new CommentResolver(),
      new RecommendationCommentsResolver(),
      new FocusCommentsResolver(),
    ],
  }),
};
