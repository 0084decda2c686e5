import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { Conference } from "../../conference/conference.entity.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import type { EngineFailure } from "../engine/engine-failure.rules.js";

/** The secretariat has turned machine translation on. That counts only on servers whose engine is at `destination`. */
@Entity("translation_consent")
export class TranslationConsent {
  @ForeignKey(() => Conference)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  @Column({ type: "text" })
  destination!: string;

  /** Why the latest request for this conference gave no translation; null if it gave one. */
  @Column({ type: "text", nullable: true })
  failure!: EngineFailure | null;
}

/** How far the events of a round table have been searched for new words. */
@Entity("translation_scan")
export class TranslationScan {
  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "bigint" })
  seq!: string;

  /** The working languages at that time. */
  @Column({ type: "text", array: true })
  locales!: Locale[];
}

/** A wording that waits for the engine. An answer is stored only if it can delete this row. */
@Entity("translation_job")
@Index("translation_job_waiting", ["priority", "queuedAt"], { where: "due_at IS NOT NULL" })
export class TranslationJob {
  @PrimaryColumn({ type: "uuid" })
  subjectId!: string;

  @PrimaryColumn({ type: "text" })
  part!: string;

  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Index()
  @ForeignKey(() => RoundTable, { onDelete: "CASCADE" })
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "text" })
  original!: string;

  @Column({ type: "text" })
  originalLocale!: Locale;

  /** The same for the same words and language anywhere in the conference. */
  @Index()
  @Column({ type: "text" })
  wordingHash!: string;

  /** The lowest comes first. */
  @Column({ type: "integer" })
  priority!: number;

  /** When it was queued, or when it last failed. */
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  queuedAt!: Date;

  /** In the future while a server waits for the answer. Null after it has failed, until `retryFailedJobs()`. */
  @Column({ type: "timestamptz", nullable: true })
  dueAt!: Date | null;

  /** Counts the failures that these words may have caused. A refusal raises it at least to `MAX_FAILURES`. */
  @Column({ type: "integer", default: 0 })
  failureCount!: number;
}
