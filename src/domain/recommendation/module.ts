import type { Context } from "../../platform/graphql/context.js";
import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { AmendmentProposalService } from "./amendments/proposing/amendment-proposal.service.js";
import { AmendmentWithdrawal } from "./amendments/amendment-withdrawal.entity.js";
import { AmendmentText } from "./amendments/amendment-text.entity.js";
import { AmendmentTranslationService } from "./amendments/amendment-translation.service.js";
import { Amendment, AmendmentAcceptance, DisownedAmendment } from "./amendments/amendment.entity.js";
import {
  AmendmentAcceptanceResolver,
  AmendmentResolver,
  RecommendationAmendmentsResolver,
} from "./amendments/amendment.fields.js";
import { shownAmendmentById } from "./amendments/amendment.loaders.js";
import { AmendmentMutations } from "./amendments/amendment.mutations.js";
import { AmendmentService } from "./amendments/amendment.service.js";
import { AmendmentChangesResolver } from "./amendments/change.fields.js";
import { EnteredAmendmentResolver } from "./amendments/proposing/entered-amendment.resolver.js";
import { AmendmentPosition } from "./amendments/positions/position.entity.js";
import * as positionEvents from "./amendments/positions/position.events.js";
import { AmendmentInLanguageResolver } from "./amendments/in-language.fields.js";
import { AmendmentPositionResolver, AmendmentPositionsResolver } from "./amendments/positions/position.fields.js";
import { PositionMutations } from "./amendments/positions/position.mutations.js";
import { PositionService } from "./amendments/positions/position.service.js";
import { ProposeAmendmentMutations } from "./amendments/proposing/propose-amendment.mutations.js";
import { NegotiatingTextResolver } from "./brackets/negotiating-text.fields.js";
import { NumberingResolver } from "./paragraphs/numbering.fields.js";
import { ParagraphText, RecommendationParagraph } from "./paragraphs/paragraph.entity.js";
import {
  OutdatedTranslationResolver,
  ParagraphResolver,
  RecommendationSponsorsResolver,
  SponsorshipResolver,
  VersionLanguageResolver,
  VersionParagraphsResolver,
} from "./paragraphs/paragraph.fields.js";
import { shownProposalById } from "./proposals/proposal.loaders.js";
import { ProposalService, type SubmittedText } from "./proposal.service.js";
import { ReadingResolver } from "./reading/reading.fields.js";
import { ConferenceRecommendationsResolver } from "./recommendation-list.fields.js";
import { requireParagraphs } from "./text-input.js";
import { RecommendationText, RecommendationVersion } from "./versions/recommendation-version.entity.js";
import { Recommendation } from "./recommendation.entity.js";
import {
  AgendaItemRecommendationsResolver,
  RecommendationResolver,
  RecommendationVersionResolver,
  RoundTableRecommendationsResolver,
} from "./recommendation.fields.js";
import { shownRecommendationById, versionById, versionsOf } from "./recommendation.loaders.js";
import { RecommendationMutations } from "./recommendation.mutations.js";
import { mayReadTextOf } from "./recommendation.policy.js";
import { RecommendationService } from "./recommendation.service.js";
import { ReferenceResolver } from "./references/reference.resolver.js";
import { ReferenceService } from "./references/reference.service.js";
import { Sponsorship } from "./sponsorship.entity.js";
import { SponsorshipService } from "./sponsorship.service.js";
import type { NewRecommendationInput } from "./text.inputs.js";
import { AuthorshipResolver } from "./writing/authorship.resolver.js";
import { PrivateDraft, PrivateDraftVersion } from "./writing/private-draft.entity.js";
import { PrivateDraftResolver } from "./writing/private-draft.fields.js";
import { loadOwnDraft } from "./writing/private-draft.loaders.js";
import { PrivateDraftMutations } from "./writing/private-draft.mutations.js";
import { PrivateDraftService } from "./writing/private-draft.service.js";
import * as amendmentEvents from "./amendments/amendment.events.js";
import * as recommendationEvents from "./recommendation.events.js";
import { RemovalMutations } from "./removal.mutations.js";
import { lapseProposals } from "./proposals/end-proposals.js";
import { ProposalLapseCause } from "./proposals/proposal.enums.js";
import { OwnLanguageService } from "./proposals/own-language.service.js";
import { Proposal } from "./proposals/proposal.entity.js";
import * as proposalEvents from "./proposals/proposal.events.js";
import {
  AmendmentProposalResolver,
  NoticeProposalResolver,
  ProposalResolver,
  RecommendationProposalsResolver,
} from "./proposals/proposal.fields.js";
import { ProposalMutations } from "./proposals/proposal.mutations.js";
import { RoundTableState } from "../round-table/round-table.entity.js";
import { ReplacedTitle } from "./translations/replaced-title.entity.js";

