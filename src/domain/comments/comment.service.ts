import type { EntityManager } from "typeorm";
import { type AuditRow, auditRowOf, toAuditRow } from "../../event-log/audit-rows.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { columnsOf, inOneRoundTrip, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import type { Written } from "../../platform/database/written.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { NoticeKind } from "../notices/notice.entity.js";
import { notifyDelegations } from "../notices/notify-about-corrections.js";
import { notifyAboutComment } from "../notices/notify.js";
import { refuseViewer } from "../refusals.js";
import { shownRecommendationById } from "../recommendation/recommendation.loaders.js";
import { requireSeen } from "../require-seen.js";
import { viewerRoleOf } from "../round-table/admission.policy.js";
import { lockRoundTable, requireNotOver } from "../round-table/access.js";
import { readPresenceCheck, withCheckIn } from "../round-table/attendance/automatic-check-in.js";
import { limitRate } from "../round-table/limit-rate.js";
import { forgetTranslations } from "../translation/stored-translations.js";
import { Comment, CommentAudience } from "./comment.entity.js";
import { aboutComment, CommentEditedEvent, CommentPostedEvent, CommentWithdrawnEvent } from "./comment.events.js";
import { latestEditOf } from "./comment.loaders.js";
import type { EditCommentInput, PostCommentInput } from "./comment.inputs.js";
import { mayComment, mayEditComment, mayReadComment, mayWithdrawComment } from "./comment.policy.js";
import { COMMENT_EDIT_ROWS, COMMENT_ROWS } from "./comment.audit.js";
import { authorsInThread, checkAnchor, delegationIdsIn, readAnchor, readMentions } from "./comment-references.js";
import { lockComment, lockCommentsOf, requireNotWithdrawn } from "./lock-comment.js";

const MAX_BODY_LENGTH = 5_000;

/**
 * Posts, edits and withdraws comments on recommendations. The methods follow the pattern of every mutation. In one
 * transaction they lock the round table, check what the viewer may do, write, and publish an event.
 */
export class CommentService {
  /** `rate`: how many comments a delegation can post or edit at a round table in ten minutes. */
  constructor(
    private readonly transactions: Transactions,
    private readonly rate: number,
  ) {}

  /** Posts a comment or a reply. */
  post(viewer: Viewer, input: PostCommentInput): Promise<Comment> {
    return withCheckIn(this.transactions, viewer, () => this.write(viewer, input));
  }

  private async write(viewer: Viewer, input: PostCommentInput): Promise<Comment> {
    const recommendationId = requireId(input.recommendationId);
    const parentId = input.parentId ? requireId(input.parentId) : null;
    const body = requireText("body", input.body, MAX_BODY_LENGTH);
    const audience = input.audience ?? CommentAudience.BODY;
    const locale = input.locale ?? null;
    const anchor = readAnchor(input);
    return this.transactions.run(viewer, async (tx) => {
      const recommendation = await findIn(tx, shownRecommendationById, recommendationId);
      if (!recommendation) return refuse(new NotFound());
      const { roundTable, admission } = await lockRoundTable(tx, viewer, recommendation.roundTableId);
      const delegationId = admission.seat?.delegationId;
      const [, requirePresent] = await inOneRoundTrip([
        lockCommentsOf(tx, recommendationId),
        readPresenceCheck(tx, roundTable.id, delegationId ? [delegationId] : []),
      ]);
      if (!mayComment(admission)) refuseViewer("OBSERVERS_EXCLUDED", "Observers cannot post comments.");
      requireNotOver(roundTable);
      const parent = parentId ? await tx.findOneBy(Comment, { id: parentId, recommendationId }) : null;
      if (parentId && (!parent || !mayReadComment(viewerRoleOf(admission), parent))) return refuse(new NotFound());
      const quoteLocale = anchor && (await checkAnchor(tx, recommendationId, anchor, locale));
      const mentions = await readMentions(tx, roundTable.id, body);

      const [, { comment, auditRow }] = await inOneRoundTrip([
        limitRate(tx, admission, "comments", this.rate),
        insertComment(tx, {
          id: uuidv7(),
          roundTableId: roundTable.id,
          recommendationId,
          parentId: parent && (parent.parentId ?? parent.id),
          authorId: admission.participationId,
          body,
          audience,
          locale,
          ...anchor,
          quoteLocale,
          mentions,
        }),
      ]);
      if (delegationId) requirePresent({ delegationId, admission });
      const repliedToIds = comment.parentId ? await authorsInThread(tx, recommendationId, comment.parentId) : [];
      await notify(tx, comment, comment.notifiedDelegationIds, repliedToIds);
      tx.publish(CommentPostedEvent, roundTable.id, aboutComment(comment), { record: { comment: [auditRow] } });
      return comment;
    });
  }

