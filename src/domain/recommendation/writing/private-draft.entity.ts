import { Field, ID, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Locale } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { IdeaTopic } from "../../breakout/topics/idea-topic.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import type { ParagraphContent } from "../paragraphs.rules.js";
import { Recommendation } from "../recommendation.entity.js";

@ObjectType({
  implements: Node,
  description:
    "A text that only one delegation, or only the staff of a round table, can see until it is proposed. It has no symbol and causes no events.",
})
@guard(inherited)
@Entity("private_draft")
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
export class PrivateDraft {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index({ where: "ended_at IS NULL" })
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Field(() => ID, { description: "The agenda item under which it will be proposed." })
  @Index()
  @Column({ type: "uuid" })
  agendaItemId!: string;

  /** Null if it belongs to the staff. */
  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid", nullable: true })
  delegationId!: string | null;

  @Field(() => ID, { nullable: true, description: "The topic of ideas from which it comes; null if there is none." })
  @Index()
  @ForeignKey(() => IdeaTopic)
  @Column({ type: "uuid", nullable: true })
  topicId!: string | null;

  @Field(() => Locale, { description: "The language of title and text." })
  @Column({ type: "text" })
  locale!: Locale;

  @Field(() => String, { description: "The title." })
  @Column({ type: "text" })
  title!: string;

  @Field(() => Int, { description: "The number of the current version. Each saved change adds 1." })
  @Column({ type: "integer" })
  version!: number;

  /** When it was proposed or discarded. Its words are erased then. The row stays to answer retries. */
  @Column({ type: "timestamptz", nullable: true })
  endedAt!: Date | null;

  /** The text that it has become. */
  @Index()
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid", nullable: true })
  recommendationId!: string | null;
}

/** Earlier versions are kept only as the bases of merges. */
@Entity("private_draft_version")
export class PrivateDraftVersion {
  @ForeignKey(() => PrivateDraft)
  @PrimaryColumn({ type: "uuid" })
  draftId!: string;

  @PrimaryColumn({ type: "integer" })
  number!: number;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb" })
  paragraphs!: readonly ParagraphContent[];

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  savedById!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  savedAt!: Date;
}
