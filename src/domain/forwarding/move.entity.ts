import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";

/** One move of a text to another agenda item. An item is null once it was removed from the agenda. */
@Entity("recommendation_move")
export class RecommendationMove {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Index()
  @ForeignKey(() => AgendaItem, { onDelete: "SET NULL" })
  @Column({ type: "uuid", nullable: true })
  fromItemId!: string | null;

  @Index()
  @ForeignKey(() => AgendaItem, { onDelete: "SET NULL" })
  @Column({ type: "uuid", nullable: true })
  toItemId!: string | null;

  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  movedAt!: Date;
}
