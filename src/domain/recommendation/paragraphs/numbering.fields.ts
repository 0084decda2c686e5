import { Arg, Field, InputType, ObjectType, Query, Resolver } from "type-graphql";
import { rejectArgument } from "../../../platform/graphql/input.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited, signedIn } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { countParagraphs, labelOf } from "../numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "./paragraph.enums.js";
import { MAX_PARAGRAPHS } from "../paragraphs.rules.js";

@InputType({ description: "The place of a paragraph in the structure of a text." })
class ParagraphStructureInput {
  @Field(() => ParagraphKind, { description: "The kind of paragraph." })
  kind!: ParagraphKind;
  @Field(() => ParagraphLevel, { description: "Its level." })
  level!: ParagraphLevel;
}

@ObjectType({ description: "How a paragraph would be numbered." })
@guard(inherited)
@smallRows
class ParagraphNumbering {
  @Field(() => String, { nullable: true, description: "As `Paragraph.number`." })
  number!: string | null;
  @Field(() => String, { nullable: true, description: "As `Paragraph.label`." })
  label!: string | null;
}

@Resolver()
export class NumberingResolver {
  @guard(signedIn)
  @Query(() => [ParagraphNumbering], {
    description: "Numbers the paragraphs of a text that is not stored yet, for example in the preview of a merge.",
  })
  paragraphNumbering(
    @Arg("paragraphs", () => [ParagraphStructureInput], { description: `In order, at most ${MAX_PARAGRAPHS}.` })
    paragraphs: ParagraphStructureInput[],
    @Arg("locale", () => Locale, { description: "The language of the labels." }) locale: Locale,
  ): ParagraphNumbering[] {
    if (paragraphs.length > MAX_PARAGRAPHS) rejectArgument("paragraphs", `send at most ${MAX_PARAGRAPHS}.`);
    return countParagraphs(paragraphs).map((count) => ({ number: count.number, label: labelOf(count, locale) }));
  }
}
