import { Column, Entity, ForeignKey, PrimaryColumn, Unique } from "typeorm";
import { Participation } from "../../conference/participation.entity.js";
import { RoundTable } from "../round-table.entity.js";

/** The participation that all hall screens of a round table share. It stands for no person and is only an observer there. */
@Entity("hall_screen")
@Unique(["participationId"])
@ForeignKey(() => RoundTable, ["roundTableId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["participationId", "conferenceId"], ["id", "conferenceId"])
export class HallScreen {
  @PrimaryColumn({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  participationId!: string;

  @Column({ type: "uuid" })
  conferenceId!: string;
}
