import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { Participation } from "../conference/participation.entity.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";

/**
 * What was filed in one language after the adoption of a version. A ballot rests on the languages of the version, so these words
 * stand beside it. For a language that was voted on, they only confirm words after a corrigendum, or add a missing title.
 */
@Entity("late_translation")
export class LateTranslation {
  @ForeignKey(() => RecommendationVersion)
  @PrimaryColumn({ type: "uuid" })
  versionId!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Column({ type: "jsonb" })
  words!: readonly LateWords[];

  @Column({ type: "boolean" })
  isChecked!: boolean;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  filedById!: string;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  filedAt!: Date;
}

export interface LateWords {
  /** Null for the title. */
  readonly paragraphId: string | null;
  readonly text: string;
  /** The words that it translates. */
  readonly original: string;
  /** The number of the newest corrigendum at the time, or 0. Only one with a higher number replaces these words. */
  readonly afterCorrigendum: number;
}
