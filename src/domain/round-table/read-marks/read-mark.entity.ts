import { Column, Entity, PrimaryColumn } from "typeorm";

/**
 * How far a person has read a list whose ids grow with time. Only this person sees it: it causes no event and is not in
 * the audit trail. There are no foreign keys, so a mark never keeps its subject from being removed.
 */
@Entity("read_mark")
export class ReadMark {
  @PrimaryColumn({ type: "uuid" })
  participationId!: string;

  /** The owner of the list, such as a recommendation for its comments. */
  @PrimaryColumn({ type: "uuid" })
  subjectId!: string;

  @Column({ type: "uuid" })
  lastReadId!: string;
}
