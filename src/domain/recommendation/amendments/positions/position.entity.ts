import { Field, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../../../platform/graphql/policy.js";
import { smallRows } from "../../../../platform/graphql/row-budget.js";
import { shareable } from "../../../../platform/graphql/sharing.js";
import { Delegation } from "../../../conference/delegations/delegation.entity.js";
import { Amendment } from "../amendment.entity.js";
import { Stance } from "./position.enums.js";

@ObjectType({ description: "The position of a delegation on an amendment. Everybody admitted can see it." })
@guard(inherited)
@smallRows
@shareable
@Entity("amendment_position")
@Check("amendment_position_stance", "stance IN ('SUPPORT', 'OPPOSE')")
export class AmendmentPosition {
  @ForeignKey(() => Amendment)
  @PrimaryColumn({ type: "uuid" })
  amendmentId!: string;

  /** Rows of earlier wordings stay, so that an undone change of the wording brings its opposition back. */
  @PrimaryColumn({ type: "text" })
  wordingHash!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Field(() => Stance, { description: "Whether it supports or opposes the amendment." })
  @Column({ type: "text" })
  stance!: Stance;

  @Field(() => Boolean, { description: "Whether staff noted it for the delegation." })
  @Column({ type: "boolean" })
  isNotedByStaff!: boolean;

  @Column({ type: "timestamptz", default: () => "now()" })
  takenAt!: Date;
}
