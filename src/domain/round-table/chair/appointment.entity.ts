import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../../conference/participation.entity.js";
import { RoundTable } from "../round-table.entity.js";

export enum AppointmentRole {
  FACILITATOR = "FACILITATOR",
  VICE_CHAIR = "VICE_CHAIR",
  RAPPORTEUR = "RAPPORTEUR",
  OBSERVER = "OBSERVER",
}
registerEnumType(AppointmentRole, {
  name: "AppointmentRole",
  description: "A function that a person has at one round table, in addition to any place in a delegation.",
  valuesConfig: {
    FACILITATOR: { description: "Chairs the round table. There is at most one facilitator." },
    VICE_CHAIR: { description: "May chair the round table in place of the facilitator." },
    RAPPORTEUR: { description: "Writes the report." },
    OBSERVER: { description: "May follow the round table, but sees only public comments." },
  },
});

@ObjectType({ implements: Node, description: "A person's function at one round table." })
@guard(inherited)
@shareable
@Entity("appointment")
@ForeignKey(() => RoundTable, ["roundTableId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["participationId", "conferenceId"], ["id", "conferenceId"])
@Index("appointment_once", ["roundTableId", "participationId", "role"], { unique: true, where: "ended_at IS NULL" })
@Index("appointment_one_facilitator", ["roundTableId"], {
  unique: true,
  where: "role = 'FACILITATOR' AND ended_at IS NULL",
})
@Check("appointment_role", "role IN ('FACILITATOR', 'VICE_CHAIR', 'RAPPORTEUR', 'OBSERVER')")
export class Appointment {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @Column({ type: "uuid" })
  participationId!: string;

  @Column({ type: "uuid" })
  conferenceId!: string;

  @Field(() => AppointmentRole, { description: "The function." })
  @Column({ type: "text" })
  role!: AppointmentRole;

  @Column({ type: "timestamptz", default: () => "now()" })
  appointedAt!: Date;

  @Field(() => Date, { nullable: true, description: "When the appointment ended; null while it is in force." })
  @Column({ type: "timestamptz", nullable: true })
  endedAt!: Date | null;

  /** False if it ended before the round table opened, or began after the close. */
  @Column({ type: "boolean", default: true })
  isInRecord!: boolean;
}
