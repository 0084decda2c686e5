import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Presentation } from "./presentation.entity.js";
import {
  CloseQuestionsInput,
  OpenQuestionsInput,
  RemoveSlidesInput,
  SetPresentationInput,
} from "./presentation.inputs.js";
import type { PresentationService } from "./presentation.service.js";

const SetPresentation = mutationResult(
  "setPresentation",
  "The presentation was saved.",
  { presentation: [Presentation, "The presentation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const RemoveSlides = mutationResult("removeSlides", "The presentation has no slides in this language.", {
  presentation: [Presentation, "The presentation."],
});

const OpenQuestions = mutationResult(
  "openQuestions",
  "Participants can ask questions.",
  { presentation: [Presentation, "The presentation."] },
  [InvalidState],
);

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
    RemoveSlides,
    "Removes the slides of a presentation in one language, if it has any. People who may upload them may do this; API tokens may not.",
  )
  async removeSlides(@input(RemoveSlidesInput) input: RemoveSlidesInput, @currentViewer viewer: Viewer) {
    return RemoveSlides.success({ presentation: await this.presentations.removeSlides(viewer, input) });
  }

  @mutation(
    OpenQuestions,
    "Opens the list of questions from the floor, also before the presentation begins. Only the facilitator, a vice-chair or the secretariat may do this.",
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
    "Closes the list of questions from the floor. Its questions stay and can still be supported and answered. Only the facilitator, a vice-chair or the secretariat may do this.",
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
