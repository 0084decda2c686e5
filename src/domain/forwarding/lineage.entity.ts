import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Participation } from "../conference/participation.entity.js";
import { RecommendationParagraph } from "../recommendation/paragraphs/paragraph.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import type { LineageRelation } from "./lineage.enums.js";

/**
 * Links a recommendation to one from which it was forwarded or merged. Rows are inserted together with the new
 * recommendation and never change. Each recommendation is forwarded or merged at most once, and always into a new one,
 * so there are no cycles.
 */
@Entity("recommendation_origin")
@Unique(["recommendationId", "position"])
@Check("recommendation_origin_position", "position > 0")
@Check("recommendation_origin_other", "origin_id <> recommendation_id")
@Check("recommendation_origin_relation", "relation IN ('FORWARDED', 'MERGED')")
export class RecommendationOrigin {
  @ForeignKey(() => Recommendation)
  @PrimaryColumn({ type: "uuid" })
  recommendationId!: string;

  @Index({ unique: true })
  @ForeignKey(() => Recommendation)
  @PrimaryColumn({ type: "uuid" })
  originId!: string;

  /** Starts at 1 for each recommendation. */
  @Column({ type: "integer" })
  position!: number;

  @Column({ type: "text" })
  relation!: LineageRelation;

  @Column({ type: "timestamptz", default: () => "now()" })
  at!: Date;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  byId!: string;
}

/**
 * Links a paragraph to the paragraph and version from which it was copied. A paragraph has several origins if identical
 * paragraphs were merged. Rows never change.
 */
@Entity("paragraph_origin")
@ForeignKey(() => RecommendationParagraph, ["versionId", "paragraphId"], ["versionId", "paragraphId"])
@ForeignKey(() => RecommendationParagraph, ["originVersionId", "originParagraphId"], ["versionId", "paragraphId"])
export class ParagraphOrigin {
  /** The id of the new paragraph, the same in all versions of the new text. */
  @PrimaryColumn({ type: "uuid" })
  paragraphId!: string;

  @Index()
  @PrimaryColumn({ type: "uuid" })
  originVersionId!: string;

  @PrimaryColumn({ type: "uuid" })
  originParagraphId!: string;

  /** The first version that contains the new paragraph. */
  @Column({ type: "uuid" })
  versionId!: string;
}