  /** Adds a new wording, and tells the delegations that support the comment. Sending the current wording again changes nothing. */
  async edit(viewer: Viewer, input: EditCommentInput): Promise<Comment> {
    const id = requireId(input.commentId);
    const body = requireText("body", input.body, MAX_BODY_LENGTH);
    return this.transactions.run(viewer, async (tx) => {
      const { comment, roundTable, admission } = await lockComment(tx, viewer, id);
      if (!mayEditComment(admission, comment)) refuseViewer("OWN_COMMENTS_ONLY");
      requireNotOver(roundTable);
      requireNotWithdrawn(comment);
      const latest = await findIn(tx, latestEditOf, id);
      const locale = input.locale ?? comment.locale;
      const { body: current } = latest ?? comment;
      const hasNewWords = body !== current;
      if (!hasNewWords && locale === comment.locale) return comment;
      const refusal = { reason: "COMMENT_EDITED", state: "EDITED" } as const;
      requireSeen({
        field: "expectedBody",
        sent: input.expectedBody,
        ifOmitted: current,
        current,
        refusal,
        objects: [comment],
      });
      await limitRate(tx, admission, "comments", this.rate);

      const mentions = await readMentions(tx, roundTable.id, body);
      const newlyMentioned = delegationIdsIn(mentions).filter((one) => !comment.notifiedDelegationIds.includes(one));
      const editId = uuidv7();
      await tx.query(
        `WITH edit AS (
           INSERT INTO comment_edit (id, comment_id, number, body, edited_at) VALUES ($2, $1, $3, $4, clock_timestamp())
           RETURNING edited_at
         )
         UPDATE comment SET edited_at = edit.edited_at, locale = $5, mentions = $6,
           notified_delegation_ids = notified_delegation_ids || $7::uuid[]
         FROM edit WHERE id = $1`,
        [id, editId, (latest?.number ?? 0) + 1, body, locale, JSON.stringify(mentions), newlyMentioned],
      );
      await tx.audit(COMMENT_EDIT_ROWS, { id: editId });
      await notify(tx, comment, newlyMentioned, []);
      await notifyDelegations(tx, hasNewWords ? comment.supporterIds : [], admission.participationId, {
        kind: NoticeKind.COMMENT_EDITED,
        roundTableId: roundTable.id,
        commentId: id,
      });
      tx.publish(CommentEditedEvent, roundTable.id, aboutComment(comment));
      return tx.findOneByOrFail(Comment, { id });
    });
  }

  /**
   * Withdraws a comment. The row stays, so that replies keep their context, but clients no longer get the text, not
   * even when they receive old events again. Safe to repeat.
   */
  async withdraw(viewer: Viewer, commentId: string): Promise<Comment> {
    const id = requireId(commentId);
    return this.transactions.run(viewer, async (tx) => {
      const { comment, admission } = await lockComment(tx, viewer, id);
      if (!mayWithdrawComment(admission, comment)) refuseViewer("AUTHOR_ONLY");
      if (comment.withdrawnAt) return comment;

      await withdrawComment(tx, comment);
      return tx.findOneByOrFail(Comment, { id });
    });
  }
}

export async function withdrawComment(tx: Transaction, comment: Comment): Promise<void> {
  await tx.query("UPDATE comment SET withdrawn_at = clock_timestamp() WHERE id = $1", [comment.id]);
  await forgetTranslations(tx, comment.roundTableId, [comment.id]);
  tx.publish(CommentWithdrawnEvent, comment.roundTableId, aboutComment(comment));
}

/** Costs no statement if there is nobody to tell. */
function notify(
  tx: EntityManager,
  { id: commentId, roundTableId, audience, authorId }: Comment,
  mentionedDelegationIds: readonly string[],
  repliedToIds: readonly string[],
): Promise<void> {
  return notifyAboutComment(tx, { roundTableId, commentId, audience, authorId, mentionedDelegationIds, repliedToIds });
}

type NewComment = Written<
  Comment,
  "id" | "roundTableId" | "recommendationId" | "parentId" | "authorId" | "body" | "audience" | "locale" | "mentions",
  "paragraphId" | "quote" | "quoteLocale" | "quoteStart"
>;

async function insertComment(
  tx: EntityManager,
  comment: NewComment,
): Promise<{ comment: Comment; auditRow: AuditRow }> {
  const [row] = await queryPrepared<{ audit_row: AuditRow }>(
    tx,
    "insert_comment",
    `INSERT INTO comment (id, round_table_id, recommendation_id, parent_id, author_id, body, audience, locale,
       paragraph_id, quote, quote_locale, quote_start, mentions, notified_delegation_ids)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
     RETURNING ${columnsOf(tx, Comment, "comment")}, ${auditRowOf(COMMENT_ROWS)} AS audit_row`,
    [
      comment.id,
      comment.roundTableId,
      comment.recommendationId,
      comment.parentId,
      comment.authorId,
      comment.body,
      comment.audience,
      comment.locale,
      comment.paragraphId,
      comment.quote,
      comment.quoteLocale,
      comment.quoteStart,
      JSON.stringify(comment.mentions),
      delegationIdsIn(comment.mentions),
    ],
  );
  return { comment: toEntity(tx, Comment, row!), auditRow: toAuditRow(row!.audit_row, COMMENT_ROWS.hidden) };
}
