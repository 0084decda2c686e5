import { Entity, ForeignKey, PrimaryColumn } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { RecommendationVersion } from "../versions/recommendation-version.entity.js";

/** A version that has replaced the translation of the title. Versions do not keep these, so comparing two cannot show it. */
@Entity("replaced_title")
export class ReplacedTitle {
  @ForeignKey(() => RecommendationVersion)
  @PrimaryColumn({ type: "uuid" })
  versionId!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;
}
