import { Check, Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import type { SpeakingPolicy } from "./speakers-list.enums.js";

/** The speakers' list of an agenda item. The row exists once the list has been opened. Clients read `SpeakersListObject`. */
@Entity("speakers_list")
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
@Check("speakers_list_policy", "policy IN ('FIRST_COME', 'FEWEST_FIRST')")
@Check("speakers_list_seconds", "seconds > 0")
export class SpeakersList {
  @PrimaryColumn({ type: "uuid" })
  agendaItemId!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "boolean" })
  isOpen!: boolean;

  /** Time limit for a statement or question in seconds; null if there is no limit. */
  @Column({ type: "integer", nullable: true })
  seconds!: number | null;

  /** Copied from the rule set when the list was first opened. */
  @Column({ type: "text" })
  policy!: SpeakingPolicy;
}
