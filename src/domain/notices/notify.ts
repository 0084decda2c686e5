/**
 * Writes notices in the transaction of their cause. They are rows and nothing else: no event, no counter and no lock on a person.
 * Call these functions after the subject of the notice is written.
 */
import type { EntityManager } from "typeorm";
import type { Amendment } from "../recommendation/amendments/amendment.entity.js";
import type { CommentAudience } from "../comments/comment.entity.js";
import type { Announcement } from "./announcement.entity.js";
import { type Notice, NoticeKind } from "./notice.entity.js";
import { IS_PERSON, readsComment } from "./notice.policy.js";
import { addNotices, findPeople, insertNotices, membersOf } from "./write-notices.js";

export interface NewComment {
  readonly roundTableId: string;
  readonly commentId: string;
  readonly audience: CommentAudience;
  /** A participation. */
  readonly authorId: string;
  readonly mentionedDelegationIds: readonly string[];
  /** Participations. */
  readonly repliedToIds: readonly string[];
}

/** Tells the people whom a comment mentions or replies to. Each gets one notice, also if this is called again after an edit. */
export async function notifyAboutComment(tx: EntityManager, comment: NewComment): Promise<void> {
  const { roundTableId, commentId, audience, authorId, mentionedDelegationIds, repliedToIds } = comment;
  if (mentionedDelegationIds.length === 0 && repliedToIds.length === 0) return;
  const condition = `me.id = ANY($2::uuid[] || ${membersOf("$1::uuid[]")}) AND me.id <> $3 AND ${readsComment("$4::uuid", "$5::text")}`;
  const people = await findPeople(tx, condition, [
    mentionedDelegationIds,
    repliedToIds,
    authorId,
    roundTableId,
    audience,
  ]);
  await addNotices(
    tx,
    people.map(({ participationId, delegationId }) =>
      repliedToIds.includes(participationId)
        ? { participationId, kind: NoticeKind.REPLY, roundTableId, commentId }
        : { participationId, kind: NoticeKind.MENTION, roundTableId, commentId, delegationId },
    ),
  );
}

/** Tells the people of the delegations that propose or sponsor the amended text. */
export async function notifyAboutAmendment(tx: EntityManager, amendment: Amendment): Promise<void> {
  const { id: amendmentId, recommendationId, roundTableId, submittedById } = amendment;
  const sponsors = `ARRAY(SELECT delegation_id FROM sponsorship WHERE recommendation_id = $1 AND withdrawn_at IS NULL
                          UNION SELECT proposed_by_id FROM recommendation WHERE id = $1)`;
  const condition = `me.id = ANY(${membersOf(sponsors)}) AND me.id IS DISTINCT FROM $2 AND $3 = ANY(rights.admitted)`;
  const people = await findPeople(tx, condition, [recommendationId, submittedById, roundTableId]);
  await addNotices(
    tx,
    people.map((person) => ({ ...person, kind: NoticeKind.AMENDMENT, roundTableId, amendmentId })),
  );
}

/** Tells the people of a delegation that staff have entered something in its name. */
export async function notifyEnteredForDelegation(
  tx: EntityManager,
  roundTableId: string,
  delegationId: string,
  subject:
    { readonly amendmentId: string } | { readonly recommendationId: string } | { readonly spokenEntryId: string },
): Promise<void> {
  const people = await findPeople(tx, `me.id = ANY(${membersOf("ARRAY[$1::uuid]")})`, [delegationId]);
  await addNotices(
    tx,
    people.map((person) => ({ ...person, ...subject, kind: NoticeKind.ENTERED_BY_STAFF, roundTableId })),
  );
}

/** Tells the members of a drafting group where their text is now: with the group, or back at its round table. */
export async function notifyDraftingGroup(
  tx: EntityManager,
  groupId: string,
  kind: NoticeKind.GROUP_FORMED | NoticeKind.GROUP_RETURNED,
  { id: recommendationId, roundTableId }: { readonly id: string; readonly roundTableId: string },
): Promise<void> {
  const members = membersOf("ARRAY(SELECT delegation_id FROM seat WHERE round_table_id = $1 AND ended_at IS NULL)");
  const people = await findPeople(tx, `me.id = ANY(${members})`, [groupId]);
  await addNotices(
    tx,
    people.map((person) => ({ ...person, kind, roundTableId, recommendationId })),
  );
}

