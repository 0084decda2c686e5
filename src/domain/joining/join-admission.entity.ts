import { Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { Delegate } from "../conference/delegations/delegate.entity.js";

/** What an admission has brought, and whether it was a slip. Unlike the request, it stays. */
@Entity("join_admission")
export class JoinAdmission {
  @ForeignKey(() => Delegate)
  @PrimaryColumn({ type: "uuid" })
  delegateId!: string;

  @Column({ type: "boolean", default: false })
  hasAddedDelegation!: boolean;

  /** The attendance leaves out this delegate's check-ins. They stay stored, because the recount replays them. */
  @Column({ type: "boolean", default: false })
  isVoid!: boolean;

  /** The ended seats that the attendance leaves out too. */
  @Column({ type: "uuid", array: true, default: () => "'{}'" })
  voidSeatIds!: string[];
}
