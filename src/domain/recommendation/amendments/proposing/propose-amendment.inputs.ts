import { Field, ID, InputType, Int } from "type-graphql";
import { ParagraphKind, ParagraphLevel } from "../../paragraphs/paragraph.enums.js";
import { AmendmentKind } from "../amendment.enums.js";

const DESCRIPTIONS = {
  paragraphId:
    "The paragraph to delete, replace or move: `Paragraph.paragraphId` in the current version. Its sub-paragraphs are deleted or moved with it.",
  afterParagraphId:
    "For ADD and MOVE: the paragraph of the same kind after which the paragraph will be. If omitted, it will be the first of its kind.",
  paragraphKind: "For ADD: the kind of the new paragraph; OPERATIVE if omitted.",
  text: "For ADD and REPLACE: the new text in the original language, up to 300,000 characters. If it has several paragraphs, ADD adds them all and REPLACE splits the paragraph.",
  levels:
    "The level of each paragraph that is added or split off. If omitted, typed numbers such as (a) decide, or else the paragraph before.",
};

@InputType({ description: "One of several changes that an amendment makes." })
export class AmendmentChangeInput {
  @Field(() => AmendmentKind, { description: "The kind of change." })
  kind!: AmendmentKind;

  @Field(() => ID, { nullable: true, description: DESCRIPTIONS.paragraphId })
  paragraphId?: string | null;

  @Field(() => ID, { nullable: true, description: DESCRIPTIONS.afterParagraphId })
  afterParagraphId?: string | null;

  @Field(() => ParagraphKind, { nullable: true, description: DESCRIPTIONS.paragraphKind })
  paragraphKind?: ParagraphKind | null;

  @Field(() => String, { nullable: true, description: DESCRIPTIONS.text })
  text?: string | null;

  @Field(() => [ParagraphLevel], { nullable: true, description: DESCRIPTIONS.levels })
  levels?: ParagraphLevel[] | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "True takes `text` as it is: only blank lines separate paragraphs, typed numbers are words, line breaks and tabs count as changes, and a new paragraph may read like an existing one.",
  })
  isLiteral?: boolean | null;
}

@InputType({ description: "Input for proposing an amendment." })
export class ProposeAmendmentInput {
  @Field(() => ID, { description: "The recommendation to amend." })
  recommendationId!: string;

  @Field(() => Int, {
    description:
      "The number of the version that the amendment changes. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => AmendmentKind, {
    nullable: true,
    description:
      "The kind of a single change. It must be REPLACE for an amendment to another amendment. Omit it with `changes`, or if only the title changes.",
  })
  kind?: AmendmentKind | null;

  @Field(() => ID, { nullable: true, description: DESCRIPTIONS.paragraphId })
  paragraphId?: string | null;

  @Field(() => ID, { nullable: true, description: DESCRIPTIONS.afterParagraphId })
  afterParagraphId?: string | null;

  @Field(() => ParagraphKind, { nullable: true, description: DESCRIPTIONS.paragraphKind })
  paragraphKind?: ParagraphKind | null;

  @Field(() => String, { nullable: true, description: DESCRIPTIONS.text })
  text?: string | null;

  @Field(() => [ParagraphLevel], { nullable: true, description: DESCRIPTIONS.levels })
  levels?: ParagraphLevel[] | null;

  @Field(() => [AmendmentChangeInput], {
    nullable: true,
    description: "Up to 50 changes that are decided in one vote. Send either this or `kind`.",
  })
  changes?: AmendmentChangeInput[] | null;

  @Field(() => String, {
    nullable: true,
    description: "A new title, up to 300 characters, alone or with other changes.",
  })
  title?: string | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "The amendment whose text this one changes. It must not itself change another amendment. Omit it to amend the recommendation.",
  })
  parentId?: string | null;

  @Field(() => ID, {
    nullable: true,
    description: "The `changeId` of the change whose text this one changes, if the parent has several with a text.",
  })
  parentChangeId?: string | null;

  @Field(() => ID, {
    nullable: true,
    description: "For staff: the delegation that proposed this aloud. It gets a notice, and can disown the amendment.",
  })
  onBehalfOfId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description: "For staff: true for a proposal of the chair, such as a compromise. It is decided like any other.",
  })
  isChairsProposal?: boolean | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "True refuses the amendment with CHANGE_ALREADY_PROPOSED if an open amendment of the same proposer makes one of its changes.",
  })
  refuseDuplicates?: boolean | null;
}
