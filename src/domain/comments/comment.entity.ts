import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Locale } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Participation } from "../conference/participation.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";

export enum CommentAudience {
  BODY = "BODY",
  PUBLIC = "PUBLIC",
}
registerEnumType(CommentAudience, {
  name: "CommentAudience",
  description: "Who can read a comment.",
  valuesConfig: {
    BODY: { description: "Everybody admitted to the round table except observers." },
    PUBLIC: { description: "Everybody admitted to the round table, including observers." },
  },
});

@ObjectType({
  implements: Node,
  description:
    "A comment on a recommendation. A withdrawn comment stays in the list without its text, so that replies to it keep their context.",
})
@guard(inherited)
@shareable
@Entity("comment")
@Unique(["id", "recommendationId"])
@ForeignKey(() => Recommendation, ["recommendationId", "roundTableId"], ["id", "roundTableId"])
@ForeignKey(() => Comment, ["parentId", "recommendationId"], ["id", "recommendationId"])
@Index(["recommendationId", "id"])
@Check("comment_body_length", "length(body) BETWEEN 1 AND 5000")
@Check("comment_audience", "audience IN ('BODY', 'PUBLIC')")
export class Comment {
  @Field(() => ID, { description: "Identifier. Sorting by it gives the order in which comments were posted." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Field(() => ID, { description: "The id of `recommendation`." })
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Column({ type: "uuid", nullable: true })
  parentId!: string | null;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  authorId!: string;

  /** The text as posted, unless it was erased. Later wordings are rows of `CommentEdit`. Clients get the field resolver `body`. */
  @Column({ type: "text" })
  body!: string;

  @Field(() => CommentAudience, { description: "Who can read the comment." })
  @Column({ type: "text" })
  audience!: CommentAudience;

  @Field(() => Date, { description: "When the comment was posted." })
  @Column({ type: "timestamptz", default: () => "now()" })
  postedAt!: Date;

  @Field(() => Date, { nullable: true, description: "When the comment was withdrawn; null if it was not withdrawn." })
  @Column({ type: "timestamptz", nullable: true })
  withdrawnAt!: Date | null;

  @Field(() => Date, { nullable: true, description: "When the author last edited the comment; null if never." })
  @Column({ type: "timestamptz", nullable: true })
  editedAt!: Date | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the thread that this comment begins was resolved; null while it is open, and for replies.",
  })
  @Column({ type: "timestamptz", nullable: true })
  resolvedAt!: Date | null;

  @Field(() => Locale, { nullable: true, description: "The language of the text; null if the author did not name it." })
  @Column({ type: "text", nullable: true })
  locale!: Locale | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "The paragraph that the comment is about: `Paragraph.paragraphId`, which is the same in all versions. Null for comments on the whole text, and for replies.",
  })
  @Column({ type: "uuid", nullable: true })
  paragraphId!: string | null;

  @Column({ type: "text", nullable: true })
  quote!: string | null;

  @Field(() => Locale, { nullable: true, description: "The language of `quote`." })
  @Column({ type: "text", nullable: true })
  quoteLocale!: Locale | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "Where `quote` began in the paragraph, as the author sent it. If the words occur several times, the nearest place is meant. `currentQuoteStart` says where they are now.",
  })
  @Column({ type: "integer", nullable: true })
  quoteStart!: number | null;

  /** Those of the latest wording, with the fields of `CommentMention`. */
  @Column({ type: "jsonb", default: () => "'[]'" })
  mentions!: { delegationId: string; start: number; end: number }[];

  /** The delegations that any wording has mentioned. Each of them is notified once. */
  @Column({ type: "uuid", array: true, default: () => "'{}'" })
  notifiedDelegationIds!: string[];

  @Field(() => [ID], { description: "The ids of `supporters`. They do not count towards the limit of rows." })
  @Column({ type: "uuid", array: true, default: () => "'{}'" })
  supporterIds!: string[];
}
