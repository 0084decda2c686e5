import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";

export enum SpokenEntryKind {
  FLOOR_REQUEST = "FLOOR_REQUEST",
  SPONSORSHIP = "SPONSORSHIP",
  PRIORITIES = "PRIORITIES",
  STRAW_POLL_ANSWER = "STRAW_POLL_ANSWER",
  OBJECTION = "OBJECTION",
  RESERVATION = "RESERVATION",
}

registerEnumType(SpokenEntryKind, {
  name: "SpokenEntryKind",
  description: "What staff have entered for a delegation. Later releases can add kinds.",
  valuesConfig: {
    FLOOR_REQUEST: { description: "A request for the floor. The subject is the `Intervention`." },
    SPONSORSHIP: { description: "It joins the sponsors. The subject is the `Recommendation`." },
    PRIORITIES: { description: "Its priorities. The subject is the `Ranking`." },
    STRAW_POLL_ANSWER: { description: "Its answer. The subject is the `StrawPoll`." },
    OBJECTION: { description: "An objection to a consensus. The subject is the `Ballot`." },
    RESERVATION: { description: "A reservation to a consensus. The subject is the `Ballot`." },
  },
});

export enum SpokenEntryState {
  CURRENT = "CURRENT",
  REPLACED = "REPLACED",
  TAKEN_BACK = "TAKEN_BACK",
}

registerEnumType(SpokenEntryState, {
  name: "SpokenEntryState",
  description: "What has become of something that staff entered.",
  valuesConfig: {
    CURRENT: { description: "It was neither replaced nor taken back." },
    REPLACED: { description: "Staff have corrected it, the delegation has answered itself, or the answer has lapsed." },
    TAKEN_BACK: { description: "Staff have taken it back." },
  },
});

/** It says only who entered something. What was said is stored where the delegation's own answer would be. */
@ObjectType({ description: "Something that a delegation said in the room, and staff entered with `onBehalfOfId`." })
@guard(inherited)
@Entity("spoken_entry")
@Index(["subjectId", "delegationId"])
export class SpokenEntry {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => RoundTable)
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  delegationId!: string;

  @Field(() => SpokenEntryKind, { description: "What was entered." })
  @Column({ type: "text" })
  kind!: SpokenEntryKind;

  @Field(() => ID, { description: "The id of its subject, for the query `node`." })
  @Column({ type: "uuid" })
  subjectId!: string;

  /** For each subject, a delegation has at most one entry that is CURRENT. No other column changes. */
  @Field(() => SpokenEntryState, { description: "The current state." })
  @Column({ type: "text" })
  state!: SpokenEntryState;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  enteredById!: string;

  @Field(() => Date, { description: "When it was entered." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  enteredAt!: Date;
}
