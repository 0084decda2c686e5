import { Field, ID, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, PrimaryColumn, Unique } from "typeorm";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { RecommendationVersion } from "../../recommendation/versions/recommendation-version.entity.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";

/** The two versions have the whole wordings. This keeps what screens and the record quote, so that they need not compare them. */
@ObjectType({ description: "A correction of a paragraph or of the title that staff have made without a ballot." })
@guard(inherited)
@smallRows
@shareable
@Entity("editorial_correction")
@Unique(["recommendationId", "version"])
export class EditorialCorrection {
  @ForeignKey(() => RecommendationVersion)
  @PrimaryColumn({ type: "uuid" })
  versionId!: string;

  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Field(() => Int, { description: "The number of the version that it created." })
  @Column({ type: "integer" })
  version!: number;

  @Field(() => ID, { nullable: true, description: "The `Paragraph.paragraphId`; null for the title." })
  @Column({ type: "uuid", nullable: true })
  paragraphId!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The number that the paragraph had before the correction; null if it had none, and for the title.",
  })
  @Column({ type: "text", nullable: true })
  paragraphNumber!: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      'The words that were wrong, in the original language. " … " stands between several places. Null if only the level has changed.',
  })
  @Column({ type: "text", nullable: true })
  formerWords!: string | null;

  @Field(() => String, { nullable: true, description: "The same places as they read after the correction." })
  @Column({ type: "text", nullable: true })
  words!: string | null;

  @Field(() => ParagraphLevel, { nullable: true, description: "The new level; null if it has not changed." })
  @Column({ type: "text", nullable: true })
  level!: ParagraphLevel | null;

  @Field(() => Date, { nullable: true, description: "When it was undone, by the next version; null if it stands." })
  @Column({ type: "timestamptz", nullable: true })
  undoneAt!: Date | null;
}
