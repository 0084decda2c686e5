import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";

/**
 * The final document of a conference. It is a draft until the secretariat publishes it, and never changes afterwards.
 */
@Entity("conclusions")
@Check("conclusions_version", "version > 0")
@Check(
  "conclusions_published",
  "(published_at IS NULL) = (hash IS NULL) AND (published_at IS NULL) = (published_by_id IS NULL)",
)
export class Conclusions {
  @ForeignKey(() => Conference)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  /** Starts at 1 and increases each time the draft is saved. */
  @Column({ type: "integer" })
  version!: number;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  arrangedById!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  arrangedAt!: Date;

  @Column({ type: "timestamptz", nullable: true })
  publishedAt!: Date | null;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  publishedById!: string | null;

  /** Hexadecimal SHA-256 hash of the document in all languages (conclusions.rules.ts). */
  @Column({ type: "text", nullable: true })
  hash!: string | null;

  /** Also covers the kinds and levels of the paragraphs. Null in drafts, and if a release up to 0.3.0 has published it. */
  @Column({ type: "text", nullable: true })
  paragraphsHash!: string | null;
}

/** The preamble in one language. */
@Entity("conclusion_preamble")
@Check("conclusion_preamble_length", "length(text) BETWEEN 1 AND 20000")
export class ConclusionPreamble {
  @ForeignKey(() => Conclusions)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Column({ type: "text" })
  text!: string;
}

/** The position of an endorsed recommendation in the document. */
@Entity("conclusion_item")
@Check("conclusion_item_position", "position > 0")
export class ConclusionItem {
  @ForeignKey(() => Conclusions)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  @PrimaryColumn({ type: "integer" })
  position!: number;

  @Index({ unique: true })
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;
}
