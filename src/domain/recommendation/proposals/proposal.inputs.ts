import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { ParagraphKind } from "../paragraphs/paragraph.enums.js";

@InputType({ description: "Input for proposing a change in another language than that of the text." })
export class ProposeInOwnLanguageInput {
  @Field(() => ID, { description: "The recommendation to amend." })
  recommendationId!: string;

  @Field(() => Int, {
    description: "The number of its version. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => Locale, { description: "The language of `text`: a working language, but not that of the original." })
  locale!: Locale;

  @Field(() => String, {
    description: "The whole paragraph as it should read, up to 10,000 characters, or the whole title, up to 300.",
  })
  text!: string;

  @Field(() => ID, {
    nullable: true,
    description: "The paragraph to replace, or for the title the id of the recommendation. Omit it to add a paragraph.",
  })
  paragraphId?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The translation that the user has changed into `text`, so that the desk sees which words are new. If omitted, it is the newest translation, also an outdated one.",
  })
  startText?: string | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "For a new paragraph: the one of the same kind after which it will be. If omitted, it will be the first of its kind.",
  })
  afterParagraphId?: string | null;

  @Field(() => ParagraphKind, { nullable: true, description: "For a new paragraph: its kind; OPERATIVE if omitted." })
  paragraphKind?: ParagraphKind | null;
}

@InputType({ description: "Input for taking back a proposal." })
export class WithdrawProposalInput {
  @Field(() => ID, { description: "The proposal." })
  proposalId!: string;
}

@InputType({ description: "Input for declining to word a proposal." })
export class DeclineProposalInput extends WithdrawProposalInput {
  @Field(() => String, {
    nullable: true,
    description: "Why, up to 500 characters. Everybody at the round table can read it.",
  })
  reason?: string | null;
}
