import { Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Recommendation } from "../../domain/recommendation/recommendation.entity.js";
import { AgendaItem } from "../../domain/round-table/agenda-items/agenda-item.entity.js";

/** A conclusion of an earlier conference from which an agenda item originates. */
@Entity("agenda_conclusion")
export class AgendaConclusion {
  @ForeignKey(() => AgendaItem, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  agendaItemId!: string;

  @Index()
  @ForeignKey(() => Recommendation)
  @PrimaryColumn({ type: "uuid" })
  recommendationId!: string;
}
