import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { RoundTable } from "../round-table.entity.js";

@ObjectType({
  implements: Node,
  description: "An attendance call: the chair called delegations by name and recorded which of them are present.",
})
@guard(inherited)
@shareable
@Entity("roll_call")
@Unique(["roundTableId", "number"])
@ForeignKey(() => RoundTable, ["roundTableId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["calledById", "conferenceId"], ["id", "conferenceId"])
@Check("roll_call_counts", "present BETWEEN 0 AND members")
export class AttendanceCall {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  conferenceId!: string;

  @Field(() => Int, { description: "Number of this attendance call at the round table: 1, 2, 3 …" })
  @Column({ type: "integer" })
  number!: number;

  @Field(() => Int, { name: "memberCount", description: "Number of member delegations at the round table." })
  @Column({ type: "integer" })
  members!: number;

  /** The member delegations that were present after it. `presentCount` leaves out later corrections. */
  @Column({ type: "integer" })
  present!: number;

  @Index()
  @Column({ type: "uuid" })
  calledById!: string;

  @Field(() => Date, { description: "When the attendance call was recorded." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  at!: Date;
}

@ObjectType({ description: "The result of an attendance call for one delegation." })
@guard(inherited)
@shareable
@Entity("roll_call_answer")
export class AttendanceEntry {
  @ForeignKey(() => AttendanceCall)
  @PrimaryColumn({ type: "uuid", name: "roll_call_id" })
  attendanceCallId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Field(() => Boolean, { description: "Whether the delegation was present." })
  @Column({ type: "boolean" })
  isPresent!: boolean;

  @Field(() => String, { nullable: true, description: "A remark, for example “excused”; null if there is none." })
  @Column({ type: "text", nullable: true })
  note!: string | null;

  /** The presence records of the check-ins that were a mistake. */
  @Column({ type: "uuid", array: true, default: () => "'{}'" })
  correctedIds!: string[];
}
