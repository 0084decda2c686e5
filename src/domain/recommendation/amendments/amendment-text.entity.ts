import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { Participation } from "../../conference/participation.entity.js";
import { Amendment, type TranslatedChanges } from "./amendment.entity.js";
import type { Edit } from "./word-edits.rules.js";

/** A translation of an amendment. It changes the translation of the paragraph in the same way as the original. */
@Entity("amendment_text")
@Check("amendment_text_size", "length(text) BETWEEN 1 AND 1000000")
export class AmendmentText {
  @ForeignKey(() => Amendment)
  @PrimaryColumn({ type: "uuid" })
  amendmentId!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  /** The whole new text in this language. */
  @Column({ type: "text" })
  text!: string;

  /** For REPLACE: the phrases that it changes in the newest translation of the paragraph or amendment. */
  @Column({ type: "jsonb", nullable: true })
  edits!: readonly Edit[] | null;

  /** The text and the phrases of each change that has a text. Null if there is one, which the other columns describe. */
  @Column({ type: "jsonb", nullable: true })
  changes!: TranslatedChanges["changes"];

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  filedById!: string;
}
