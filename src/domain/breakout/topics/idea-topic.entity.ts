import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale, Translations } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Breakout } from "../breakout.entity.js";

@ObjectType({
  implements: Node,
  description: "What a ranking offers: a group of ideas that staff have formed, or one idea as it is.",
})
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

  @Field(() => ID, {
    nullable: true,
    description:
      "The id of the idea whose words the topic took as its title; null if staff have named it. If staff withdraw or erase that idea, the topic is deleted and its title is empty. Do not copy these words into a text, from which they cannot be erased.",
  })
  @Index()
  @ForeignKey("idea")
  @Column({ type: "uuid", nullable: true })
  ideaId!: string | null;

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
