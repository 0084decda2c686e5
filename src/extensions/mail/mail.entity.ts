import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Participation } from "../../domain/conference/participation.entity.js";
import { AccessCode } from "../../domain/identity/access-code.entity.js";
import { type MailFailure, type MailKind, MailState } from "./mail.enums.js";

/** The newest mail of one kind to a person. Its text and its link are made when it is sent. */
@Entity("mail")
@Index("mail_due", ["nextAttemptAt"], { where: "next_attempt_at IS NOT NULL" })
@Check("mail_kind", "kind IN ('INVITATION', 'REMINDER', 'NEW_LINK')")
@Check("mail_state", "state IN ('PENDING', 'DELIVERED', 'FAILED')")
@Check("mail_pending", "(state = 'PENDING') = (next_attempt_at IS NOT NULL)")
export class Mail {
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  @PrimaryColumn({ type: "text" })
  kind!: MailKind;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  queuedAt!: Date;

  /** What the secretariat has added to an invitation. */
  @Column({ type: "text", nullable: true })
  note!: string | null;

  @Column({ type: "text", default: MailState.PENDING })
  state!: MailState;

  @Column({ type: "integer", default: 0 })
  attemptCount!: number;

  @Column({ type: "timestamptz", nullable: true, default: () => "clock_timestamp()" })
  nextAttemptAt!: Date | null;

  @Column({ type: "timestamptz", nullable: true })
  lastAttemptAt!: Date | null;

  @Column({ type: "text", nullable: true })
  failure!: MailFailure | null;

  /** What the mail server said when it refused. It can quote the address. */
  @Column({ type: "text", nullable: true })
  reply!: string | null;

  /** Identifies the attempt that is running. No other one starts until it has ended or `leasedUntil` has passed. */
  @Column({ type: "uuid", nullable: true })
  leaseId!: string | null;

  @Column({ type: "timestamptz", nullable: true })
  leasedUntil!: Date | null;
}

/** A link in a mail, as a keyed hash. It stays after its use, because with it the person can ask for a new one. */
@Entity("mail_link")
export class MailLink {
  @PrimaryColumn({ type: "bytea" })
  tokenHash!: Buffer;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  participationId!: string;

  /** The link works only while this code is valid, and its sign-in belongs to this code. */
  @Index()
  @ForeignKey(() => AccessCode)
  @Column({ type: "uuid" })
  accessCodeId!: string;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  createdAt!: Date;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;

  @Column({ type: "timestamptz", nullable: true })
  usedAt!: Date | null;

  /** Of the idempotency key with which the link was used. */
  @Column({ type: "bytea", nullable: true })
  keyHash!: Buffer | null;
}
