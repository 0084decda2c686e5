import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Conference } from "../../conference/conference.entity.js";

/** Where and when a conference was said to take place, until a change. Rows never change. */
@Entity("former_venue")
export class FormerVenue {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Column({ type: "text" })
  city!: string;

  @Column({ type: "date" })
  startsOn!: string;

  @Column({ type: "date" })
  endsOn!: string;

  @Column({ type: "text" })
  timeZone!: string;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  replacedAt!: Date;
}
