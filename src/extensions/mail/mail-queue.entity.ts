import { Check, Column, Entity, PrimaryColumn } from "typeorm";
import type { MailPauseReason } from "./mail.enums.js";

/** What all nodes share about the sending account. The table has one row, which is locked before any row of `mail`. */
@Entity("mail_queue")
@Check("mail_queue_one_row", "id")
export class MailQueue {
  @PrimaryColumn({ type: "boolean" })
  id!: boolean;

  /** Until `leasedUntil`, only this node may be connected to the mail server. */
  @Column({ type: "uuid", nullable: true })
  senderId!: string | null;

  @Column({ type: "timestamptz", nullable: true })
  leasedUntil!: Date | null;

  /** When SMTP_RATE allows the next attempt. */
  @Column({ type: "timestamptz", nullable: true })
  nextSlotAt!: Date | null;

  /** Null unless the queue is paused. */
  @Column({ type: "text", nullable: true })
  pauseReason!: MailPauseReason | null;

  @Column({ type: "timestamptz", nullable: true })
  pausedAt!: Date | null;

  /** When one mail, the probe, tests whether the pause can end. */
  @Column({ type: "timestamptz", nullable: true })
  resumesAt!: Date | null;

  /**
   * The last refusal was of a mail that had failed before, so its recipient may be the real cause. A mail that has not been
   * tried yet is then a probe at once.
   */
  @Column({ type: "boolean", default: false })
  admitsUntried!: boolean;
}
