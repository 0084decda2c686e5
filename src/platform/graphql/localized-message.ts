import { Field, ObjectType } from "type-graphql";
import type { Sentence } from "../kernel/sentence.js";
import { guard, inherited } from "./policy.js";

@ObjectType({
  description:
    "A message for people in all working languages, as plain text. In Arabic, French and Spanish, values in it can stand between the Unicode isolates U+2068 and U+2069.",
})
@guard(inherited)
export class LocalizedMessage implements Sentence {
  @Field(() => String, { description: "Arabic." })
  ar!: string;
  @Field(() => String, { description: "English." })
  en!: string;
  @Field(() => String, { description: "French." })
  fr!: string;
  @Field(() => String, { description: "Spanish." })
  es!: string;
}
