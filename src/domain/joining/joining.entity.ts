import { Column, Entity, ForeignKey, PrimaryColumn, Unique } from "typeorm";
import { Conference } from "../conference/conference.entity.js";

/** The joining code of a conference. It is stored as it is, because the hall shows it and it only lets people ask. */
@Entity("joining")
@Unique(["code"])
export class Joining {
  @ForeignKey(() => Conference)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  @Column({ type: "text" })
  code!: string;

  @Column({ type: "text" })
  linkKey!: string;

  @Column({ type: "boolean" })
  isOpen!: boolean;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;

  @Column({ type: "boolean" })
  allowsNewCountries!: boolean;
}
