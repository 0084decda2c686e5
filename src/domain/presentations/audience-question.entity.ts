import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Locale } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Participation } from "../conference/participation.entity.js";
import { Presentation } from "./presentation.entity.js";

export enum AudienceQuestionState {
  OPEN = "OPEN",
  ANSWERED = "ANSWERED",
  MERGED = "MERGED",
  SET_ASIDE = "SET_ASIDE",
  WITHDRAWN = "WITHDRAWN",
}
registerEnumType(AudienceQuestionState, {
  name: "AudienceQuestionState",
  description: "What became of a question from the floor.",
  valuesConfig: {
    OPEN: { description: "It waits for an answer." },
    ANSWERED: { description: "It was answered." },
    MERGED: { description: "It was merged into another question, which has its support, too." },
    SET_ASIDE: {
      description: "The chair set it aside with a reason. Only the author and the staff of the round table see it.",
    },
    WITHDRAWN: { description: "The author withdrew it. Nobody else sees it." },
  },
});

@ObjectType({ implements: Node, description: "A question from the floor to the speakers of a presentation." })
@guard(inherited)
@shareable
@Entity("audience_question")
@ForeignKey(() => Presentation, ["presentationId", "roundTableId"], ["id", "roundTableId"])
@Index(["presentationId", "id"])
@Index("audience_question_one_shown", ["presentationId"], { unique: true, where: "is_shown" })
@Check("audience_question_text_length", "length(text) BETWEEN 1 AND 500")
@Check("audience_question_state", "state IN ('OPEN', 'ANSWERED', 'MERGED', 'SET_ASIDE', 'WITHDRAWN')")
@Check("audience_question_merged", "(state = 'MERGED') = (merged_into_id IS NOT NULL)")
@Check("audience_question_reason", "(state = 'SET_ASIDE') = (reason IS NOT NULL)")
@Check("audience_question_shown", "NOT is_shown OR state = 'OPEN'")
export class AudienceQuestion {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  presentationId!: string;

  /** Never show it unless `isNamed` is true, and never write it to an event, a log or the audit trail. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  authorId!: string;

  @Column({ type: "boolean" })
  isNamed!: boolean;

  @Field(() => String, { description: "The question." })
  @Column({ type: "text" })
  text!: string;

  @Field(() => Locale, { nullable: true, description: "The language of the text; null if the author did not name it." })
  @Column({ type: "text", nullable: true })
  locale!: Locale | null;

  @Field(() => AudienceQuestionState, { description: "What became of the question." })
  @Column({ type: "text" })
  state!: AudienceQuestionState;

  @Field(() => Boolean, { description: "Whether the hall screen shows the question now." })
  @Column({ type: "boolean", default: false })
  isShown!: boolean;

  @Index()
  @ForeignKey(() => AudienceQuestion)
  @Column({ type: "uuid", nullable: true })
  mergedIntoId!: string | null;

  @Field(() => String, { nullable: true, description: "Why the question was set aside; null if it was not." })
  @Column({ type: "text", nullable: true })
  reason!: string | null;

  @Field(() => Date, { description: "When the question was asked." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  askedAt!: Date;
}

/** A person who supports a question. Authors support their own questions from the start. */
@Entity("question_support")
export class QuestionSupport {
  @ForeignKey(() => AudienceQuestion)
  @PrimaryColumn({ type: "uuid" })
  questionId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;
}
