import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BilateralRequest } from "../../extensions/bilaterals/bilateral-request.entity.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { Idea } from "../breakout/ideas/idea.entity.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { Comment } from "../comments/comment.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { Announcement } from "./announcement.entity.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { SpokenEntry } from "../spoken-entries/spoken-entry.entity.js";

export enum NoticeKind {
  MENTION = "MENTION",
  REPLY = "REPLY",
  AMENDMENT = "AMENDMENT",
  ENTERED_BY_STAFF = "ENTERED_BY_STAFF",
  GROUP_FORMED = "GROUP_FORMED",
  GROUP_RETURNED = "GROUP_RETURNED",
  BILATERAL_REQUEST = "BILATERAL_REQUEST",
  SITTINGS_CHANGED = "SITTINGS_CHANGED",
  ANNOUNCEMENT = "ANNOUNCEMENT",
  COMMENT_EDITED = "COMMENT_EDITED",
  IDEA_EDITED = "IDEA_EDITED",
  PRIORITY_REMOVED = "PRIORITY_REMOVED",
  CHANGED_BY_STAFF = "CHANGED_BY_STAFF",
  ANNULMENT_PROPOSED = "ANNULMENT_PROPOSED",
  CORRIGENDUM_PROPOSED = "CORRIGENDUM_PROPOSED",
  CORRIGENDUM_NOT_CARRIED = "CORRIGENDUM_NOT_CARRIED",
  PROPOSAL_ENDED = "PROPOSAL_ENDED",
  CORRIGENDUM_CARRIED = "CORRIGENDUM_CARRIED",
}
registerEnumType(NoticeKind, {
  name: "NoticeKind",
  description: "What a notice is about. Later releases can add kinds.",
  valuesConfig: {
    MENTION: { description: "`Notice.comment` mentions the viewer's delegation." },
    REPLY: { description: "`Notice.comment` replies to the viewer. It may also mention the viewer's delegation." },
    AMENDMENT: { description: "`Notice.amendment` changes a text that the viewer's delegation proposes or sponsors." },
    ENTERED_BY_STAFF: {
      description:
        "Staff entered `Notice.amendment` or `Notice.recommendation` for the viewer's delegation, which can disown it. Or they entered or took back `Notice.spokenEntry`.",
    },
    GROUP_FORMED: {
      description: "The viewer's delegation is in a new drafting group, which works on `Notice.recommendation`.",
    },
    GROUP_RETURNED: {
      description: "The drafting group of the viewer's delegation has given `Notice.recommendation` back.",
    },
    BILATERAL_REQUEST: { description: "`Notice.requester` asks the viewer's delegation for a bilateral meeting." },
    SITTINGS_CHANGED: {
      description: "`Notice.sittings` have another time or room, were cancelled, or are held again.",
    },
    ANNOUNCEMENT: { description: "The secretariat has made `Notice.announcement`." },
    COMMENT_EDITED: { description: "`Notice.comment` has other words than when the viewer supported it." },
    IDEA_EDITED: { description: "`Notice.idea` has other words than when the viewer's delegation supported it." },
    PRIORITY_REMOVED: {
      description: "A topic of `Notice.breakout` that the viewer's delegation had chosen as a priority was deleted.",
    },
    CHANGED_BY_STAFF: {
      description:
        "Staff have corrected or withdrawn `Notice.amendment` of the viewer's delegation, or found that it is another delegation's.",
    },
    PROPOSAL_ENDED: { description: "`Notice.proposal` of the viewer's delegation was declined or has lapsed." },
    ANNULMENT_PROPOSED: {
      description: "The annulment of `Notice.ballot` waits for a second person, and the viewer may confirm it.",
    },
    CORRIGENDUM_CARRIED: {
      description: "A corrigendum to a region's text has changed `Notice.recommendation`, its copy in the plenary.",
    },
    CORRIGENDUM_NOT_CARRIED: {
      description: "One of the `originCorrigenda` of `Notice.recommendation` could not be carried into it.",
    },
    CORRIGENDUM_PROPOSED: {
      description: "A corrigendum to `Notice.recommendation` waits for a second person, and the viewer may confirm it.",
    },
  },
});

/**
 * The person, the delegation and the round table have no foreign keys. They are never deleted, and a foreign key would lock
 * their rows in another order than an enrolment does.
 */
@ObjectType({
  implements: Node,
  description:
    "Tells one person about something new. Nobody else can see it. It disappears when the person may no longer see its subject, or when that is withdrawn.",
})
@guard(inherited)
@Entity("notice")
@Index("notice_of_person", ["participationId", "kind", "createdAt"])
@Index("notice_unread", ["participationId", "id"], { where: "NOT is_read" })
@Index("notice_once_per_comment", ["commentId", "participationId"], {
  unique: true,
  where: "comment_id IS NOT NULL AND kind <> 'COMMENT_EDITED'",
})
@Index("notice_of_comment", ["commentId"], { where: "comment_id IS NOT NULL" })
@Index("notice_of_request", ["bilateralRequestId"], { where: "bilateral_request_id IS NOT NULL" })
@Index("notice_of_announcement", ["announcementId"], { where: "announcement_id IS NOT NULL" })
export class Notice {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  participationId!: string;

  @Field(() => NoticeKind, { description: "What it is about." })
  @Column({ type: "text" })
  kind!: NoticeKind;

  /** If set, the person sees the notice only while admitted there. */
  @Column({ type: "uuid", nullable: true })
  roundTableId!: string | null;

  /** If set, the person sees the notice only as a member of this delegation. */
  @Column({ type: "uuid", nullable: true })
  delegationId!: string | null;

  @ForeignKey(() => Comment)
  @Column({ type: "uuid", nullable: true })
  commentId!: string | null;

  @Index()
  @ForeignKey(() => Breakout)
  @Column({ type: "uuid", nullable: true })
  breakoutId!: string | null;

  @Index()
  @ForeignKey(() => Idea)
  @Column({ type: "uuid", nullable: true })
  ideaId!: string | null;

  @Index()
  @ForeignKey(() => Ballot)
  @Column({ type: "uuid", nullable: true })
  ballotId!: string | null;

  @Index()
  @ForeignKey(() => Amendment)
  @Column({ type: "uuid", nullable: true })
  amendmentId!: string | null;

  @Index()
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid", nullable: true })
  recommendationId!: string | null;

  @Index()
  @ForeignKey(() => Proposal)
  @Column({ type: "uuid", nullable: true })
  proposalId!: string | null;

  @Index()
  @ForeignKey(() => SpokenEntry)
  @Column({ type: "uuid", nullable: true })
  spokenEntryId!: string | null;

  @ForeignKey(() => BilateralRequest, { onDelete: "CASCADE" })
  @Column({ type: "uuid", nullable: true })
  bilateralRequestId!: string | null;

  @ForeignKey(() => Announcement)
  @Column({ type: "uuid", nullable: true })
  announcementId!: string | null;

  @Column({ type: "uuid", array: true, nullable: true })
  sittingIds!: string[] | null;

  @Field(() => Boolean, { description: "Whether the viewer has marked it as read, on any device." })
  @Column({ type: "boolean", default: false })
  isRead!: boolean;

  @Field(() => Date, { description: "When it happened." })
  @Column({ type: "timestamptz", default: () => "now()" })
  createdAt!: Date;
}
