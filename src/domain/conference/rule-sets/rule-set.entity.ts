import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Series } from "../series.entity.js";
import { readRules, type Rules, type StoredRules } from "./rule-set.rules.js";

@ObjectType({
  implements: Node,
  description:
    "The rules of procedure of a conference. A rule set never changes; changed rules get a new version. Every decision cites its rule set.",
})
@guard(inherited)
@shareable
@Entity("rule_set")
@Unique(["seriesId", "code", "version"])
@Check("rule_set_version", "version > 0")
export class RuleSet {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Series)
  @Column({ type: "uuid" })
  seriesId!: string;

  @Field(() => String, { description: "Short code of the rule set." })
  @Column({ type: "text" })
  code!: string;

  @Field(() => Int, { description: "Version of the rule set, from 1." })
  @Column({ type: "integer" })
  version!: number;

  @Field(() => String, { description: "Title." })
  @Column({ type: "text" })
  title!: string;

  @Field(() => String, { description: "The source of the rules." })
  @Column({ type: "text" })
  citation!: string;

  /** Stored exactly as given. When read, `readRules` adds defaults for missing rules. */
  @Column({
    type: "jsonb",
    transformer: { to: (rules: StoredRules) => rules, from: (stored: StoredRules) => readRules(stored) },
  })
  rules!: Rules;
}
