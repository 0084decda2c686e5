import { Field, ObjectType } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { TranslationMark } from "../../corrigenda/corrigendum.enums.js";
import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import type { Wording } from "../wording.js";

@guard(inherited)
@ObjectType({
  description:
    "What happened at a round table, in one language. The server writes it from the stored data. Everybody admitted reads the same text, so it contains only decisions that were declared.",
})
export class SummaryRecord {
  roundTable!: RoundTable;
  wording!: Wording;
}

@guard(inherited)
@ObjectType({ description: "A section of the summary record." })
export class SummarySection {
  record!: SummaryRecord;

  @Field(() => String, { description: "The heading." })
  title!: string;

  @Field(() => AgendaItem, { nullable: true, description: "The agenda item; null for the first section." })
  agendaItem!: AgendaItem | null;
}

@guard(inherited)
@ObjectType({ description: "A generated sentence of the summary record. Nobody can edit it." })
export class SummarySentence {
  @Field(() => String, {
    description: "Plain text. Names that run in the other direction stand between Unicode isolates (U+2066 to U+2069).",
  })
  text!: string;

  @Field(() => Node, { description: "The object from which the sentence was written, for example a ballot." })
  source!: { readonly id: string };

  /** The text whose adoption the sentence reports, and the language of the record. */
  adoption?: { readonly text: Recommendation; readonly locale: Locale };
}

@guard(inherited)
@smallRows
@shareable
@ObjectType({ description: "A paragraph of an adopted text." })
class AdoptedParagraph {
  @Field(() => ParagraphLevel, { description: "Its place in the structure of the text." })
  level!: ParagraphLevel;

  @Field(() => String, { nullable: true, description: "As `Paragraph.label`." })
  label!: string | null;

  @Field(() => String, { description: "Plain text." })
  text!: string;
}

@guard(inherited)
@shareable
@ObjectType({ description: "The wording of a recommendation as it was adopted, with its adopted amendments." })
export class AdoptedText {
  @Field(() => Locale, {
    description: "The language that was asked for, or the original language if there is no checked translation.",
  })
  locale!: Locale;

  @Field(() => String, { description: "The title." })
  title!: string;

  @Field(() => [AdoptedParagraph], { description: "The paragraphs, in order." })
  paragraphs!: AdoptedParagraph[];

  @Field(() => [TranslationMark], { description: "What readers of this language must know." })
  marks!: readonly TranslationMark[];
}
