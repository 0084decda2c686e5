import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { PresentationForm } from "./presentation.entity.js";

@InputType({ description: "A translation of the abstract of a presentation." })
class TranslatedAbstractInput {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => String, { description: "The text, up to 5,000 characters." })
  text!: string;
}

@InputType({ description: "A speaker: either a participant of the conference, or another person with a name." })
export class PresentationSpeakerInput {
  @Field(() => ID, { nullable: true, description: "The participant." })
  participationId?: string | null;

  @Field(() => String, { nullable: true, description: "The name of another person, up to 200 characters." })
  name?: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The office, such as “Head of NCB Washington”, up to 200 characters.",
  })
  office?: string | null;
}

@InputType({ description: "Input for making an agenda item a presentation, or for changing the presentation." })
export class SetPresentationInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;

  @Field(() => PresentationForm, {
    nullable: true,
    description: "The form. A new presentation needs one; otherwise it stays if omitted.",
  })
  form?: PresentationForm | null;

  @Field(() => String, {
    nullable: true,
    description:
      "What the presentation is about, up to 5,000 characters. If omitted, it stays; null removes it with its translations.",
  })
  abstract?: string | null;

  @Field(() => [TranslatedAbstractInput], {
    nullable: true,
    description: "All translations of the abstract, at most one for each language. If omitted, they stay.",
  })
  abstractTranslations?: TranslatedAbstractInput[] | null;

  @Field(() => [PresentationSpeakerInput], {
    nullable: true,
    description: "All speakers in their order, at most 20. The list may be empty. If omitted, they stay.",
  })
  speakers?: PresentationSpeakerInput[] | null;

  @Field(() => Int, {
    description:
      "The version of the presentation that you have changed, or 0 if the item is no presentation yet. If it is not the current version, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

@InputType({ description: "Input for opening the list of questions." })
export class OpenQuestionsInput {
  @Field(() => ID, { description: "The presentation." })
  presentationId!: string;
}

@InputType({ description: "Input for closing the list of questions." })
export class CloseQuestionsInput {
  @Field(() => ID, { description: "The presentation." })
  presentationId!: string;
}

@InputType({ description: "Input for removing the slides of a presentation in one language." })
export class RemoveSlidesInput {
  @Field(() => ID, { description: "The presentation." })
  presentationId!: string;

  @Field(() => Locale, { description: "The language of the slides." })
  locale!: Locale;
}
