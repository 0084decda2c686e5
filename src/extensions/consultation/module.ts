import type { DomainModule } from "../../domain/domain-module.js";
import { reachable } from "../../platform/graphql/node.js";
import { AnswerPartIdeasResolver, IdeaAnswerResolver, PriorityRowThemeResolver } from "./breakout.fields.js";
import { AnswerPart, BureauAnswer } from "./bureau-answer.entity.js";
import { AnswerPartResolver, BureauAnswerResolver } from "./bureau-answer.fields.js";
import { BureauAnswerMutations } from "./bureau-answer.mutations.js";
import { BureauAnswerService } from "./bureau-answer.service.js";
import { Consultation, ConsultationQuestion } from "./consultation.entity.js";
import {
  ConferenceConsultationsResolver,
  ConsultationQuestionResolver,
  ConsultationResolver,
  ThemeGroupResolver,
  ThemeResolver,
} from "./consultation.fields.js";
import { ConsultationTotalsResolver, OptionTotalResolver } from "./consultation-totals.fields.js";
import { answerById, consultationById, partById } from "./consultation.loaders.js";
import { ConsultationMutations } from "./consultation.mutations.js";
import { mayReadAnswer, mayReadConsultation } from "./consultation.policy.js";
import { ConsultationService } from "./consultation.service.js";
import { ConsultedBureau } from "./consulted-bureau.entity.js";
import { ConsultationFilesResolver } from "./file.fields.js";
import { importConsultations } from "./import-consultations.js";
import { recordBureaus } from "./record-bureaus.js";
import { ConsultationResultsResolver, RegionTallyResolver } from "./results.fields.js";
import { AgendaSource, Theme, ThemeMention } from "./theme.entity.js";
import { ThemeMutations } from "./theme.mutations.js";
import { ThemeService } from "./theme.service.js";
import * as consultationEvents from "./consultation.events.js";

/**
 * A submitted answer counts until a newer one is submitted. Only the own delegation and, after the close, the
 * people of the secretariat see it. Others, and API tokens, get either totals or regional figures once these are published, and
 * can compute from them no answer of a group of fewer than 5 bureaus.
 */
export const consultationModule: DomainModule = {
  entities: [
    Consultation,
    ConsultationQuestion,
    BureauAnswer,
    AnswerPart,
    Theme,
    ThemeMention,
    AgendaSource,
    ConsultedBureau,
  ],
  events: [consultationEvents],
  hooks: { onDelegationsChange: recordBureaus, onConferenceImport: importConsultations },
  nodes: {
    answer_part: reachable(partById, async (context, { answerId }) =>
      mayReadAnswer(context, (await context.load(answerById, answerId))!),
    ),
    consultation: reachable(consultationById, mayReadConsultation),
  },
  create: ({ transactions }) => ({
    resolvers: [
      new ConsultationMutations(new ConsultationService(transactions)),
      new BureauAnswerMutations(new BureauAnswerService(transactions)),
      new ThemeMutations(new ThemeService(transactions)),
      new ConferenceConsultationsResolver(),
      new ConsultationResolver(),
      new ConsultationFilesResolver(),
      new ConsultationQuestionResolver(),
      new ConsultationTotalsResolver(),
      new OptionTotalResolver(),
      new ConsultationResultsResolver(),
      new RegionTallyResolver(),
      new BureauAnswerResolver(),
      new AnswerPartResolver(),
      new ThemeResolver(),
      new ThemeGroupResolver(),
      new IdeaAnswerResolver(),
      new AnswerPartIdeasResolver(),
      new PriorityRowThemeResolver(),
    ],
  }),
};
