import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Locale } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Participation } from "../conference/participation.entity.js";
import { Presentation } from "./presentation.entity.js";

export enum PollKind {
  CHOICE = "CHOICE",
  SCALE = "SCALE",
  WORDS = "WORDS",
}
registerEnumType(PollKind, {
  name: "PollKind",
  description: "How people answer a poll.",
  valuesConfig: {
    CHOICE: { description: "They choose one or several of the options." },
    SCALE: { description: "They choose a number from 1 to 5." },
    WORDS: { description: "They write one to three words." },
  },
});

export enum PollState {
  PREPARED = "PREPARED",
  OPEN = "OPEN",
  CLOSED = "CLOSED",
  SHOWN = "SHOWN",
}
registerEnumType(PollState, {
  name: "PollState",
  description: "The state of a poll.",
  valuesConfig: {
    PREPARED: { description: "Only the people who may run it see it." },
    OPEN: { description: "People can answer." },
    CLOSED: { description: "Nobody can answer any more, and nobody sees the results yet." },
    SHOWN: { description: "Everybody at the round table sees the results." },
  },
});

/** A line of the results as it is stored: an option, a number of the scale, or a word. */
export interface StoredPollResult {
  readonly label: string;
  readonly count: number;
}

@ObjectType({
  implements: Node,
  description:
    "A poll during a presentation. It is not a ballot: it counts people, not delegations, and decides nothing. Nobody learns who answered what. When it closes, the server keeps only the totals and deletes the single answers.",
})
@guard(inherited)
@shareable
@Entity("poll")
@ForeignKey(() => Presentation, ["presentationId", "roundTableId"], ["id", "roundTableId"])
@Index(["presentationId", "id"])
@Check("poll_kind", "kind IN ('CHOICE', 'SCALE', 'WORDS')")
@Check("poll_state", "state IN ('PREPARED', 'OPEN', 'CLOSED', 'SHOWN')")
@Check("poll_question_length", "length(question) BETWEEN 1 AND 300")
@Check("poll_answer_count", "(answer_count IS NULL) = (state IN ('PREPARED', 'OPEN'))")
@Check("poll_results", "state <> 'SHOWN' OR results IS NOT NULL")
export class Poll {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  presentationId!: string;

  @Field(() => PollKind, { description: "How people answer." })
  @Column({ type: "text" })
  kind!: PollKind;

  @Field(() => String, { description: "The question." })
  @Column({ type: "text" })
  question!: string;

  @Field(() => [String], {
    description:
      "For CHOICE, the options; an answer contains their numbers, starting at 1. For SCALE, the labels of 1 and 5. Empty for WORDS.",
  })
  @Column({ type: "text", array: true })
  options!: string[];

  @Field(() => Locale, {
    nullable: true,
    description: "The language of the question and the options; null if the author did not name it.",
  })
  @Column({ type: "text", nullable: true })
  locale!: Locale | null;

  @Field(() => Boolean, { description: "Whether an answer can contain several options. Only for CHOICE." })
  @Column({ type: "boolean" })
  allowsSeveral!: boolean;

  @Field(() => PollState, { description: "The current state." })
  @Column({ type: "text" })
  state!: PollState;

  /** The number of answers at the close. Before, `poll_answer` has one row for each. */
  @Column({ type: "integer", nullable: true })
  answerCount!: number | null;

  /** The totals; null before the close and if there were too few answers. Nobody may see them unless the poll is SHOWN. */
  @Column({ type: "jsonb", nullable: true })
  results!: StoredPollResult[] | null;
}

/** A person's answer. The close of the poll deletes it. */
@Entity("poll_answer")
export class PollAnswer {
  @ForeignKey(() => Poll)
  @PrimaryColumn({ type: "uuid" })
  pollId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  /** Numbers of options, or the number of the scale. */
  @Column({ type: "integer", array: true })
  choices!: number[];

  @Column({ type: "text", array: true })
  words!: string[];
}
