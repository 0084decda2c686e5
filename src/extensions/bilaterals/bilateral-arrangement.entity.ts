import { Field, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../../domain/conference/conference.entity.js";

@ObjectType({
  description:
    "The result of the last arrangement of bilateral meetings. It contains only totals, rounded to multiples of 5, because nobody else may learn who meets whom. Both totals are 0 if there were fewer than 10 requests.",
})
@guard(inherited)
@Entity("bilateral_arrangement")
@Check("bilateral_arrangement_totals", "arranged BETWEEN 0 AND requested")
export class BilateralArrangement {
  @ForeignKey(() => Conference)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  /** When the running arrangement began; null if none is running. After a crash of the server the value stays. */
  @Column({ type: "timestamptz", nullable: true })
  startedAt!: Date | null;

  /** Null until the first arrangement has ended. */
  @Field(() => Date, { description: "When the meetings were arranged." })
  @Column({ type: "timestamptz", nullable: true })
  arrangedAt!: Date | null;

  @Field(() => Int, { description: "The number of requests that got a time and a table, rounded." })
  @Column({ type: "integer", default: 0 })
  arranged!: number;

  @Field(() => Int, { description: "The number of requests that both delegations had accepted, rounded." })
  @Column({ type: "integer", default: 0 })
  requested!: number;

  @Field(() => Boolean, {
    description:
      "Whether it is proven that no other arrangement has more meetings. If false, this was the best one found within the time limit.",
  })
  @Column({ type: "boolean", default: false })
  isOptimal!: boolean;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether every accepted request got a time and a table. Null if only some delegations were free during a sitting with tables, because the answer could then reveal who meets, and for arrangements before this field existed.",
  })
  @Column({ type: "boolean", nullable: true })
  isComplete!: boolean | null;
}
