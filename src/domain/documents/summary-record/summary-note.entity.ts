import { Field, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { Participation } from "../../conference/participation.entity.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../../round-table/round-table.entity.js";

@guard(inherited)
@ObjectType({ description: "Prose that the rapporteur added to a section of the summary record, in one language." })
@Entity("summary_note")
@Check("summary_note_section", "section_id = coalesce(agenda_item_id, round_table_id)")
@Check("summary_note_locale", "locale IN ('AR', 'EN', 'FR', 'ES')")
export class SummaryNote {
  /** The agenda item, or the round table for the first section. */
  @PrimaryColumn({ type: "uuid" })
  sectionId!: string;

  @Field(() => Locale, { description: "The language." })
  @PrimaryColumn({ type: "text" })
  locale!: Locale;

  @Index()
  @ForeignKey(() => RoundTable)
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @ForeignKey(() => AgendaItem, { onDelete: "CASCADE" })
  @Column({ type: "uuid", nullable: true })
  agendaItemId!: string | null;

  /** Empty if the note was removed. The row stays, so that no version is used twice. */
  @Field(() => String, { description: "The prose, as plain text." })
  @Column({ type: "text" })
  text!: string;

  @Column({ type: "integer" })
  version!: number;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  savedById!: string;
}
