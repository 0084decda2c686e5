import { Field, ID, Int, ObjectType } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import type { Count } from "../numbering.rules.js";
import { ParagraphChangeKind, ParagraphKind, ParagraphLevel, PieceOperation } from "./paragraph.enums.js";
import { Conformity } from "../versions/recommendation-version.entity.js";

@ObjectType("ParagraphText", { description: "A paragraph in one language." })
@guard(inherited)
@smallRows
@shareable
export class ParagraphTextObject {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;
  @Field(() => String, { description: "The text." })
  text!: string;
}

@ObjectType({ description: "A paragraph as it is in one version of a text or in a preview." })
@guard(inherited)
@shareable
export class Paragraph {
  @Field(() => ID, {
    description: "Identifies the paragraph in all versions of the text. Mutations expect this id.",
  })
  paragraphId!: string;
  @Field(() => ParagraphKind, { description: "The kind of paragraph." })
  kind!: ParagraphKind;
  @Field(() => ParagraphLevel, { description: "Its place in the structure of the text." })
  level!: ParagraphLevel;
  @Field(() => String, {
    nullable: true,
    description:
      'The number by which an operative paragraph is cited. It is unique in the text and the same in all languages: "2", "2 (a)", "2 (a) (i)", or "I/2" in the first annex. Null in the preamble, and for headings, titles of annexes and unnumbered paragraphs.',
  })
  number!: string | null;
  @Field(() => String, {
    nullable: true,
    description: "The text in the requested language; null if there is no translation.",
  })
  text!: string | null;
  @Field(() => [ParagraphTextObject], { description: "The text in all languages in which it exists." })
  texts!: ParagraphTextObject[];
  count!: Count;
  /** The language in which the paragraph was requested. */
  locale!: Locale;
}

@ObjectType({ description: "A piece of text in the comparison of two versions." })
@guard(inherited)
@smallRows
@shareable
export class TextPiece {
  @Field(() => PieceOperation, { description: "Which of the two versions have this piece." })
  op!: PieceOperation;
  @Field(() => String, { description: "The text, including spaces." })
  text!: string;
}

@ObjectType({ description: "The translation of a paragraph or a title whose original has changed since." })
@guard(inherited)
@smallRows
@shareable
export class OutdatedTranslation {
  @Field(() => ID, {
    description: "The paragraph: `Paragraph.paragraphId`. For the title, the id of the recommendation.",
  })
  paragraphId!: string;
  @Field(() => Int, {
    description:
      "The number of the version to which the translation belongs; 0 if it was already outdated when the text was forwarded, merged or copied for a drafting group. For one that a drafting group gave back, the version that the group took.",
  })
  version!: number;
  @Field(() => String, { description: "The outdated translation." })
  text!: string;
  locale!: Locale;
  /** The paragraph in that version, in the original language. */
  original!: string;
  /** What it reads now, if that is known. Otherwise `versionId` has it. */
  presentOriginal?: string;
  originalLocale!: Locale;
  /** The version that lacks a newer translation, and the index of the paragraph in it; null for the title. */
  versionId!: string;
  index!: number | null;
}

@ObjectType({ description: "The state of the translation of one version into one working language." })
@guard(inherited)
@shareable
export class VersionLanguage {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;
  @Field(() => Conformity, {
    nullable: true,
    description: "How reliable the text in this language is; null while paragraphs are missing.",
  })
  conformity!: Conformity | null;
  @Field(() => String, { nullable: true, description: "The title in this language; null if it is not translated." })
  title!: string | null;
  @Field(() => [Paragraph], {
    description: "The paragraphs without a translation into this language. Their `text` is in the original language.",
  })
  missingParagraphs!: Paragraph[];
  versionId!: string;
}

@ObjectType({ description: "The difference between two versions of a paragraph, in the original language." })
@guard(inherited)
@shareable
export class ParagraphChange {
  @Field(() => ParagraphChangeKind, { description: "The kind of difference." })
  change!: ParagraphChangeKind;
  @Field(() => Boolean, {
    description: "Whether the paragraph was moved. A moved paragraph can also have a changed text.",
  })
  isMoved!: boolean;
  @Field(() => Paragraph, {
    description: "The paragraph in the later version, or in the earlier version if it was removed.",
  })
  paragraph!: Paragraph;
  @Field(() => String, {
    nullable: true,
    description: "The number in the earlier version; null if the paragraph is new or preambular.",
  })
  formerNumber!: string | null;
  @Field(() => [TextPiece], {
    description:
      "The text of both versions in pieces. EQUAL and INSERT together give the later text, and EQUAL and DELETE the earlier one, apart from what a reader cannot see. If a paragraph is too long (more than 2,000 words, spaces and punctuation marks), has more than 200 changes or would take too long to compare, there is one DELETE piece with the old text and one INSERT piece with the new text.",
  })
  pieces!: TextPiece[];
}
