import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { Consultation } from "./consultation.entity.js";
import {
  CloseConsultationInput,
  ExtendConsultationInput,
  OpenConsultationInput,
  PrepareConsultationInput,
  PublishThemesInput,
} from "./consultation.inputs.js";
import type { ConsultationService } from "./consultation.service.js";

const SECRETARIAT = "Only the secretariat may do this.";

const PrepareConsultation = mutationResult(
  "prepareConsultation",
  "The consultation is prepared. Only the secretariat sees it until it is opened.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const OpenConsultation = mutationResult(
  "openConsultation",
  "The consultation is open, and its questions are fixed.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidState, StaleVersion],
);

const ExtendConsultation = mutationResult(
  "extendConsultation",
  "The consultation closes later.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const CloseConsultation = mutationResult(
  "closeConsultation",
  "The consultation is closed. No answer can change any more.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidState],
);

const PublishThemes = mutationResult(
  "publishThemes",
  "All participants see the themes.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidState, StaleVersion],
);

@Resolver()
export class ConsultationMutations {
  constructor(private readonly consultations: ConsultationService) {}

  @mutation(PrepareConsultation, `Creates a consultation, or replaces its content before it is opened. ${SECRETARIAT}`)
  async prepareConsultation(
    @input(PrepareConsultationInput) input: PrepareConsultationInput,
    @currentViewer viewer: Viewer,
  ) {
    return PrepareConsultation.success({ consultation: await this.consultations.prepare(viewer, input) });
  }

  @mutation(
    OpenConsultation,
    `Opens a consultation, so that all bureaus can answer. This cannot be undone. ${SECRETARIAT}`,
  )
  async openConsultation(@input(OpenConsultationInput) input: OpenConsultationInput, @currentViewer viewer: Viewer) {
    const consultation = await this.consultations.open(viewer, input);
    return OpenConsultation.success({ consultation });
  }

  @mutation(
    ExtendConsultation,
    `Gives the bureaus more time to answer. To close earlier, use \`closeConsultation\`. ${SECRETARIAT}`,
  )
  async extendConsultation(
    @input(ExtendConsultationInput) { consultationId, expectedVersion, closesAt }: ExtendConsultationInput,
    @currentViewer viewer: Viewer,
  ) {
    const consultation = await this.consultations.extend(viewer, consultationId, expectedVersion, closesAt);
    return ExtendConsultation.success({ consultation });
  }

  @mutation(
    CloseConsultation,
    `Closes a consultation for good before its closing time. Answers that were not submitted stay hidden. ${SECRETARIAT}`,
  )
  async closeConsultation(
    @input(CloseConsultationInput) { consultationId }: CloseConsultationInput,
    @currentViewer viewer: Viewer,
  ) {
    return CloseConsultation.success({ consultation: await this.consultations.close(viewer, consultationId) });
  }

  @mutation(
    PublishThemes,
    `Shows the themes and figures to all participants. They cannot change afterwards. ${SECRETARIAT}`,
  )
  async publishThemes(@input(PublishThemesInput) input: PublishThemesInput, @currentViewer viewer: Viewer) {
    const consultation = await this.consultations.publishThemes(viewer, input);
    return PublishThemes.success({ consultation });
  }
}
