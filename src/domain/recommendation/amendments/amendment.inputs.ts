import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { ContradictionRuling } from "./amendment.enums.js";

@InputType({ description: "Input for ruling on an amendment." })
export class RuleOnAmendmentInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;

  @Field(() => Boolean, { description: "Whether the amendment is in order." })
  isInOrder!: boolean;

  @Field(() => String, {
    nullable: true,
    description: "The reason, up to 500 characters. Required if the amendment is not in order.",
  })
  reason?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description: "True to rule again on an amendment that is IN_ORDER. Without it, the chair can rule only once.",
  })
  replacesRuling?: boolean | null;
}

@InputType({ description: "Input for ruling on an amendment that adopted amendments contradict." })
export class RuleOnContradictionInput {
  @Field(() => ID, { description: "The contradicted amendment." })
  amendmentId!: string;

  @Field(() => ContradictionRuling, { description: "What happens to it." })
  ruling!: ContradictionRuling;
}

@InputType({ description: "Input for ruling whether two amendments are alternatives." })
export class RuleOnAlternativesInput {
  @Field(() => ID, { description: "An amendment that has not been decided." })
  amendmentId!: string;

  @Field(() => ID, {
    description: "The other amendment, which inserts words at the same place. It may be part of the text already.",
  })
  alternativeId!: string;

  @Field(() => Boolean, {
    description: "True if only one of them can apply. With false, the chair takes back an earlier ruling.",
  })
  areAlternatives!: boolean;
}

@InputType()
abstract class SeenAmendmentInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The `wordingHash` that the sender has read; that of the first wording if omitted. Another one gives WORDING_CHANGED.",
  })
  wordingHash?: string | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "The number of the version of the text that the sender has read. Another one gives NEW_VERSION. It can be omitted while the amendment has the words with which it was proposed.",
  })
  expectedVersion?: number | null;
}

@InputType({ description: "Input for accepting an amendment." })
export class AcceptAmendmentInput extends SeenAmendmentInput {}

@InputType({ description: "Input for filing a translation of an amendment." })
export class FileAmendmentTranslationInput extends SeenAmendmentInput {
  @Field(() => Locale, {
    description:
      "The language of the translation: a working language of the conference, but not the language of the original.",
  })
  locale!: Locale;

  @Field(() => String, {
    description:
      "The whole new text in this language, up to 300,000 characters. It must have as many paragraphs, separated by blank lines, as `Amendment.text`. For REPLACE, it must differ from the current translation in the same way as in the original language.",
  })
  text!: string;

  @Field(() => String, {
    nullable: true,
    description: "The filed translation that this one replaces; none if omitted. Another one gives `StaleVersion`.",
  })
  expectedText?: string | null;
}

@InputType({ description: "Input for withdrawing an amendment." })
export class WithdrawAmendmentInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "For staff: the delegation that proposed the amendment, and has withdrawn it aloud. It gets a notice, and the record names who entered this.",
  })
  onBehalfOfId?: string | null;
}
