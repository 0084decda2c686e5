import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../platform/graphql/locale.js";
import { Participation } from "../conference/participation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";

/** It opens the desk of a round table and nothing else. Unlike an appointment, it is no admission. */
@Entity("translator")
export class Translator {
  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;
}

/** The task that a person has open. It tells colleagues, and keeps nobody from saving. */
@Entity("translation_claim")
export class TranslationClaim {
  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  @Column({ type: "uuid" })
  subjectId!: string;

  @Column({ type: "text" })
  part!: string;

  @Column({ type: "text" })
  locale!: Locale;

  @Column({ type: "timestamptz" })
  endsAt!: Date;
}

/** A reader has asked for a translation. The desk learns only how many have. A person's translation deletes the row. */
@Entity("translation_request")
export class TranslationRequest {
  @PrimaryColumn({ type: "uuid" })
  subjectId!: string;

  @PrimaryColumn({ type: "text" })
  part!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Index()
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  @Index()
  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @Column({ type: "uuid" })
  roundTableId!: string;
}

/** The language in which a delegate follows a round table. Only the numbers of delegations are shown. */
@Entity("reading_language")
export class ReadingLanguage {
  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  @Column({ type: "text" })
  locale!: Locale;
}
