import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

export const MAX_CHANGES = 100;
/** Of one text, with those that were not issued. */
export const MAX_CORRIGENDA = 50;

@InputType({ description: "The corrected words of one paragraph or of the title." })
export class CorrigendumChangeInput {
  @Field(() => ID, { nullable: true, description: "The paragraph: `Paragraph.paragraphId`. Omit it for the title." })
  paragraphId?: string | null;

  @Field(() => String, {
    description:
      "The whole paragraph without its number and without blank lines, or the title of up to 300 characters.",
  })
  text!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The words that the sender has read; those before the first corrigendum if omitted. Others give `StaleVersion`.",
  })
  expectedText?: string | null;
}

@InputType({ description: "The input of proposeCorrigendum." })
export class ProposeCorrigendumInput {
  @Field(() => ID, {
    description: `The recommendation. It must be ADOPTED, ENDORSED or FORWARDED. It can have ${MAX_CORRIGENDA} corrigenda, with those that were not issued.`,
  })
  recommendationId!: string;

  @Field(() => Locale, { description: "The language to correct: the original or a complete translation." })
  locale!: Locale;

  @Field(() => [CorrigendumChangeInput], { description: `1 to ${MAX_CHANGES} changes.` })
  changes!: CorrigendumChangeInput[];

  @Field(() => String, {
    description:
      "The reason, up to 500 characters. Everybody who can read the text or its copy in the plenary will see it.",
  })
  reason!: string;
}

@InputType({ description: "The input of confirmCorrigendum." })
export class ConfirmCorrigendumInput {
  @Field(() => ID, { description: "The corrigendum. It must be PROPOSED." })
  corrigendumId!: string;
}

@InputType({ description: "The input of withdrawCorrigendum." })
export class WithdrawCorrigendumInput {
  @Field(() => ID, { description: "The corrigendum. It must be PROPOSED." })
  corrigendumId!: string;
}
