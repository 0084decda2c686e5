import { Field, ID, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Translations } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { AgendaItem } from "../../domain/round-table/agenda-items/agenda-item.entity.js";
import { Consultation } from "./consultation.entity.js";

@ObjectType({ description: "A group of bureaus that mentioned a theme." })
@guard(inherited)
@smallRows
@shareable
export class ThemeGroup {
  /** Null for the bureaus of all regions that are not shown on their own. */
  regionId!: string | null;

  @Field(() => Int, { description: "The number of bureaus that mentioned the theme, at least 5." })
  bureauCount!: number;
}

@ObjectType({ description: "A subject that several bureaus mentioned in a consultation." })
@guard(inherited)
@shareable
@Entity("theme")
@Unique(["consultationId", "position"])
export class Theme {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Consultation)
  @Column({ type: "uuid" })
  consultationId!: string;

  @Column({ type: "integer" })
  position!: number;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  // The groups are stored when the theme is filed. If they were counted again after a delegation has changed, a comparison could
  // reveal what single bureaus answered.
  @Field(() => [ThemeGroup], {
    description:
      "How many bureaus of each region mentioned the theme. A group is missing if fewer than 5 of its bureaus mentioned the theme, or if fewer than 5 did not. If TOTALS were published, there is one group without a region, which can be a lower bound (`Consultation.results` tells); only the secretariat still gets the regions, from `Consultation.themes`.",
  })
  @Column({ type: "jsonb" })
  groups!: ThemeGroup[];
}

/** A bureau that mentioned a theme in its submitted answer. Only the secretariat may see it. */
@Entity("theme_mention")
export class ThemeMention {
  @ForeignKey(() => Theme, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  themeId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;
}

/** A published theme from which an agenda item originates. */
@Entity("agenda_source")
export class AgendaSource {
  @ForeignKey(() => AgendaItem, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  agendaItemId!: string;

  @Index()
  @ForeignKey(() => Theme)
  @PrimaryColumn({ type: "uuid" })
  themeId!: string;
}
