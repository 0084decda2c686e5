import { Field, ID, ObjectType } from "type-graphql";
import { Column, DeleteDateColumn, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation, type DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import type { RoundTableKind } from "../round-table.entity.js";
import { RoundTable } from "../round-table.entity.js";
import type { CallReason } from "./seat.enums.js";

@ObjectType({
  implements: Node,
  description: "The place of a delegation at a round table. Its delegates check in at this seat.",
})
@guard(inherited)
@shareable
@Entity("seat")
@Index("seat_once", ["roundTableId", "delegationId"], { unique: true, where: "ended_at IS NULL" })
@Unique(["id", "delegationId"])
@ForeignKey(() => RoundTable, ["roundTableId", "tableKind"], ["id", "kind"])
@ForeignKey(() => RoundTable, ["roundTableId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Delegation, ["delegationId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Delegation, ["delegationId", "delegationKind"], ["id", "kind"])
@Index("seat_in_one_region", ["delegationId"], {
  unique: true,
  where: "table_kind = 'REGIONAL' AND delegation_kind = 'MEMBER' AND ended_at IS NULL",
})
export class Seat {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @Column({ type: "uuid" })
  roundTableId!: string;

  /** Copy of the round table's kind. A unique index uses it to allow only one regional round table per member. */
  @Column({ type: "text" })
  tableKind!: RoundTableKind;

  @Index()
  @Column({ type: "uuid" })
  delegationId!: string;

  /** Copy of the delegation's kind, for the same index: observers may have seats at several regional round tables. */
  @Column({ type: "text" })
  delegationKind!: DelegationKind;

  @Column({ type: "uuid" })
  conferenceId!: string;

  @Field(() => Date, {
    nullable: true,
    description: "When the delegation received the seat; null if the round table was created with it.",
  })
  @Column({ type: "timestamptz", nullable: true })
  beganAt!: Date | null;

  /** The methods of TypeORM do not find a seat that has ended. SQL and the loaders need `ended_at IS NULL`. */
  @Field(() => Date, { nullable: true, description: "When the seat ended; null while the delegation has it." })
  @DeleteDateColumn({ type: "timestamptz" })
  endedAt!: Date | null;

  /** True if a split has given it to an observer. It then ends when the round table gets an item of its own. */
  @Column({ type: "boolean", default: false })
  isFromSplit!: boolean;

  /** False for a seat that an upgrade could not end, because the audit trail was closed. It lets nobody read. */
  @Column({ type: "boolean", default: true })
  admits!: boolean;

  /** Both are set while the delegation calls the chair. */
  @Column({ type: "text", nullable: true })
  callReason!: CallReason | null;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  calledById!: string | null;

  /**
   * Whether the delegation was present right after the check-in or check-out that returned this object. Unset in all others;
   * their presence is loaded.
   */
  isPresentAfterMutation?: boolean;
}
