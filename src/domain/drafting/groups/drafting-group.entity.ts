import { Field, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { RoundTable } from "../../round-table/round-table.entity.js";

@ObjectType({
  description:
    "Some delegations of a round table that work on a copy of one of its texts, at a round table of their own. Their wording comes back as a new version, which still needs a ballot.",
})
@guard(inherited)
@shareable
@Entity("drafting_group")
@Index("drafting_group_of_origin", ["originId"])
@Index("drafting_group_of_copy", ["copyId"], { unique: true })
@Index("drafting_group_one_at_work", ["originId"], { unique: true, where: "returned_at IS NULL" })
export class DraftingGroup {
  /** The group's own round table. */
  @ForeignKey(() => RoundTable)
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  /** What an idempotency key stores of the group. */
  get id(): string {
    return this.roundTableId;
  }

  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  originId!: string;

  /** Its paragraphs have the same ids as those of the origin. */
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  copyId!: string;

  /** For each amendment that came with the text: the id of the amendment to the origin, by the id of its copy. */
  @Column({ type: "jsonb" })
  amendmentOrigins!: Readonly<Record<string, string>>;

  @Field(() => Int, { description: "The number of the version that the group took." })
  @Column({ type: "integer" })
  takenVersion!: number;

  @Field(() => Int, {
    nullable: true,
    description: "The number of the version with the group's wording; null while it works, or if it changed nothing.",
  })
  @Column({ type: "integer", nullable: true })
  returnedVersion!: number | null;

  @Field(() => Date, { description: "When the chair formed the group." })
  @Column({ type: "timestamptz", default: () => "now()" })
  formedAt!: Date;

  @Field(() => Date, { nullable: true, description: "When it gave the text back; null while it works." })
  @Column({ type: "timestamptz", nullable: true })
  returnedAt!: Date | null;
}
