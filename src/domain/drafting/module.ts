import type { DomainModule } from "../domain-module.js";
import { Agreement } from "./agreement.entity.js";
import {
  AmendmentAgreementResolver,
  BallotAgreementResolver,
  RecommendationAgreementResolver,
} from "./agreement.fields.js";
import { AgreementMutations } from "./agreement.mutations.js";
import { AgreementService } from "./agreement.service.js";
import { DraftingGroup } from "./groups/drafting-group.entity.js";
import * as groupEvents from "./groups/drafting-group.events.js";
import { DraftingGroupResolver, RecommendationGroupsResolver } from "./groups/drafting-group.fields.js";
import { DraftingGroupMutations } from "./groups/drafting-group.mutations.js";
import { DraftingGroupService } from "./groups/drafting-group.service.js";
import { AgreedParagraph, ParagraphFocus } from "./paragraphs.entity.js";
import * as paragraphsEvents from "./paragraphs.events.js";
import { AgreedParagraphsResolver, ParagraphFocusResolver, RoundTableFocusResolver } from "./paragraphs.fields.js";
import { ParagraphsMutations } from "./paragraphs.mutations.js";
import { ParagraphsService } from "./paragraphs.service.js";

/** An opposed amendment is never agreed. An agreement is a ballot like any other. */
export const draftingModule: DomainModule = {
  entities: [Agreement, AgreedParagraph, ParagraphFocus, DraftingGroup],
  events: [paragraphsEvents, groupEvents],
  create: ({ transactions, hooks }) => ({
    resolvers: [
      new AgreementMutations(new AgreementService(transactions)),
      new AmendmentAgreementResolver(),
      new BallotAgreementResolver(),
      new RecommendationAgreementResolver(),
      new ParagraphsMutations(new ParagraphsService(transactions)),
      new RoundTableFocusResolver(),
      new ParagraphFocusResolver(),
      new AgreedParagraphsResolver(),
      new DraftingGroupMutations(new DraftingGroupService(transactions, hooks.onSittingEnd)),
      new DraftingGroupResolver(),
      new RecommendationGroupsResolver(),
    ],
  }),
};
