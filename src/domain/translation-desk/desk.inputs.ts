import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

@InputType({ description: "Names the translation of some words into one language." })
export class TranslationTaskInput {
  @Field(() => ID, { description: "The object that has the words; see `PassageKind`." })
  subjectId!: string;

  @Field(() => String, {
    defaultValue: "",
    description: "The number of an option of a poll, or the id of a paragraph; otherwise empty.",
  })
  part!: string;

  @Field(() => Locale, {
    description: "The language of the translation. It must be a working language of the conference.",
  })
  locale!: Locale;
}

@InputType({ description: "Input for saving a translation at the desk." })
export class SaveTranslationInput extends TranslationTaskInput {
  @Field(() => String, {
    description:
      "`TranslationTask.wordingHash`. If the original has changed since, the reason of the refusal is ORIGINAL_CHANGED.",
  })
  wordingHash!: string;

  @Field(() => String, {
    description:
      "The translation: up to three times as long as the original, or 400 characters. The title of a text can have 300.",
  })
  text!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The `TranslationTask.text` that this one replaces; none if omitted. Another one from a colleague gives TRANSLATED_MEANWHILE.",
  })
  expectedText?: string | null;
}

@InputType({ description: "Input for saying which task the viewer works on." })
export class TakeTranslationTaskInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => TranslationTaskInput, { nullable: true, description: "The task; none if omitted." })
  task?: TranslationTaskInput | null;
}

@InputType({ description: "Input for naming the language in which the viewer follows a round table." })
export class SetReadingLanguageInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => Locale, { description: "The language." })
  locale!: Locale;
}

@InputType({ description: "Input for assigning a translator to a round table, or ending that." })
export class AssignTranslatorInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => ID, { description: "A person of the conference. `addStaff` adds a new one." })
  participationId!: string;

  @Field(() => Boolean, { defaultValue: true, description: "False ends the assignment." })
  isAssigned!: boolean;
}

@InputType({ description: "Input for asking for a translation." })
export class RequestTranslationInput extends TranslationTaskInput {}

@InputType({ description: "Input for correcting the language in which some words were written." })
export class ChangeOriginalLanguageInput {
  @Field(() => ID, {
    description: "An idea, a comment, a topic, a breakout, a question from the floor or an agenda item.",
  })
  subjectId!: string;

  @Field(() => Locale, { description: "The language of its words." })
  locale!: Locale;
}
