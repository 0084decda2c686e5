import { Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";

/** A conference that was imported as a practice copy. Either it or its original can be deleted without the other. */
@Entity("practice_copy")
export class PracticeCopy {
  @ForeignKey(() => Conference)
  @PrimaryColumn({ type: "uuid" })
  conferenceId!: string;

  /** With `number`, the real conference as its file names it. A copy of a copy names the same one. */
  @Column({ type: "text" })
  seriesCode!: string;

  @Column({ type: "integer" })
  number!: number;

  /** The real conference. While it is not on this server, the id that the file has named, or null for a file without one. */
  @Column({ type: "uuid", nullable: true })
  originalId!: string | null;
}

/** Who a person of a practice copy is in the real conference, also if a name is corrected later. Namesakes have several rows. */
@Entity("copied_person")
export class CopiedPerson {
  @ForeignKey(() => Participation)
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  @PrimaryColumn({ type: "uuid" })
  originalId!: string;
}
