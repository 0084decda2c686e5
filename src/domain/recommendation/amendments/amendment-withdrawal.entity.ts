import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Participation } from "../../conference/participation.entity.js";
import { Amendment } from "./amendment.entity.js";

/** Says why an amendment is WITHDRAWN, if its delegation has not simply withdrawn it: staff did, or a correction replaced it. */
@Entity("amendment_withdrawal")
export class AmendmentWithdrawal {
  @ForeignKey(() => Amendment)
  @PrimaryColumn({ type: "uuid" })
  amendmentId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  withdrawnById!: string;

  @Index()
  @ForeignKey(() => Amendment)
  @Column({ type: "uuid", nullable: true })
  replacementId!: string | null;

  /** Whether the replacement has other words. Otherwise only its proposer differs. */
  @Column({ type: "boolean", default: false })
  isReworded!: boolean;
}
