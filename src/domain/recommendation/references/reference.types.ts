import { Field, ID, ObjectType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";

@ObjectType("ShiftedReference", {
  description: 'A reference such as "paragraph 2 above" that no longer leads to the paragraph that it meant.',
})
@guard(inherited)
@smallRows
@shareable
export class ShiftedReferenceObject {
  @Field(() => ID, { description: "Identifies the reference in one version. `correctReferences` expects it." })
  referenceId!: string;
  @Field(() => ID, { description: "The paragraph in which it stands: `Paragraph.paragraphId`." })
  paragraphId!: string;
  @Field(() => String, { nullable: true, description: "The number of that paragraph; null if it has none yet." })
  paragraphNumber!: string | null;
  @Field(() => String, { description: "The reference with the words around it, in the original language." })
  phrase!: string;
  @Field(() => String, { description: 'The number as it is written, such as "2 (a)".' })
  cited!: string;
  @Field(() => String, {
    nullable: true,
    description: "The number that it should have; null if the paragraph is gone, or a number alone cannot lead to it.",
  })
  corrected!: string | null;
}

@ObjectType({ description: "A number in a reference that the chair corrected or confirmed." })
@guard(inherited)
@smallRows
@shareable
export class EditorialChange {
  @Field(() => ID, { description: "The paragraph in which the reference stands: `Paragraph.paragraphId`." })
  paragraphId!: string;
  @Field(() => String, { description: "The number as it was written." })
  cited!: string;
  @Field(() => String, { description: "The number as it is written now." })
  corrected!: string;
}
