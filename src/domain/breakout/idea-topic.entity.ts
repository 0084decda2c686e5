import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale, Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Breakout } from "./breakout.entity.js";

@ObjectType({ implements: Node, description: "A group of ideas that the staff of a round table has formed." })
@guard(inherited)
@shareable
@Entity("idea_topic")
@Unique(["id", "breakoutId"])
@Index(["breakoutId"])
@ForeignKey(() => Breakout, ["breakoutId", "roundTableId"], ["id", "roundTableId"])
export class IdeaTopic {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  breakoutId!: string;

  @Column({ type: "text" })
  title!: string;

  /** The language of `title`. */
  @Column({ type: "text" })
  locale!: Locale;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  @Field(() => Boolean, {
    description: "Whether the topic was deleted or merged into another. Closed rankings and events still name it.",
  })
  @Column({ type: "boolean", default: false })
  isRemoved!: boolean;

  /** Never a topic that was merged itself: a merge also redirects the topics that were merged earlier. */
  @Index()
  @ForeignKey(() => IdeaTopic)
  @Column({ type: "uuid", nullable: true })
  mergedIntoId!: string | null;
}
