import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { OMITTED_LOCALE } from "../round-table/require-locale.js";
import { ParagraphKind, ParagraphLevel } from "./paragraphs/paragraph.enums.js";
import { ReadingCorrectionInput } from "./reading/reading.types.js";
import { ConflictResolutionInput } from "./concurrent-edit.errors.js";

@InputType({ description: "A paragraph of a new or revised text." })
class ParagraphInput {
  @Field(() => ParagraphKind, {
    description: "The kind of paragraph. All preambular paragraphs come before the operative ones.",
  })
  kind!: ParagraphKind;

  @Field(() => ParagraphLevel, {
    nullable: true,
    description:
      "Its place in the structure; if omitted, what a typed number at the start of an operative paragraph shows, or else PARAGRAPH.",
  })
  level?: ParagraphLevel | null;

  @Field(() => String, {
    description:
      "The text, without blank lines. A typed number at its start is removed if the server prints one there.",
  })
  text!: string;
}

@InputType()
export abstract class NewRecommendationInput {
  @Field(() => ID, { description: "The agenda item under which it is proposed." })
  agendaItemId!: string;

  @Field(() => String, { description: "The title, up to 300 characters." })
  title!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The text as it was typed or pasted, up to 300,000 characters. The server finds its paragraphs, their kinds and their levels, as `readText` shows. Send either this or `paragraphs`.",
  })
  text?: string | null;

  @Field(() => [ReadingCorrectionInput], {
    nullable: true,
    description: "Up to 1,000 corrections to the reading of `text`.",
  })
  corrections?: ReadingCorrectionInput[] | null;

  @Field(() => [ParagraphInput], {
    nullable: true,
    description:
      "The paragraphs of the text: at most 1,000, with at most 300,000 characters in total. Send either this or `text`.",
  })
  paragraphs?: ParagraphInput[] | null;

  @Field(() => Locale, { nullable: true, description: `The language of title and text. ${OMITTED_LOCALE}` })
  locale?: Locale | null;

  @Field(() => ID, { nullable: true, description: "The topic of ideas at this round table from which the text comes." })
  topicId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, it is a chair's text. The facilitator, vice-chairs, rapporteurs and the secretariat write those.",
  })
  isChairsText?: boolean | null;
}

@InputType({ description: "Input for proposing a recommendation." })
export class ProposeRecommendationInput extends NewRecommendationInput {
  @Field(() => ID, {
    nullable: true,
    description:
      "For staff: the seated member delegation that proposed the text aloud. It is told, and can disown the text.",
  })
  onBehalfOfId?: string | null;
}

@InputType()
export abstract class RevisionInput {
  @Field(() => String, {
    nullable: true,
    description: "The new title, up to 300 characters. If omitted, the title does not change.",
  })
  title?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The new text in the original language, up to 300,000 characters. The server reads it as `readText` shows. Paragraphs that it still has keep their kind and level. Send either this or `paragraphs`.",
  })
  text?: string | null;

  @Field(() => [ReadingCorrectionInput], {
    nullable: true,
    description: "Up to 1,000 corrections to the reading of `text`.",
  })
  corrections?: ReadingCorrectionInput[] | null;

  @Field(() => [ParagraphInput], {
    nullable: true,
    description:
      "The paragraphs of the new text. A paragraph with unchanged or similar text keeps its `paragraphId`. Send either this or `text`.",
  })
  paragraphs?: ParagraphInput[] | null;

  @Field(() => [ConflictResolutionInput], {
    nullable: true,
    description: "After a `ConcurrentEdit`: which wording counts in each of its conflicts. Up to 1,001.",
  })
  resolutions?: ConflictResolutionInput[] | null;
}

@InputType({ description: "Input for revising a recommendation." })
export class ReviseRecommendationInput extends RevisionInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => Int, {
    description:
      "The number of the version on which the revision is based. If it is no longer current, the mutation returns `StaleVersion`, unless `merge` is true.",
  })
  expectedVersion!: number;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, the revision is merged by paragraph with the versions after `expectedVersion`, and creates no version if it changes nothing. If both change the same paragraph, the mutation returns `ConcurrentEdit`.",
  })
  merge?: boolean | null;
}
