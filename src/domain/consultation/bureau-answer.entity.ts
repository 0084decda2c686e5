import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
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

  @Field(() => Date, { nullable: true, description: "When the answer was submitted; null while it is a draft." })
  @Column({ type: "timestamptz", nullable: true })
  submittedAt!: Date | null;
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

  @Column({ type: "uuid" })
  consultationId!: string;

  @Field(() => Int, { description: "The number of the question." })
  @Column({ type: "integer" })
  questionNumber!: number;

  @Field(() => String, { description: "The text; empty for other kinds of questions, and if it was removed." })
  @Column({ type: "text" })
  text!: string;

  @Field(() => [Int], {
    description:
      "For CHOICE, the number of the option, starting at 1. For RANK, the numbers of the options, the most important one first. For SCALE, a number from 1 to 5. Empty for TEXT, and if it was removed.",
  })
  @Column({ type: "integer", array: true })
  choices!: number[];

  @Field(() => Int, {
    description: "Grows with each change. Send it as `expectedVersion`, so that you overwrite no words of a colleague.",
  })
  @Column({ type: "integer" })
  version!: number;
}
