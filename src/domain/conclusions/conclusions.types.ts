import { Field, Int, ObjectType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { ParagraphKind, ParagraphLevel } from "../recommendation/paragraphs/paragraph.enums.js";
import type { ArrangedConclusion, ArrangedConclusions } from "./conclusions.loaders.js";

export const UNDECIDED =
  "The texts that are missing from the conclusions because they still wait for a decision: those that are PROPOSED or UNDER_CONSIDERATION at any round table, and those that a region has adopted but not forwarded. Texts of the plenary come first. The quota of texts for each round table limits the list.";

@ObjectType({ description: "A text in one language." })
@guard(inherited)
@shareable
export class ConclusionsText {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;
  @Field(() => String, { description: "The text." })
  text!: string;
}

@ObjectType({ description: "A paragraph of an endorsed recommendation." })
@guard(inherited)
@smallRows
@shareable
export class ConclusionsParagraph {
  @Field(() => ParagraphKind, { description: "The kind of paragraph." })
  kind!: ParagraphKind;
  @Field(() => ParagraphLevel, { description: "Its place in the structure of the text." })
  level!: ParagraphLevel;
  @Field(() => String, { nullable: true, description: "As `Paragraph.label`, in the requested language." })
  label!: string | null;
  @Field(() => String, {
    nullable: true,
    description: "As `Paragraph.number`: unique in the text; null if the paragraph cannot be cited by number.",
  })
  number!: string | null;
  @Field(() => String, {
    nullable: true,
    description: "The text; null if there is no conformed translation into the requested language.",
  })
  text!: string | null;
}

@ObjectType({ description: "An endorsed recommendation as part of the conclusions." })
@guard(inherited)
@shareable
export class ConclusionsItem {
  readonly recommendationId: string;
  readonly versionId: string;
  readonly originalLocale: Locale;
  @Field(() => Int, { description: "The number in the document, starting at 1." })
  readonly number: number;
  @Field(() => String, { description: "The document symbol of the recommendation." })
  readonly symbol: string;
  readonly title: string;
  @Field(() => [ConclusionsText], {
    description: "The original title and the titles of the conformed translations, sorted by language code.",
  })
  readonly titles: readonly ConclusionsText[];
  @Field(() => [String], {
    description: "The symbols of the recommendations from which it was forwarded or merged, the nearest first.",
  })
  readonly origins: readonly string[];
  @Field(() => [ConclusionsText], {
    description: "The original text and its conformed translations, sorted by language code.",
  })
  readonly texts: readonly ConclusionsText[];
  constructor(item: ArrangedConclusion) {
    this.recommendationId = item.recommendationId;
    this.versionId = item.versionId;
    this.originalLocale = item.originalLocale;
    this.number = item.number;
    this.symbol = item.symbol;
    this.title = item.title;
    this.titles = item.titles as ConclusionsText[];
    this.origins = item.origins;
    this.texts = item.texts as ConclusionsText[];
  }
}

@ObjectType("Conclusions", {
  description:
    "The final document of a conference, with all endorsed recommendations. It is a draft until the secretariat publishes it.",
})
@guard(inherited)
@shareable
export class ConclusionsObject {
  readonly document: ArrangedConclusions;
  @Field(() => Int, {
    description: "The version of the draft. Send it as `expectedVersion` when you change the draft.",
  })
  readonly version: number;
  @Field(() => String, {
    description: "The title of the conference. A published document keeps the one that its hash covers.",
  })
  readonly title: string;
  @Field(() => [ConclusionsText], {
    description: "The preamble in all its languages, sorted by language code.",
  })
  readonly preambles: readonly ConclusionsText[];
  @Field(() => [ConclusionsItem], { description: "The endorsed recommendations, in order." })
  readonly items: readonly ConclusionsItem[];
  @Field(() => Date, { nullable: true, description: "When the document was published; null while it is a draft." })
  readonly publishedAt: Date | null;
  constructor(document: ArrangedConclusions) {
    this.document = document;
    this.version = document.conclusions.version;
    this.title = document.title;
    this.preambles = document.preamble as ConclusionsText[];
    this.items = document.items.map((item) => new ConclusionsItem(item));
    this.publishedAt = document.conclusions.publishedAt;
  }
}
