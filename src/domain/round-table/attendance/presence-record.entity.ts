import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { Account } from "../../identity/account.entity.js";
import { Seat } from "../seats/seat.entity.js";

/** Why a presence record was written. */
export type PresenceSource = "SELF" | "ROLL_CALL" | "SECRETARIAT" | "WITHDRAWN" | "SESSION_END";

/** One check-in or check-out of a delegate at a seat. Append-only: the newest record of each delegate is the current state. */
@Entity("presence_record")
@ForeignKey(() => Seat, ["seatId", "delegationId"], ["id", "delegationId"])
@ForeignKey(() => Delegate, ["delegateId", "delegationId"], ["id", "delegationId"])
@Index(["seatId", "delegateId", "number"], { unique: true })
@Check("presence_record_source", "source IN ('SELF', 'ROLL_CALL', 'SECRETARIAT', 'WITHDRAWN', 'SESSION_END')")
export class PresenceRecord {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  seatId!: string;

  @Column({ type: "uuid" })
  delegationId!: string;

  @Index()
  @Column({ type: "uuid" })
  delegateId!: string;

  /** Numbers a delegate's records at this seat: 1, 2, 3 … Odd numbers are check-ins, even numbers are check-outs. */
  @Column({ type: "integer" })
  number!: number;

  @Column({ type: "timestamptz", default: () => "now()" })
  at!: Date;

  @Index()
  @ForeignKey(() => Account)
  @Column({ type: "uuid" })
  recordedBy!: string;

  @Column({ type: "text", default: "SELF" })
  source!: PresenceSource;

  @Column({ type: "text", nullable: true })
  note!: string | null;
}
