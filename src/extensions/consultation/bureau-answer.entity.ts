import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { Consultation, ConsultationQuestion } from "./consultation.entity.js";

/**
 * Changes of answers publish no events and are not part of the audit trail: both would reveal which bureau answered, and when.
 */
@ObjectType({
  description:
    "The answer of a bureau to a consultation. Its delegation drafts it together. The secretariat sees it after the close if it was submitted, and nobody else ever sees it.",
})
@guard(inherited)
@Entity("bureau_answer")
@Unique(["consultationId", "delegationId"])
@Unique(["id", "consultationId"])
export class BureauAnswer {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Consultation)
  @Column({ type: "uuid" })
  consultationId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  delegationId!: string;

  @Field(() => Int, {
    description:
      "Grows with each change of a part. Send it as `expectedVersion` when you submit the answer, so that you submit only what you have seen.",
  })
  @Column({ type: "integer", default: 0 })
  version!: number;

  /** The last submission. An answer counts if it has one, whatever happens afterwards. */
  @Column({ type: "timestamptz", nullable: true })
  submittedAt!: Date | null;

  /** Null unless the answer was submitted and reopened. Only then do its parts have drafts. */
  @Column({ type: "timestamptz", nullable: true })
  reopenedAt!: Date | null;
}

export interface AnswerValue {
  readonly text: string;
  readonly choices: number[];
}

@ObjectType({ implements: Node, description: "The answer of a bureau to one question. Each part has its own version." })
@guard(inherited)
@smallRows
@Entity("answer_part")
@Unique(["answerId", "questionNumber"])
@ForeignKey(() => BureauAnswer, ["answerId", "consultationId"], ["id", "consultationId"])
@ForeignKey(() => ConsultationQuestion, ["consultationId", "questionNumber"], ["consultationId", "number"])
@Check("answer_part_version", "version > 0")
export class AnswerPart {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  answerId!: string;

  @Index()
  @Column({ type: "uuid" })
  consultationId!: string;

  @Field(() => Int, { description: "The number of the question." })
  @Column({ type: "integer" })
  questionNumber!: number;

  /** Once the answer was submitted, only the next submission changes this and `choices`. */
  @Column({ type: "text" })
  text!: string;

  @Column({ type: "integer", array: true })
  choices!: number[];

  /** What the delegation has written since it reopened the answer. */
  @Column({ type: "jsonb", nullable: true })
  draft!: AnswerValue | null;

  @Field(() => Int, {
    description: "Grows with each change. Send it as `expectedVersion`, so that you overwrite no words of a colleague.",
  })
  @Column({ type: "integer" })
  version!: number;
}
