import { Field, ID, InputType, Int } from "type-graphql";
import { TranslationInput } from "../../platform/graphql/translations.js";
import { ConsultationQuestionKind, PublishedFigures } from "./consultation.entity.js";
import { MAX_QUESTIONS } from "../../domain/conference/checks/consultation.rules.js";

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
export class PrepareConsultationInput {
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

@InputType({ description: "Input for opening a consultation." })
export class OpenConsultationInput {
  @Field(() => ID, { description: "The consultation. It must be PREPARED." })
  consultationId!: string;

  @Field(() => Int, { description: SEEN_VERSION })
  expectedVersion!: number;
}

@InputType({ description: "Input for giving the bureaus more time to answer a consultation." })
export class ExtendConsultationInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;

  @Field(() => Int, { description: SEEN_VERSION })
  expectedVersion!: number;

  @Field(() => Date, { description: "The new closing time. It must be later than the earlier one." })
  closesAt!: Date;
}

@InputType({ description: "Input for closing a consultation before its closing time." })
export class CloseConsultationInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;
}

@InputType({ description: "Input for publishing the themes of a consultation." })
export class PublishThemesInput {
  @Field(() => ID, { description: "The consultation. It must be CLOSED." })
  consultationId!: string;

  @Field(() => Int, { description: SEEN_VERSION })
  expectedVersion!: number;

  @Field(() => PublishedFigures, {
    nullable: true,
    description: "Which figures everybody outside the secretariat gets; TOTALS if omitted. It cannot be changed later.",
  })
  figures?: PublishedFigures | null;
}
