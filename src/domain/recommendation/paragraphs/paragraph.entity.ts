import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import type { ParagraphKind, ParagraphLevel } from "./paragraph.enums.js";
import { RecommendationVersion } from "../versions/recommendation-version.entity.js";

/** A paragraph in one version. It keeps its `paragraphId` in later versions, even if its text changes. */
@Entity("recommendation_paragraph")
@Unique(["versionId", "position"])
@Check("recommendation_paragraph_position", "position > 0")
@Check("recommendation_paragraph_kind", "kind IN ('PREAMBULAR', 'OPERATIVE')")
@Check("recommendation_paragraph_place", "cardinality(place) > 0")
export class RecommendationParagraph {
  @ForeignKey(() => RecommendationVersion)
  @PrimaryColumn({ type: "uuid" })
  versionId!: string;

  @Index()
  @PrimaryColumn({ type: "uuid" })
  paragraphId!: string;

  /** Starts at 1 in each version. */
  @Column({ type: "integer" })
  position!: number;

  @Column({ type: "text" })
  kind!: ParagraphKind;

  @Column({ type: "text", default: "PARAGRAPH" })
  level!: ParagraphLevel;

  /** Sort key among the paragraphs of the same kind (place.rules.ts). Unlike `position`, it does not shift. */
  @Column({ type: "integer", array: true })
  place!: number[];
}

/** A paragraph in one language. When all paragraphs exist in a language, `RecommendationText` has the whole text. */
@Entity("paragraph_text")
@ForeignKey(() => RecommendationParagraph, ["versionId", "paragraphId"], ["versionId", "paragraphId"])
@Check("paragraph_text_length", "length(text) BETWEEN 1 AND 1000000")
export class ParagraphText {
  @PrimaryColumn({ type: "uuid" })
  versionId!: string;

  @PrimaryColumn({ type: "uuid" })
  paragraphId!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Column({ type: "text" })
  text!: string;
}
