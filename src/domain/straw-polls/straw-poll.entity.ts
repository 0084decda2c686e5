import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";

@ObjectType({
  implements: Node,
  description:
    "A question of the chair to the room, with one answer for each delegation. It is neither secret nor binding: everybody admitted to the round table sees at once who answered what, and it decides nothing. Say so wherever you show it.",
})
@guard(inherited)
@shareable
@Entity("straw_poll")
@Index(["agendaItemId"])
@Index(["roundTableId"])
@Index("straw_poll_one_open", ["roundTableId"], { unique: true, where: "closed_at IS NULL" })
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
export class StrawPoll {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  agendaItemId!: string;

  /** The version that has the wording asked about; null if the question is about the agenda item. */
  @Index()
  @ForeignKey(() => RecommendationVersion)
  @Column({ type: "uuid", nullable: true })
  versionId!: string | null;

  @Field(() => ID, { nullable: true, description: "The paragraph that the question is about; null if there is none." })
  @Column({ type: "uuid", nullable: true })
  paragraphId!: string | null;

  /** Null for the standard question. */
  @Column({ type: "text", nullable: true })
  ownQuestion!: string | null;

  /** Null for the standard options. */
  @Column({ type: "text", array: true, nullable: true })
  ownOptions!: string[] | null;

  /** The question as it was corrected after the close; null if it was not. The two columns above keep what the room saw. */
  @Column({ type: "text", nullable: true })
  correctedQuestion!: string | null;

  /** Ignored unless `correctedQuestion` is set. Null for the standard options. */
  @Column({ type: "text", array: true, nullable: true })
  correctedOptions!: string[] | null;

  /** The straw poll that was corrected while it was open, and so was discarded for this one. */
  @Index()
  @ForeignKey(() => StrawPoll)
  @Column({ type: "uuid", nullable: true })
  replacesId!: string | null;

  @Field(() => Boolean, {
    description: "Whether the chair has discarded or replaced it. It is then closed, and in no list and no record.",
  })
  @Column({ type: "boolean", default: false })
  isDiscarded!: boolean;

  /** The language of the chair's own words. */
  @Column({ type: "text" })
  locale!: Locale;

  @Field(() => Date, { description: "When the chair asked." })
  @Column({ type: "timestamptz", default: () => "now()" })
  openedAt!: Date;

  @Field(() => Date, { nullable: true, description: "When it was closed; null while it is open." })
  @Column({ type: "timestamptz", nullable: true })
  closedAt!: Date | null;
}

@Entity("straw_poll_answer")
export class StrawPollAnswer {
  @ForeignKey(() => StrawPoll)
  @PrimaryColumn({ type: "uuid" })
  strawPollId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  /** The number of the option, starting at 1. */
  @Column({ type: "integer" })
  option!: number;
}
