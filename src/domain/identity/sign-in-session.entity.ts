import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { AccessCode } from "./access-code.entity.js";
import { Account } from "./account.entity.js";

/** A sign-in on one device. Its tokens are valid until it ends. */
@Entity("sign_in_session")
export class SignInSession {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Account)
  @Column({ type: "uuid" })
  accountId!: string;

  @Index()
  @ForeignKey(() => AccessCode)
  @Column({ type: "uuid" })
  accessCodeId!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  createdAt!: Date;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;

  @Column({ type: "timestamptz", nullable: true })
  endedAt!: Date | null;

  /** SIGNED_OUT, CODE_REVOKED or NEW_DEVICE. Sessions of older versions could also end with REFRESH_REUSED. */
  @Column({ type: "text", nullable: true })
  endReason!: string | null;
}

/**
 * A refresh token, stored as a keyed hash. It works until the client has certainly received a newer one, so that a
 * refresh without a response can be repeated.
 */
@Entity("refresh_token")
@Unique(["tokenHash"])
export class RefreshToken {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => SignInSession)
  @Column({ type: "uuid" })
  sessionId!: string;

  @Column({ type: "bytea" })
  tokenHash!: Buffer;

  @Column({ type: "timestamptz", default: () => "now()" })
  issuedAt!: Date;

  /** The token for which the client received this one; null for the first token of a session. */
  @Index()
  @ForeignKey(() => RefreshToken)
  @Column({ type: "uuid", nullable: true })
  replacesId!: string | null;

  /** When a token that replaces this one was first used. */
  @Column({ type: "timestamptz", nullable: true })
  replacedAt!: Date | null;
}
