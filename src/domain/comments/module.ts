import type { DomainModule } from "../domain-module.js";
import { CommentEdit } from "./comment-edit.entity.js";
import { CommentReactionMutations } from "./comment-reaction.mutations.js";
import { CommentReactionService } from "./comment-reaction.service.js";
import { Comment } from "./comment.entity.js";
import * as commentEvents from "./comment.events.js";
import { CommentResolver, RecommendationCommentsResolver } from "./comment.fields.js";
import { CommentMutations } from "./comment.mutations.js";
import { CommentService } from "./comment.service.js";
import { UnreadCommentsResolver } from "./unread-comments.fields.js";

/** Threads have one level. The audit trail records each wording as a salted hash. */
export const commentsModule: DomainModule = {
  entities: [Comment, CommentEdit],
  events: [commentEvents],
  create: ({ transactions, commentRate }) => ({
    resolvers: [
      new CommentMutations(new CommentService(transactions, commentRate)),
      new CommentReactionMutations(new CommentReactionService(transactions)),
      new UnreadCommentsResolver(),
      new CommentResolver(),
      new RecommendationCommentsResolver(),
    ],
  }),
};
