import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";

@ObjectType({
  description: "The text that the chair has put on all screens, and the paragraph that the room works on.",
})
@guard(inherited)
@shareable
@Entity("paragraph_focus")
@ForeignKey(() => Recommendation, ["recommendationId", "roundTableId"], ["id", "roundTableId"])
export class ParagraphFocus {
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  @Field(() => ID, { description: "The id of the text." })
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "The paragraph; null if the chair has not taken one up yet, or if it was deleted since.",
  })
  @Column({ type: "uuid", nullable: true })
  paragraphId!: string | null;
}

/** It counts only while the paragraph has this wording, so no writer of a version has to know about it. */
@Entity("agreed_paragraph")
export class AgreedParagraph {
  @ForeignKey(() => Recommendation)
  @PrimaryColumn({ type: "uuid" })
  recommendationId!: string;

  @PrimaryColumn({ type: "uuid" })
  paragraphId!: string;

  /** SHA-256 of the paragraph in the original language. */
  @Column({ type: "text" })
  textHash!: string;
}
