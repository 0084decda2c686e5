import { Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { Ballot } from "../ballot/ballot.entity.js";

/** Marks a consensus ballot that the chair opened, closed and declared in one step, because nobody opposed its amendment. */
@Entity("agreement")
export class Agreement {
  @ForeignKey(() => Ballot)
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  /** The wording that nobody opposed. The recount looks up its positions. */
  @Column({ type: "text" })
  wordingHash!: string;
}
