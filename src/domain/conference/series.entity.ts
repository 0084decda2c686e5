import { Field, ID, ObjectType } from "type-graphql";
import { Check, Column, Entity, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";

@ObjectType({
  implements: Node,
  description:
    "A series of conferences, for example an annual conference. Numbers of conferences and symbols of recommendations are unique within it.",
})
@guard(inherited)
@shareable
@Entity("series")
@Unique(["code"])
@Check("series_code_form", "code ~ '^[A-Z][A-Z0-9]{1,11}$'")
export class Series {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Field(() => String, {
    description: "Short code with which the symbols of all recommendations start, for example HNCB.",
  })
  @Column({ type: "text" })
  code!: string;

  @Field(() => String, { description: "Title of the series at its latest edition." })
  @Column({ type: "text" })
  title!: string;
}
