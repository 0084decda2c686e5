import { Field, ID, InputType, Int } from "type-graphql";
import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";

@InputType({
  description: "Input for an editorial correction. Send `title`, or `paragraphId` with `text`, `level` or both.",
})
export class CorrectTextInput {
  @Field(() => ID, { description: "The recommendation. It must be PROPOSED or UNDER_CONSIDERATION." })
  recommendationId!: string;

  @Field(() => Int, {
    description:
      "The number of the version that the viewer saw. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => String, { nullable: true, description: "The corrected title in the original language." })
  title?: string | null;

  @Field(() => ID, { nullable: true, description: "The `Paragraph.paragraphId` in the current version." })
  paragraphId?: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The whole corrected paragraph in the original language, without its number.",
  })
  text?: string | null;

  @Field(() => ParagraphLevel, { nullable: true, description: "The corrected level of the paragraph." })
  level?: ParagraphLevel | null;
}

@InputType({ description: "Input for undoing an editorial correction." })
export class UndoTextCorrectionInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => Int, { description: "The `EditorialCorrection.version`. It must be the current version." })
  version!: number;
}
