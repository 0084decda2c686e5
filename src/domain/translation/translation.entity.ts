import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { Participation } from "../conference/participation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";

/**
 * The newest translation of a passage by a person, or by a machine. It is out of date while `original` differs from the
 * passage, so an edit needs to know nothing of it. Readers never get the rows of texts and amendments: a person's are
 * copies of what the text holds, and a machine's are drafts.
 */
@Entity("translation")
@Index(["roundTableId", "savedAt"])
export class StoredTranslation {
  /** It has no foreign key, because it refers to several tables. */
  @PrimaryColumn({ type: "uuid" })
  subjectId!: string;

  @PrimaryColumn({ type: "text" })
  part!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @PrimaryColumn({ type: "boolean" })
  isByMachine!: boolean;

  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "text" })
  text!: string;

  @Column({ type: "text" })
  original!: string;

  @Column({ type: "text" })
  originalLocale!: Locale;

  /** Set if the server's own engine has answered. Another passage with the same wording gets the same answer. */
  @Index({ where: "wording_hash IS NOT NULL" })
  @Column({ type: "text", nullable: true })
  wordingHash!: string | null;

  /** Null for the server's own engine, for demo data, and for a title that was typed with the topic or the question. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  savedById!: string | null;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  savedAt!: Date;
}