/** Tells the head and the alternates of the delegation that was asked. */
export async function notifyAboutBilateralRequest(
  tx: EntityManager,
  bilateralRequestId: string,
  askedDelegationId: string,
): Promise<void> {
  const condition = `me.id = ANY(${membersOf("ARRAY[$1::uuid]")}) AND rights.represents`;
  const people = await findPeople(tx, condition, [askedDelegationId]);
  // These notices displace no others, because the gap would remain when the request is gone. There is one for each request.
  await insertNotices(
    tx,
    people.map((person) => ({ ...person, kind: NoticeKind.BILATERAL_REQUEST, bilateralRequestId })),
  );
}

/**
 * Tells everybody to whom an announcement is addressed, except the account that made it. For one that ends with the split,
 * everybody gets a notice, which they can read from the moment that it concerns them.
 */
export async function notifyAboutAnnouncement(
  tx: EntityManager,
  { id: announcementId, conferenceId, roundTableId, endsWithSplit }: Announcement,
  accountId: string,
): Promise<void> {
  const people: Pick<Notice, "participationId">[] = endsWithSplit
    ? await tx.query(
        `SELECT me.id AS "participationId" FROM participation me WHERE conference_id = $1 AND account_id <> $2 AND ${IS_PERSON}`,
        [conferenceId, accountId],
      )
    : await tx.query(
        `SELECT me.id AS "participationId" FROM ${audienceOf("$1", "$3::uuid")} WHERE me.account_id <> $2 AND ${IS_PERSON}`,
        [conferenceId, accountId, roundTableId],
      );
  await addNotices(
    tx,
    people.map(({ participationId }) => ({
      participationId,
      kind: NoticeKind.ANNOUNCEMENT,
      roundTableId,
      announcementId,
    })),
  );
}

/**
 * Gives everybody who can see some of these sittings one notice about them, except the account that changed them. It replaces the
 * person's unread notice about sittings, and includes those. The conference must be locked.
 */
export async function notifyAboutSittings(
  tx: EntityManager,
  conferenceId: string,
  sittingIds: readonly string[],
  accountId: string | null,
): Promise<void> {
  if (sittingIds.length === 0) return;
  const people: Pick<Notice, "participationId" | "sittingIds">[] = await tx.query(
    `WITH concerned AS (
       SELECT me.id AS participation_id, unnest(moved.ids) AS id
       FROM (SELECT round_table_id, array_agg(id) AS ids FROM sitting WHERE id = ANY($2) GROUP BY round_table_id) moved,
         ${audienceOf("$1", "moved.round_table_id")}
       WHERE me.account_id IS DISTINCT FROM $3 AND ${IS_PERSON}
     ), replaced AS (
       DELETE FROM notice WHERE participation_id IN (SELECT participation_id FROM concerned) AND kind = 'SITTINGS_CHANGED' AND NOT is_read
       RETURNING participation_id, sitting_ids
     )
     SELECT participation_id AS "participationId", array_agg(id) AS "sittingIds"
     FROM (SELECT * FROM concerned UNION SELECT participation_id, unnest(sitting_ids) FROM replaced) changed GROUP BY participation_id`,
    [conferenceId, sittingIds, accountId],
  );
  await addNotices(
    tx,
    people.map((person) => ({ ...person, kind: NoticeKind.SITTINGS_CHANGED })),
  );
}

/**
 * SQL for FROM: as `me`, the people whom a round table admits, or all who take part if it is NULL. It gives the same people as
 * `isConcernedBy`, which still decides when they read. But that works out the rights of one person at a time, and for thousands
 * it would take seconds.
 */
const audienceOf = (conferenceId: string, roundTableId: string): string => `LATERAL (
  SELECT * FROM participation WHERE id = ANY(ARRAY(
    SELECT participation_id FROM delegate WHERE withdrawn_at IS NULL AND delegation_id = ANY(CASE
      WHEN ${roundTableId} IS NULL THEN ARRAY(SELECT id FROM delegation WHERE conference_id = ${conferenceId})
      ELSE ARRAY(SELECT delegation_id FROM seat WHERE round_table_id = ${roundTableId} AND ended_at IS NULL) END)
    UNION SELECT participation_id FROM appointment
    WHERE conference_id = ${conferenceId} AND ended_at IS NULL AND round_table_id = coalesce(${roundTableId}, round_table_id)
    UNION SELECT id FROM participation
    WHERE conference_id = ${conferenceId} AND (is_secretariat OR (is_credentials_officer AND ${roundTableId} IS NULL))
  )) OFFSET 0) me`;
