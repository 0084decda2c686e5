import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Presentation, PresentationForm } from "./presentation.entity.js";
import type { PresentationService } from "./presentation.service.js";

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
export class SetPresentationInput extends RetryableInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;

  @Field(() => PresentationForm, { description: "The form of the presentation." })
  form!: PresentationForm;

  @Field(() => String, {
    nullable: true,
    description: "What the presentation is about, up to 5,000 characters. If omitted, it has no abstract.",
  })
  abstract?: string | null;

  @Field(() => [TranslatedAbstractInput], {
    nullable: true,
    description: "Translations of `abstract`, at most one for each language.",
  })
  abstractTranslations?: TranslatedAbstractInput[] | null;

  @Field(() => [PresentationSpeakerInput], {
    description: "All speakers in their order, at most 20. The list may be empty.",
  })
  speakers!: PresentationSpeakerInput[];

  @Field(() => Int, {
    description:
      "The version of the presentation that you have changed, or 0 if the item is no presentation yet. If it is not the current version, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

const SetPresentation = mutationResult(
  "setPresentation",
  "The presentation was saved.",
  { presentation: [Presentation, "The presentation."] },
  [InvalidInput, InvalidState, StaleVersion, IdempotencyConflict],
);

@InputType({ description: "Input for opening the list of questions." })
class OpenQuestionsInput {
  @Field(() => ID, { description: "The presentation." })
  presentationId!: string;
}

const OpenQuestions = mutationResult(
  "openQuestions",
  "Participants can ask questions.",
  { presentation: [Presentation, "The presentation."] },
  [InvalidState],
);

@InputType({ description: "Input for closing the list of questions." })
class CloseQuestionsInput {
  @Field(() => ID, { description: "The presentation." })
  presentationId!: string;
}

const CloseQuestions = mutationResult("closeQuestions", "Participants can ask no further questions.", {
  presentation: [Presentation, "The presentation."],
});

@Resolver()
export class PresentationMutations {
  constructor(private readonly presentations: PresentationService) {}

  @mutation(
    SetPresentation,
    "Makes an agenda item a presentation, or changes its form, abstract and speakers, also before the sitting. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async setPresentation(@input(SetPresentationInput) input: SetPresentationInput, @currentViewer viewer: Viewer) {
    return SetPresentation.success({ presentation: await this.presentations.set(viewer, input) });
  }

  @mutation(
    OpenQuestions,
    "Opens the list of questions from the floor, also before the presentation begins. Repeating it changes nothing. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openQuestions(
    @input(OpenQuestionsInput) { presentationId }: OpenQuestionsInput,
    @currentViewer viewer: Viewer,
  ) {
    return OpenQuestions.success({
      presentation: await this.presentations.openQuestions(viewer, presentationId, true),
    });
  }

  @mutation(
    CloseQuestions,
    "Closes the list of questions from the floor. Its questions stay and can still be supported and answered. Repeating it changes nothing. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeQuestions(
    @input(CloseQuestionsInput) { presentationId }: CloseQuestionsInput,
    @currentViewer viewer: Viewer,
  ) {
    return CloseQuestions.success({
      presentation: await this.presentations.openQuestions(viewer, presentationId, false),
    });
  }
}
