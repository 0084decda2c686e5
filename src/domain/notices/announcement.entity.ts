import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Locale, Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../conference/conference.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";

@ObjectType({
  implements: Node,
  description: "A message of the secretariat to the whole conference or to one round table.",
})
@guard(inherited)
@Entity("announcement")
export class Announcement {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Index()
  @ForeignKey(() => RoundTable)
  @Column({ type: "uuid", nullable: true })
  roundTableId!: string | null;

  /** The language for readers whose own one is missing. */
  @Column({ type: "text" })
  originalLocale!: Locale;

  /** The text in each language, including the original one. */
  @Column({ type: "jsonb" })
  texts!: Translations;

  @Field(() => Boolean, {
    description: "Whether it also reaches people who are admitted later, and ends with the split.",
  })
  @Column({ type: "boolean", default: false })
  endsWithSplit!: boolean;

  @Field(() => Date, { description: "When it was made." })
  @Column({ type: "timestamptz", default: () => "now()" })
  madeAt!: Date;

  @Field(() => Date, {
    nullable: true,
    description: "When it was withdrawn; null if it was not. Only the secretariat sees withdrawn announcements.",
  })
  @Column({ type: "timestamptz", nullable: true })
  withdrawnAt!: Date | null;
}
