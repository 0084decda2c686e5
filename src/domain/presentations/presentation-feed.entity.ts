import { Column, Entity, PrimaryColumn } from "typeorm";

/** How the changes of a presentation are published. The row is created when it is first needed. */
@Entity("presentation_feed")
export class PresentationFeed {
  @PrimaryColumn({ type: "uuid" })
  presentationId!: string;

  /** The topic for the people who may run the polls. */
  @Column({ type: "uuid" })
  presenterTopicId!: string;

  /** No node publishes counts before this time; null if none were published yet. */
  @Column({ type: "timestamptz", nullable: true })
  nextCountsAt!: Date | null;
}

/** A count that has changed and is not published yet. Each change adds its own row, so that it waits for no other. */
@Entity("changed_count")
export class ChangedCount {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  presentationId!: string;

  /** The question whose support has changed; null for the number of answers to a poll. */
  @Column({ type: "uuid", nullable: true })
  questionId!: string | null;
}