/**
 * A paragraph keeps its id through all versions of a text. Only the server reads pasted texts and numbers paragraphs.
 *
 * A text is a flat list. A paragraph belongs to the nearest earlier one on a higher level, and its number is never
 * stored. References are not renumbered automatically, because that would change a text that nobody has voted on.
 *
 * The text must not depend on the order in which amendments are adopted. So each paragraph has a permanent place, and
 * an amendment stores the phrases that it changes. An adoption moves these, and never compares the texts again, which
 * could match other occurrences of a word. Replacing whole paragraphs would let the last amendment undo the others, and
 * merging free text could create words that nobody proposed. Each language merges its own phrases.
 *
 * Splitting a paragraph is a replacement that inserts a blank line, so it merges with changes to both halves. An
 * adoption stores the rows that it overwrites, because no comparison could restore them for an annulment.
 */
export const recommendationModule: DomainModule = {
  entities: [
    Recommendation,
    RecommendationVersion,
    RecommendationText,
    RecommendationParagraph,
    ParagraphText,
    Sponsorship,
    PrivateDraft,
    PrivateDraftVersion,
    Amendment,
    AmendmentAcceptance,
    AmendmentText,
    AmendmentPosition,
    DisownedAmendment,
    AmendmentWithdrawal,
    Proposal,
    ReplacedTitle,
  ],
  events: [amendmentEvents, positionEvents, proposalEvents, recommendationEvents],
  hooks: {
    onSittingEnd: async (tx, roundTableId, state) => {
      if (state === RoundTableState.CLOSED)
        await lapseProposals(tx, { roundTableId }, ProposalLapseCause.ROUND_TABLE_CLOSED);
    },
  },
  nodes: {
    amendment: reachable(shownAmendmentById, isAdmitted),
    private_draft: loadOwnDraft,
    proposal: reachable(shownProposalById, isAdmitted),
    recommendation: reachable(shownRecommendationById, isAdmitted),
    recommendation_version: reachable(versionById, mayReadTextOf),
  },
  resultFields: {
    "DraftRecommendationSuccess.notes": notesOnNewText,
    "ProposeRecommendationSuccess.notes": notesOnNewText,
    "ReviseRecommendationSuccess.notes": () => [],
  },
  create: ({ transactions, textQuota }) => ({
    resolvers: [
      new RecommendationMutations(
        new ProposalService(transactions, textQuota),
        new RecommendationService(transactions),
        new SponsorshipService(transactions),
      ),
      new RemovalMutations(new RecommendationService(transactions)),
      new AuthorshipResolver(new RecommendationService(transactions)),
      new PrivateDraftMutations(new PrivateDraftService(transactions, textQuota)),
      new PrivateDraftResolver(),
      new RecommendationResolver(),
      new RecommendationVersionResolver(),
      new VersionParagraphsResolver(),
      new VersionLanguageResolver(),
      new OutdatedTranslationResolver(),
      new ParagraphResolver(),
      new ReadingResolver(),
      new ConferenceRecommendationsResolver(),
      new RecommendationSponsorsResolver(),
      new SponsorshipResolver(),
      new AgendaItemRecommendationsResolver(),
      new RoundTableRecommendationsResolver(),
      new ReferenceResolver(new ReferenceService(transactions)),
      new ProposeAmendmentMutations(new AmendmentProposalService(transactions)),
      new AmendmentChangesResolver(),
      new AmendmentMutations(new AmendmentService(transactions), new AmendmentTranslationService(transactions)),
      new AmendmentResolver(),
      new AmendmentInLanguageResolver(),
      new AmendmentAcceptanceResolver(),
      new EnteredAmendmentResolver(new AmendmentService(transactions)),
      new PositionMutations(new PositionService(transactions)),
      new AmendmentPositionsResolver(),
      new AmendmentPositionResolver(),
      new RecommendationAmendmentsResolver(),
      new ProposalMutations(new OwnLanguageService(transactions)),
      new ProposalResolver(),
      new RecommendationProposalsResolver(),
      new AmendmentProposalResolver(),
      new NoticeProposalResolver(),
      new NumberingResolver(),
      new NegotiatingTextResolver(),
    ],
  }),
};

async function notesOnNewText(
  context: Context,
  input: NewRecommendationInput,
  { recommendation }: { recommendation: Recommendation },
): Promise<SubmittedText["notes"]> {
  const [version] = await context.load(versionsOf, recommendation.id);
  return requireParagraphs(input, { locale: version!.originalLocale }).notes;
}
