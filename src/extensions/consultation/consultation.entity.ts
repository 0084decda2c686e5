import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../../domain/conference/conference.entity.js";

export enum ConsultationState {
  PREPARED = "PREPARED",
  OPEN = "OPEN",
  CLOSED = "CLOSED",
  PUBLISHED = "PUBLISHED",
}
registerEnumType(ConsultationState, {
  name: "ConsultationState",
  description: "The state of a consultation.",
  valuesConfig: {
    PREPARED: { description: "Only the secretariat sees it." },
    OPEN: { description: "Bureaus can answer. Nobody sees the answers of others or how many there are." },
    CLOSED: {
      description: "No answer can change any more. The secretariat sees the submitted answers and files themes.",
    },
    PUBLISHED: { description: "All participants see the themes." },
  },
});

export enum PublishedFigures {
  REGIONS = "REGIONS",
  TOTALS = "TOTALS",
}
registerEnumType(PublishedFigures, {
  name: "PublishedFigures",
  description:
    "Which figures of a consultation everybody outside the secretariat gets. Never both, because their difference would reveal small groups.",
  valuesConfig: {
    REGIONS: {
      description:
        "The figures of regions in which at least 5 delegations gave an answer and at least 5 did not give it. No total, and no number of answers.",
    },
    TOTALS: {
      description:
        "Exact totals with the number of answers, and no regional figure. A question with fewer than 6 answers has no totals. If at most 2 answers differ from the others, there is only a lower bound. A theme needs 5 delegations.",
    },
  },
});

export enum ConsultationQuestionKind {
  TEXT = "TEXT",
  CHOICE = "CHOICE",
  RANK = "RANK",
  SCALE = "SCALE",
}
registerEnumType(ConsultationQuestionKind, {
  name: "ConsultationQuestionKind",
  description: "How a bureau answers a question of a consultation.",
  valuesConfig: {
    TEXT: { description: "With a text." },
    CHOICE: { description: "With one of the options." },
    RANK: { description: "With some or all of the options, the most important one first." },
    SCALE: { description: "With a number from 1 to 5." },
  },
});

@ObjectType({
  implements: Node,
  description:
    "Questions to all bureaus before a conference: what they expect from it. Each member delegation gives one answer.",
})
@guard(inherited)
@shareable
@Entity("consultation")
@Check("consultation_published_after_opening", "published_at IS NULL OR opened_at IS NOT NULL")
export class Consultation {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  // There is no column for the state, because the database's clock changes it. See `stateOf()`.
  @Column({ type: "timestamptz", nullable: true })
  openedAt!: Date | null;

  @Field(() => Date, {
    description: "When the consultation closes or was closed. The clock of the database decides.",
  })
  @Column({ type: "timestamptz" })
  closesAt!: Date;

  @Column({ type: "timestamptz", nullable: true })
  publishedAt!: Date | null;

  /** Means nothing before `publishedAt` is set, and never changes afterwards. */
  @Column({ type: "text", default: PublishedFigures.REGIONS })
  figures!: PublishedFigures;

  /**
   * The record that chairs could see the figures of their region, as releases up to 0.6.0 allowed after the close. They could
   * subtract these from TOTALS, which are therefore only lower bounds where the difference would reveal a region.
   */
  @Column({ type: "boolean", default: false })
  hasRegionalPreview!: boolean;

  @Field(() => Int, {
    description:
      "Grows when the secretariat changes the questions, the closing time or the themes. Send it as `expectedVersion`. Answers do not change it.",
  })
  @Column({ type: "integer", default: 1 })
  version!: number;
}

/** An option of a question, as it is stored. */
export interface StoredOption {
  readonly text: string;
  readonly translations: Translations;
}

@ObjectType({ description: "A question of a consultation." })
@guard(inherited)
@shareable
@Entity("consultation_question")
@Check("consultation_question_kind", "kind IN ('TEXT', 'CHOICE', 'RANK', 'SCALE')")
export class ConsultationQuestion {
  @ForeignKey(() => Consultation)
  @PrimaryColumn({ type: "uuid" })
  consultationId!: string;

  @Field(() => Int, { description: "The number of the question in its consultation, starting at 1." })
  @PrimaryColumn({ type: "integer" })
  number!: number;

  @Field(() => ConsultationQuestionKind, { description: "How a bureau answers." })
  @Column({ type: "text" })
  kind!: ConsultationQuestionKind;

  @Column({ type: "text" })
  text!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  textTranslations!: Translations;

  @Column({ type: "jsonb" })
  options!: StoredOption[];
}
