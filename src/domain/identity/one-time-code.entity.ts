import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { AccessCode } from "./access-code.entity.js";

/** Lets a person whom the identity provider has just confirmed, or the importer of a conference, sign in once. Only a keyed hash of it is stored. */
@Entity("one_time_code")
export class OneTimeCode {
  @PrimaryColumn({ type: "bytea" })
  codeHash!: Buffer;

  /** The identity link or access code to which the session will belong. */
  @Index()
  @ForeignKey(() => AccessCode)
  @Column({ type: "uuid" })
  linkId!: string;

  /** The subject that the provider has confirmed; null for an access code. */
  @Column({ type: "text", nullable: true })
  subject!: string | null;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;
}
