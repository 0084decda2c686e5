import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for putting a paragraph on all screens." })
export class FocusParagraphInput {
  @Field(() => ID, { description: "A proposed text without a decision, under the item that is being discussed." })
  recommendationId!: string;

  @Field(() => ID, { nullable: true, description: "Its `Paragraph.paragraphId`. Omit it to show the whole text." })
  paragraphId?: string | null;
}

@InputType({ description: "Input for taking a text off the screens." })
export class EndFocusInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;
}

@InputType({ description: "Input for marking a paragraph as agreed, or reopening it." })
export class MarkParagraphInput {
  @Field(() => ID, { description: "The text." })
  recommendationId!: string;

  @Field(() => Int, { description: "The number of the version that the chair sees. It must be the current one." })
  expectedVersion!: number;

  @Field(() => ID, { description: "Its `Paragraph.paragraphId`." })
  paragraphId!: string;

  @Field(() => Boolean, { description: "True if the room has agreed on the paragraph; false to reopen it." })
  isAgreed!: boolean;
}
