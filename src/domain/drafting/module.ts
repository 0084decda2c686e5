import { requireId } from "../../platform/graphql/input.js";
import { reachable } from "../../platform/graphql/node.js";
import { ballotById } from "../ballot/ballot.loaders.js";
import type { DomainModule } from "../domain-module.js";
import { shownAmendmentById } from "../recommendation/amendments/amendment.loaders.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { Agreement } from "./agreement.entity.js";
import {
  AmendmentAgreementResolver,
  BallotAgreementResolver,
  RecommendationAgreementResolver,
} from "./agreement.fields.js";
import { AgreementMutations } from "./agreement.mutations.js";
import { AgreementService } from "./agreement.service.js";
import { AmendmentCorrectionResolver } from "./corrections/amendment-correction.resolver.js";
import { AmendmentCorrectionService } from "./corrections/amendment-correction.service.js";
import { EditorialCorrection } from "./corrections/editorial-correction.entity.js";
import * as correctionEvents from "./corrections/editorial-correction.events.js";
import type { CorrectTextInput } from "./corrections/editorial-correction.inputs.js";
import { EditorialCorrectionResolver } from "./corrections/editorial-correction.resolver.js";
import { EditorialCorrectionService } from "./corrections/editorial-correction.service.js";
import { DraftingGroup } from "./groups/drafting-group.entity.js";
import * as groupEvents from "./groups/drafting-group.events.js";
import { DraftingGroupResolver, RecommendationGroupsResolver } from "./groups/drafting-group.fields.js";
import { groupByRoundTable } from "./groups/drafting-group.loaders.js";
import { DraftingGroupMutations } from "./groups/drafting-group.mutations.js";
import { DraftingGroupService } from "./groups/drafting-group.service.js";
import { AgreedParagraph, ParagraphFocus } from "./paragraphs.entity.js";
import * as paragraphsEvents from "./paragraphs.events.js";
import { AgreedParagraphsResolver, ParagraphFocusResolver, RoundTableFocusResolver } from "./paragraphs.fields.js";
import { ParagraphsMutations } from "./paragraphs.mutations.js";
import { endFocusAt, ParagraphsService } from "./paragraphs.service.js";

/**
 * An opposed amendment is never agreed. An agreement is a ballot like any other. A correction rewrites nothing.
 *
 * - As a ballot, an agreement needs no second kind of proof. It takes the exclusive lock of the round table and
 *   positions the shared one, so no opposition slips past it.
 * - A position and an agreed paragraph count only while the hash of their wording matches. So no change of a text has
 *   to clear them, and an undo brings them back.
 * - A corrected amendment is withdrawn and proposed anew in one transaction, because positions must not count for words
 *   that nobody saw. Corrections therefore use up numbers and quotas.
 * - An editorial correction is a new version, and so is its undoing. It is refused if it would end an amendment or make
 *   a part of it, because that would be the delegation's change in the chair's name.
 * - Rulings and revisions are possible again if all ballots were agreements that have been undone.
 * - A drafting group works on a copy whose paragraphs keep their ids. Moving the text would separate its ballots from
 *   their round table.
 */
export const draftingModule: DomainModule = {
  entities: [Agreement, AgreedParagraph, ParagraphFocus, DraftingGroup, EditorialCorrection],
  events: [paragraphsEvents, groupEvents, correctionEvents],
  hooks: {
    // Otherwise a moved text would return to all screens by itself when its new item is taken up.
    onTextMove: async (tx, { id: recommendationId, roundTableId }) => {
      if (await tx.existsBy(ParagraphFocus, { roundTableId, recommendationId })) await endFocusAt(tx, roundTableId);
    },
  },
  resultTypes: { DraftingGroup: reachable(groupByRoundTable, isAdmitted) },
  resultFields: {
    "CorrectTextSuccess.correction": (context, { recommendationId, expectedVersion }: CorrectTextInput) =>
      context.reader.read((tx) =>
        tx.findOneBy(EditorialCorrection, { recommendationId, version: expectedVersion + 1 }),
      ),
    "UndoAgreementSuccess.amendment": async (context, { ballotId }: { ballotId: string }) => {
      const ballot = await context.load(ballotById, requireId(ballotId));
      return ballot && reachable(shownAmendmentById, isAdmitted)(context, ballot.amendmentId!);
    },
    "UndoTextCorrectionSuccess.correction": (context, { recommendationId, version }: EditorialCorrection) =>
      context.reader.read((tx) => tx.findOneBy(EditorialCorrection, { recommendationId, version })),
  },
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
      new AmendmentCorrectionResolver(new AmendmentCorrectionService(transactions)),
      new EditorialCorrectionResolver(new EditorialCorrectionService(transactions)),
      new DraftingGroupMutations(new DraftingGroupService(transactions, hooks.onSittingEnd)),
      new DraftingGroupResolver(),
      new RecommendationGroupsResolver(),
    ],
  }),
};
