import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Participation } from "../../conference/participation.entity.js";
import { RoundTable } from "../round-table.entity.js";

/** One change of the presiding officer. Append-only, because the minutes name who presided when a decision was taken. */
@Entity("chair_record")
@Unique(["roundTableId", "number"])
@ForeignKey(() => RoundTable, ["roundTableId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["participationId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["recordedById", "conferenceId"], ["id", "conferenceId"])
export class ChairRecord {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  conferenceId!: string;

  /** Numbers the changes at one round table: 1, 2, 3 … */
  @Column({ type: "integer" })
  number!: number;

  /** The new presiding officer; null if there is none because the round table has no facilitator. */
  @Index()
  @Column({ type: "uuid", nullable: true })
  participationId!: string | null;

  @Index()
  @Column({ type: "uuid" })
  recordedById!: string;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  at!: Date;
}
