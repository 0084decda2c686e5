import type { DomainModule } from "../domain-module.js";
import { Agreement } from "./agreement.entity.js";
import {
  AmendmentAgreementResolver,
  BallotAgreementResolver,
  RecommendationAgreementResolver,
} from "./agreement.fields.js";
import { AgreementMutations } from "./agreement.mutations.js";
import { AgreementService } from "./agreement.service.js";
import { AgreedParagraph, ParagraphFocus } from "./paragraphs.entity.js";
import * as paragraphsEvents from "./paragraphs.events.js";
import { AgreedParagraphsResolver, ParagraphFocusResolver, RoundTableFocusResolver } from "./paragraphs.fields.js";
import { ParagraphsMutations } from "./paragraphs.mutations.js";
import { ParagraphsService } from "./paragraphs.service.js";

export const draftingModule: DomainModule = {
  entities: [Agreement, AgreedParagraph, ParagraphFocus],
  events: [paragraphsEvents],
  create: ({ transactions }) => ({
    resolvers: [
      new AgreementMutations(new AgreementService(transactions)),
      new AmendmentAgreementResolver(),
      new BallotAgreementResolver(),
      new RecommendationAgreementResolver(),
      new ParagraphsMutations(new ParagraphsService(transactions)),
      new RoundTableFocusResolver(),
      new ParagraphFocusResolver(),
      new AgreedParagraphsResolver(),
    ],
  }),
};
