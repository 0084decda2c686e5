import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Account } from "./account.entity.js";

/**
 * A personal access code. Only a keyed hash of it is stored. Its owner can use it on several devices until it expires.
 *
 * A row with an `issuer` is an identity link for single sign-on. Its hash is random, so no code matches it. Links are in this
 * table so that everything that revokes or reports the codes of a person also covers them.
 */
@Entity("access_code")
@Unique(["codeHash"])
@Check("access_code_identity", "(issuer IS NULL) = (subject IS NULL AND email IS NULL)")
export class AccessCode {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Account)
  @Column({ type: "uuid" })
  accountId!: string;

  @Column({ type: "bytea" })
  codeHash!: Buffer;

  @Column({ type: "timestamptz", default: () => "now()" })
  createdAt!: Date;

  /** The account that issued the code; null if a command on the server did. */
  @Index()
  @ForeignKey(() => Account)
  @Column({ type: "uuid", nullable: true })
  createdBy!: string | null;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;

  @Column({ type: "timestamptz", nullable: true })
  revokedAt!: Date | null;

  /** The OpenID Connect provider of an identity link. */
  @Column({ type: "text", nullable: true })
  issuer!: string | null;

  /** A link by email address gets its subject at the first sign-in. It never changes after that. */
  @Index()
  @Column({ type: "text", nullable: true })
  subject!: string | null;

  @Index()
  @Column({ type: "text", nullable: true })
  email!: string | null;

  /** True for the row behind the links in a person's mails. Its hash is random, too. */
  @Column({ type: "boolean", default: false })
  isForMail!: boolean;

  /** True if its issuer has said that it is printed on a badge. */
  @Column({ type: "boolean", default: false })
  isForBadge!: boolean;
}
