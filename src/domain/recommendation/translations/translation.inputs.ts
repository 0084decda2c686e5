import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";

@InputType({ description: "The translation of one paragraph." })
export class ParagraphTranslationInput {
  @Field(() => ID, { description: "The paragraph: `Paragraph.paragraphId`." })
  paragraphId!: string;

  @Field(() => String, {
    description: "The translated text, without blank lines. A typed number at its start is removed.",
  })
  text!: string;

  @Field(() => String, {
    nullable: true,
    description: "The filed translation that this one replaces; none if omitted. Another one gives `StaleVersion`.",
  })
  expectedText?: string | null;
}

@InputType({ description: "Input for filing a translation." })
export class FileTranslationInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => Int, {
    description:
      "The number of the version that was translated. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => Int, {
    nullable: true,
    description:
      "How many `corrigenda` of the adopted text the sender has read; 0 if omitted. They change its words, but not its version. Another number gives `StaleVersion`.",
  })
  expectedCorrigendumCount?: number | null;

  @Field(() => Locale, {
    description: "The language of the translation. It must be a working language of the conference.",
  })
  locale!: Locale;

  @Field(() => String, {
    nullable: true,
    description:
      "The whole translation as it was typed or pasted, up to 300,000 characters. It must have as many paragraphs as the version: between blank lines, or as `readText` finds them. Typed numbers are removed. Send either this or `paragraphs`.",
  })
  text?: string | null;

  @Field(() => [ParagraphTranslationInput], {
    nullable: true,
    description:
      "The paragraphs to add or change. Paragraphs that are already filed in this language and are not listed here do not change. Send either this or `text`.",
  })
  paragraphs?: ParagraphTranslationInput[] | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The title in this language, up to 300 characters. If omitted, it does not change. A conformed translation without a title can be sent again with one.",
  })
  title?: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The filed title that `title` replaces; none if omitted. Another one gives `StaleVersion`.",
  })
  expectedTitle?: string | null;

  @Field(() => Boolean, {
    description:
      "Whether the translation has been compared with the original. If true, it counts as one of the translations that are required before voting, and only `replacesConformed` can change it.",
  })
  isConformed!: boolean;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, a conformed translation is replaced in a new version of the text, which is otherwise the same. The new translation must be checked again, so `isConformed` must be false. Refused while a ballot on the text is open or not declared.",
  })
  replacesConformed?: boolean | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The filed paragraphs that the sender has read, with blank lines between them; none if omitted. Others give `StaleVersion` if `text` replaces them, or if `isConformed` would call a colleague's draft checked without sending it.",
  })
  expectedText?: string | null;
}
