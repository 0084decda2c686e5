import { Field, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Participation } from "../conference/participation.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { Recommendation } from "./recommendation.entity.js";

@ObjectType({
  description: "The support of one delegation for a recommendation. The delegation that proposed it is also a sponsor.",
})
@guard(inherited)
@shareable
@Entity("sponsorship")
@Unique(["recommendationId", "number"])
@Index("sponsorship_once", ["recommendationId", "delegationId"], { unique: true, where: "withdrawn_at IS NULL" })
@Check("sponsorship_number", "number > 0")
export class Sponsorship {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  delegationId!: string;

  /** Starts at 1 for each recommendation and also counts withdrawn sponsorships. It gives the order of the sponsors. */
  @Column({ type: "integer" })
  number!: number;

  @Field(() => Date, { description: "When the delegation became a sponsor." })
  @Column({ type: "timestamptz", default: () => "now()" })
  sponsoredAt!: Date;

  /** The person who declared it; null if it was imported with the conference file. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  sponsoredById!: string | null;

  @Column({ type: "timestamptz", nullable: true })
  withdrawnAt!: Date | null;
}
