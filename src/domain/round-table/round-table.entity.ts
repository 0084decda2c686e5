import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import type { Translations } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { Region } from "../conference/regions/region.entity.js";
import { RoundTableKind } from "./round-table.enums.js";

export { RoundTableKind };

export enum RoundTableState {
  SCHEDULED = "SCHEDULED",
  OPEN = "OPEN",
  SUSPENDED = "SUSPENDED",
  CLOSED = "CLOSED",
  CANCELLED = "CANCELLED",
}
registerEnumType(RoundTableState, {
  name: "RoundTableState",
  description: "The state of a round table.",
  valuesConfig: {
    SCHEDULED: { description: "Planned. It can be opened or cancelled." },
    OPEN: { description: "In session." },
    SUSPENDED: { description: "Interrupted. It can be resumed." },
    CLOSED: { description: "Finished. Only the secretariat can reopen it." },
    CANCELLED: { description: "Cancelled before it was opened." },
  },
});

@ObjectType({
  implements: Node,
  description:
    "A regional round table, the plenary, a drafting group or a panel. Only viewers who are admitted to it can read it.",
})
@guard(inherited)
@shareable
@Entity("round_table")
@Unique(["conferenceId", "code"])
@Unique(["conferenceId", "regionId"])
@Unique(["id", "kind"])
@Unique(["id", "conferenceId"])
@ForeignKey(() => Region, ["regionId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Participation, ["presidingId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey("agenda_item", ["splitItemId", "id"], ["id", "roundTableId"])
@Index("round_table_one_plenary", ["conferenceId"], { unique: true, where: "kind = 'PLENARY'" })
@Check("round_table_region_iff_regional", "(kind = 'REGIONAL') = (region_id IS NOT NULL)")
@Check("round_table_code_form", "code ~ '^[A-Z]{2,6}$'")
@Check("round_table_kind", "kind IN ('REGIONAL', 'PLENARY', 'DRAFTING_GROUP', 'PANEL')")
@Check("round_table_state", "state IN ('SCHEDULED', 'OPEN', 'SUSPENDED', 'CLOSED', 'CANCELLED')")
@Check("round_table_resumes_after_suspension", "resumes_at IS NULL OR state = 'SUSPENDED'")
export class RoundTable {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Field(() => RoundTableKind, { description: "The kind of round table." })
  @Column({ type: "text" })
  kind!: RoundTableKind;

  @Index()
  @Column({ type: "uuid", nullable: true })
  regionId!: string | null;

  @Field(() => String, { description: "Short code used in symbols, for example AFR." })
  @Column({ type: "text" })
  code!: string;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  /** Sort order among the round tables of the conference. */
  @Column({ type: "integer" })
  position!: number;

  @Field(() => RoundTableState, { description: "The current state." })
  @Column({ type: "text" })
  state!: RoundTableState;

  @Field(() => Date, {
    nullable: true,
    description: "When a SUSPENDED round table is expected to resume, if the chair has said so; null otherwise.",
  })
  @Column({ type: "timestamptz", nullable: true })
  resumesAt!: Date | null;

  /** Null unless it is CLOSED, and if an import or a release up to 0.3.0 has closed it: then before any change of its seats. */
  @Column({ type: "timestamptz", nullable: true })
  closedAt!: Date | null;

  @Field(() => Int, {
    description: "The version of the agenda. Send it as `expectedVersion` when you change the agenda.",
  })
  @Column({ type: "integer", default: 1 })
  agendaVersion!: number;

  /** Number of the last recommendation. The next number is taken while this row is locked. */
  @Column({ type: "integer", default: 0 })
  lastRecommendation!: number;

  /** The vice-chair who has the chair; null while the facilitator presides. */
  @Column({ type: "uuid", nullable: true })
  presidingId!: string | null;

  /** While the regions meet: at the plenary the item that was split, and at a region that takes part its copy. */
  @Column({ type: "uuid", nullable: true })
  splitItemId!: string | null;
}
