import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Locale } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../../conference/participation.entity.js";
import { Recommendation } from "../recommendation.entity.js";
import type { MeantTarget, RecordedCorrection } from "../references/references.rules.js";

@ObjectType({
  implements: Node,
  description: "One version of the text of a recommendation. Versions never change. Each revision creates a new one.",
})
@guard(inherited)
@shareable
@Entity("recommendation_version")
@Unique(["recommendationId", "number"])
@Check("recommendation_version_number", "number > 0")
@Check("recommendation_version_title", "length(title) BETWEEN 1 AND 300")
export class RecommendationVersion {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Field(() => Int, { description: "The number of the version, starting at 1." })
  @Column({ type: "integer" })
  number!: number;

  @Field(() => String, { description: "The title in this version." })
  @Column({ type: "text" })
  title!: string;

  @Field(() => Locale, { description: "The language in which the text was proposed." })
  @Column({ type: "text" })
  originalLocale!: Locale;

  @Field(() => String, {
    description:
      "Hexadecimal SHA-256 hash of {locale, text, title} in canonical JSON (sorted keys, NFC). A ballot stores this hash to fix the text that is voted on.",
  })
  @Column({ type: "text" })
  hash!: string;

  @Field(() => Date, { description: "When the version was created." })
  @Column({ type: "timestamptz", default: () => "now()" })
  createdAt!: Date;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  createdById!: string | null;

  /** What references mean whose numbers lead elsewhere in this version; null if there are none. */
  @Column({ type: "jsonb", nullable: true })
  meantTargets!: readonly MeantTarget[] | null;

  /** Set if the chair created this version by correcting references. */
  @Column({ type: "jsonb", nullable: true })
  corrections!: readonly RecordedCorrection[] | null;
}

export enum Conformity {
  ORIGINAL = "ORIGINAL",
  DRAFT = "DRAFT",
  CONFORMED = "CONFORMED",
}
registerEnumType(Conformity, {
  name: "Conformity",
  description: "How reliable the text in one language is.",
  valuesConfig: {
    ORIGINAL: { description: "The text in the language in which it was proposed." },
    DRAFT: { description: "A translation that has not been compared with the original." },
    CONFORMED: { description: "A translation that the secretariat has compared with the original." },
  },
});

/** A version in one language: its paragraphs, joined by blank lines. Only a draft translation may be replaced. */
@Entity("recommendation_text")
@Check("recommendation_text_length", "length(text) BETWEEN 1 AND 1000000")
@Check("recommendation_text_conformity", "conformity IN ('ORIGINAL', 'DRAFT', 'CONFORMED')")
export class RecommendationText {
  @ForeignKey(() => RecommendationVersion)
  @PrimaryColumn({ type: "uuid" })
  versionId!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Column({ type: "text" })
  text!: string;

  @Column({ type: "text" })
  conformity!: Conformity;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  filedById!: string | null;
}
