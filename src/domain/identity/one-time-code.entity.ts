import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { AccessCode } from "./access-code.entity.js";

/** Lets a person whom the identity provider has just confirmed sign in once. Only a keyed hash of it is stored. */
@Entity("one_time_code")
export class OneTimeCode {
  @PrimaryColumn({ type: "bytea" })
  codeHash!: Buffer;

  /** The identity link to which the session will belong. */
  @Index()
  @ForeignKey(() => AccessCode)
  @Column({ type: "uuid" })
  linkId!: string;

  /** The subject that the provider has confirmed. */
  @Column({ type: "text" })
  subject!: string;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;
}
