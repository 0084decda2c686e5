import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../participation.entity.js";
import { Credentials, Delegation } from "./delegation.entity.js";

/** The possible decisions on credentials. PENDING is missing because it is only the initial state. */
export enum CredentialsRuling {
  ACCEPTED = "ACCEPTED",
  PROVISIONAL = "PROVISIONAL",
  REJECTED = "REJECTED",
}
registerEnumType(CredentialsRuling, {
  name: "CredentialsRuling",
  description: "A decision on credentials.",
  valuesConfig: {
    ACCEPTED: { description: "The credentials are in order. The delegation must have a head." },
    PROVISIONAL: { description: "The delegation may take part and vote until its credentials are in order." },
    REJECTED: { description: "The credentials are not in order. The delegation cannot vote." },
  },
});

@ObjectType({
  implements: Node,
  description: "A decision on the credentials of a delegation. All decisions are kept; the newest one applies.",
})
@guard(inherited)
@shareable
@Entity("credential_decision")
@Unique(["delegationId", "number"])
@ForeignKey(() => Delegation, ["delegationId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["decidedById", "conferenceId"], ["id", "conferenceId"])
@Check("credential_decision_before", "before IN ('PENDING', 'ACCEPTED', 'PROVISIONAL', 'REJECTED')")
@Check("credential_decision_word", "decision IN ('ACCEPTED', 'PROVISIONAL', 'REJECTED')")
export class CredentialDecision {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  delegationId!: string;

  @Column({ type: "uuid" })
  conferenceId!: string;

  /** Number of the decision within its delegation, from 1. */
  @Column({ type: "integer" })
  number!: number;

  @Field(() => Credentials, { description: "The credentials before the decision." })
  @Column({ type: "text" })
  before!: Credentials;

  @Field(() => CredentialsRuling, { description: "The decision." })
  @Column({ type: "text" })
  decision!: CredentialsRuling;

  @Field(() => String, { description: "The reason for the decision." })
  @Column({ type: "text" })
  reason!: string;

  @Index()
  @Column({ type: "uuid" })
  decidedById!: string;

  @Field(() => Date, { description: "When the decision was made." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  at!: Date;
}
