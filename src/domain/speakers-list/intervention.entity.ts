import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";

const KINDS =
  "'STATEMENT', 'QUESTION', 'RIGHT_OF_REPLY', 'POINT_OF_ORDER', 'EXPLANATION_OF_VOTE_BEFORE', 'EXPLANATION_OF_VOTE_AFTER'";

@ObjectType({
  implements: Node,
  description: "One turn of a delegation to speak on an agenda item, from the request for the floor to its end.",
})
@guard(inherited)
@shareable
@Entity("intervention")
@Unique(["agendaItemId", "number"])
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
@ForeignKey(() => Recommendation, ["recommendationId", "roundTableId"], ["id", "roundTableId"])
@Index("intervention_one_speaking", ["roundTableId"], { unique: true, where: "state = 'SPEAKING'" })
@Index("intervention_one_waiting", ["agendaItemId", "delegationId", "kind"], {
  unique: true,
  where: "ended_at IS NULL",
})
@Index("intervention_round_table_id_idx", ["roundTableId"], { where: "ended_at IS NULL" })
@Check("intervention_kind", `kind IN (${KINDS})`)
@Check("intervention_state", "state IN ('QUEUED', 'CALLED', 'SPEAKING', 'PAUSED', 'DONE', 'WITHDRAWN', 'SKIPPED')")
@Check("intervention_running", "(state = 'SPEAKING') = (running_since IS NOT NULL)")
@Check("intervention_ended", "(state IN ('DONE', 'WITHDRAWN', 'SKIPPED')) = (ended_at IS NOT NULL)")
@Check("intervention_state_at_item_end", "state_at_item_end IN ('QUEUED', 'CALLED', 'SPEAKING', 'PAUSED')")
@Check("intervention_ruled", "(is_upheld IS NULL) = (ruling IS NULL)")
@Check("intervention_used", "used_ms >= 0")
@Check("intervention_allotted", "seconds_allotted > 0")
export class Intervention {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  agendaItemId!: string;

  @Field(() => Int, { description: "Number of the request on this agenda item: 1, 2, 3 …" })
  @Column({ type: "integer" })
  number!: number;

  /** If it restores an intervention that had ended: the `number` of the first request. All of them count as one turn. */
  @Column({ type: "integer", nullable: true })
  restoredNumber!: number | null;

  @Column({ type: "uuid" })
  delegationId!: string;

  /** The delegate who sent the request. The floor belongs to the delegation, not to this delegate. */
  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  @Field(() => InterventionKind, { description: "The kind of intervention." })
  @Column({ type: "text" })
  kind!: InterventionKind;

  @Field(() => InterventionState, { description: "The current state." })
  @Column({ type: "text" })
  state!: InterventionState;

  /** For explanations of vote: the recommendation concerned. */
  @Index()
  @Column({ type: "uuid", nullable: true })
  recommendationId!: string | null;

  /** For explanations after a vote and points of order during a vote: the ballot concerned. */
  @Index()
  @ForeignKey(() => Ballot)
  @Column({ type: "uuid", nullable: true })
  ballotId!: string | null;

  /** For points of order: the intervention that was interrupted; null if nobody was speaking. */
  @Index()
  @ForeignKey(() => Intervention)
  @Column({ type: "uuid", nullable: true })
  interruptedId!: string | null;

  @Field(() => Int, {
    nullable: true,
    description: "Time limit in seconds, including extensions; null if there is no limit.",
  })
  @Column({ type: "integer", nullable: true })
  secondsAllotted!: number | null;

  /** Milliseconds used until the last pause or the end, measured by the database's clock. */
  @Column({ type: "integer", default: 0 })
  usedMs!: number;

  @Field(() => Date, { description: "When the floor was requested." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  requestedAt!: Date;

  @Field(() => Date, { nullable: true, description: "When the chair called the delegation; null before that." })
  @Column({ type: "timestamptz", nullable: true })
  calledAt!: Date | null;

  @Field(() => Date, { nullable: true, description: "When the delegation began to speak; null before that." })
  @Column({ type: "timestamptz", nullable: true })
  startedAt!: Date | null;

  /** When the speaking time was last started or resumed; null while it is not running. */
  @Column({ type: "timestamptz", nullable: true })
  runningSince!: Date | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the intervention was finished, withdrawn or skipped; null before that.",
  })
  @Column({ type: "timestamptz", nullable: true })
  endedAt!: Date | null;

  /**
   * If the intervention ended because its agenda item was closed or deferred: its state after the item is reopened; null
   * otherwise.
   */
  @Column({ type: "text", nullable: true })
  stateAtItemEnd!: InterventionState | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether the chair upheld the point of order; null before the ruling and for other kinds of intervention.",
  })
  @Column({ type: "boolean", nullable: true })
  isUpheld!: boolean | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The chair's ruling on the point of order; null before the ruling and for other kinds of intervention.",
  })
  @Column({ type: "text", nullable: true })
  ruling!: string | null;
}
