import { Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { AccessCode } from "./access-code.entity.js";

/** Lets the device on which a meeting was started sign in again. It has one secret, and a row for each meeting. */
@Entity("starter_secret")
export class StarterSecret {
  @PrimaryColumn({ type: "bytea" })
  secretHash!: Buffer;

  /** The first code of the secretariat. The secret signs in with it, and so ends with it. */
  @Index()
  @ForeignKey(() => AccessCode)
  @PrimaryColumn({ type: "uuid" })
  accessCodeId!: string;
}
