import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { TranslationInput } from "../../platform/graphql/translations.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Consultation, ConsultationQuestionKind } from "./consultation.entity.js";
import { MAX_QUESTIONS } from "./consultation.rules.js";
import type { ConsultationService } from "./consultation.service.js";

const SECRETARIAT = "Only the secretariat may do this.";
const SEEN_VERSION =
  "`Consultation.version` as the user has seen it. If it has changed since, the mutation returns `StaleVersion`.";

@InputType({ description: "An option of a question, or a label of its scale." })
class ConsultationOptionInput {
  @Field(() => String, { description: "The text, up to 300 characters." })
  text!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The text in other languages." })
  translations?: TranslationInput[] | null;
}

@InputType({ description: "A question of a consultation." })
export class ConsultationQuestionInput {
  @Field(() => ConsultationQuestionKind, { description: "How a bureau answers." })
  kind!: ConsultationQuestionKind;

  @Field(() => String, { description: "The question, up to 1,000 characters." })
  text!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The question in other languages." })
  textTranslations?: TranslationInput[] | null;

  @Field(() => [ConsultationOptionInput], {
    nullable: true,
    description: "For CHOICE and RANK, 2 to 20 options. For SCALE, the labels of 1 and 5. Omit it for TEXT.",
  })
  options?: ConsultationOptionInput[] | null;
}

@InputType({ description: "Input for preparing a consultation." })
export class PrepareConsultationInput extends RetryableInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "The consultation whose content is replaced. It must be PREPARED. Omit it to create one.",
  })
  consultationId?: string | null;

  @Field(() => Int, { description: `${SEEN_VERSION} Send 0 for a new consultation.` })
  expectedVersion!: number;

  @Field(() => String, { description: "The title, up to 300 characters." })
  title!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The title in other languages." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => Date, { description: "When the consultation closes. It must be in the future." })
  closesAt!: Date;

  @Field(() => [ConsultationQuestionInput], { description: `All questions in their order, 1 to ${MAX_QUESTIONS}.` })
  questions!: ConsultationQuestionInput[];
}

const PrepareConsultation = mutationResult(
  "prepareConsultation",
  "The consultation is prepared. Only the secretariat sees it until it is opened.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidInput, InvalidState, StaleVersion, IdempotencyConflict],
);

@InputType({ description: "Input for opening a consultation." })
class OpenConsultationInput {
  @Field(() => ID, { description: "The consultation. It must be PREPARED." })
  consultationId!: string;

  @Field(() => Int, { description: SEEN_VERSION })
  expectedVersion!: number;
}

const OpenConsultation = mutationResult(
  "openConsultation",
  "The consultation is open, and its questions are fixed.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidState, StaleVersion],
);

@InputType({ description: "Input for giving the bureaus more time to answer a consultation." })
class ExtendConsultationInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;

  @Field(() => Int, { description: SEEN_VERSION })
  expectedVersion!: number;

  @Field(() => Date, { description: "The new closing time. It must be later than the earlier one." })
  closesAt!: Date;
}

const ExtendConsultation = mutationResult(
  "extendConsultation",
  "The consultation closes later.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

@InputType({ description: "Input for closing a consultation before its closing time." })
class CloseConsultationInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;
}

const CloseConsultation = mutationResult(
  "closeConsultation",
  "The consultation is closed. No answer can change any more.",
  { consultation: [Consultation, "The consultation."] },
  [InvalidState],
);

@InputType({ description: "Input for publishing the themes of a consultation." })
class PublishThemesInput {
  @Field(() => ID, { description: "The consultation. It must be CLOSED." })
  consultationId!: string;

  @Field(() => Int, { description: SEEN_VERSION })
  expectedVersion!: number;
}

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
  async openConsultation(
    @input(OpenConsultationInput) { consultationId, expectedVersion }: OpenConsultationInput,
    @currentViewer viewer: Viewer,
  ) {
    const consultation = await this.consultations.open(viewer, consultationId, expectedVersion);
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

  @mutation(PublishThemes, `Shows the themes to all participants. They cannot change afterwards. ${SECRETARIAT}`)
  async publishThemes(
    @input(PublishThemesInput) { consultationId, expectedVersion }: PublishThemesInput,
    @currentViewer viewer: Viewer,
  ) {
    const consultation = await this.consultations.publishThemes(viewer, consultationId, expectedVersion);
    return PublishThemes.success({ consultation });
  }
}
