import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, DeleteDateColumn, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { IdeaTopic } from "../breakout/topics/idea-topic.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import type { OutdatedTitles } from "./translations/outdated-titles.rules.js";

export enum RecommendationState {
  DRAFT = "DRAFT",
  PROPOSED = "PROPOSED",
  UNDER_CONSIDERATION = "UNDER_CONSIDERATION",
  ADOPTED = "ADOPTED",
  ENDORSED = "ENDORSED",
  NOT_ADOPTED = "NOT_ADOPTED",
  DEFERRED = "DEFERRED",
  WITHDRAWN = "WITHDRAWN",
  FORWARDED = "FORWARDED",
  MERGED = "MERGED",
}
registerEnumType(RecommendationState, {
  name: "RecommendationState",
  description: "The state of a recommendation.",
  valuesConfig: {
    DRAFT: {
      description:
        "Not proposed yet. Everybody admitted to the round table can see it. The delegation that wrote it can propose it.",
    },
    PROPOSED: { description: "Proposed to the round table. No ballot on it has been opened yet." },
    UNDER_CONSIDERATION: {
      description: "A ballot on it, an amendment or a motion has been opened, but there is no final decision yet.",
    },
    ADOPTED: { description: "Adopted by a round table other than the plenary." },
    ENDORSED: { description: "Adopted by the plenary." },
    NOT_ADOPTED: { description: "Rejected by vote, or left without an operative paragraph by a separate vote." },
    DEFERRED: { description: "Set aside without a vote on it, because a motion to take no action was carried." },
    WITHDRAWN: { description: "Withdrawn before the vote on the text itself." },
    FORWARDED: { description: "Adopted by its round table and forwarded to the plenary, which works on a copy." },
    MERGED: { description: "Merged with other recommendations into a new one." },
  },
});

@ObjectType({
  implements: Node,
  description: "A text that a delegation or the chair proposes to a round table. It has numbered versions.",
})
@guard(inherited)
@shareable
@Entity("recommendation")
@Unique(["roundTableId", "number"])
@Unique(["id", "roundTableId"])
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
@Check("recommendation_number", "number > 0")
@Check("recommendation_removed", "removed_at IS NULL OR state = 'WITHDRAWN'")
@Check("recommendation_version", "current_version > 0")
@Check(
  "recommendation_state",
  "state IN ('DRAFT', 'PROPOSED', 'UNDER_CONSIDERATION', 'ADOPTED', 'NOT_ADOPTED', 'DEFERRED', 'WITHDRAWN', 'FORWARDED', 'MERGED')",
)
export class Recommendation {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @Column({ type: "uuid" })
  agendaItemId!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "integer" })
  number!: number;

  @Field(() => String, {
    description: "The document symbol, unique in the conference series, for example HNCB/15/AFR/R.3.",
  })
  @Column({ type: "text" })
  symbol!: string;

  @Column({ type: "text" })
  title!: string;

  /** Translations of `title`. A new title has none. */
  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  @Column({ type: "jsonb", default: () => "'{}'" })
  outdatedTitles!: OutdatedTitles;

  /** The API returns ENDORSED for what the plenary adopted. This column stores ADOPTED in both cases. */
  @Column({ type: "text" })
  state!: RecommendationState;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  proposedById!: string;

  /** The person who submitted it; null if it was imported with the conference file. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  submittedById!: string | null;

  /** The delegation for which `submittedById` typed it; null unless staff did. */
  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid", nullable: true })
  enteredForId!: string | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the delegation for which staff entered it said that it is not its own; null if it has not.",
  })
  @Column({ type: "timestamptz", nullable: true })
  disownedAt!: Date | null;

  /** The topic of ideas from which it was drafted. */
  @Index({ where: "topic_id IS NOT NULL" })
  @ForeignKey(() => IdeaTopic)
  @Column({ type: "uuid", nullable: true })
  topicId!: string | null;

  @Column({ type: "integer", default: 1 })
  currentVersion!: number;

  @Field(() => Date, { description: "When it was proposed." })
  @Column({ type: "timestamptz", default: () => "now()" })
  proposedAt!: Date;

  /** When the chair removed it. The methods of TypeORM then no longer find it, but SQL and the loaders do. */
  @DeleteDateColumn({ type: "timestamptz" })
  removedAt!: Date | null;
}
