import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../round-table/round-table.errors.js";
import type { ProposalService } from "./proposal.service.js";
import { ReadingNote } from "./reading/reading.types.js";
import { Recommendation } from "./recommendation.entity.js";
import { TooFewSponsors } from "./recommendation.errors.js";
import {
  DraftRecommendationInput,
  ProposeDraftInput,
  SponsorRecommendationInput,
  TakeUpRecommendationInput,
  WithdrawRecommendationInput,
  WithdrawSponsorshipInput,
} from "./recommendation.inputs.js";
import type { RecommendationService } from "./recommendation.service.js";
import { ProposeRecommendationInput, ReviseRecommendationInput } from "./text.inputs.js";
import type { SponsorshipService } from "./sponsorship.service.js";
import { ConcurrentEdit } from "./concurrent-edit.errors.js";

const SUBMITTED_TEXT = {
  recommendation: [Recommendation, "The recommendation."],
  notes: [
    [ReadingNote],
    "What the author should check in the reading of `text`, such as numbers that differ from the typed ones.",
  ],
} as const;

const ProposeRecommendation = mutationResult(
  "proposeRecommendation",
  "The recommendation was proposed to the round table.",
  SUBMITTED_TEXT,
  [InvalidInput, InvalidState, RoundTableNotOpen],
);

const ReviseRecommendation = mutationResult(
  "reviseRecommendation",
  "The recommendation has a new version.",
  SUBMITTED_TEXT,
  [InvalidInput, InvalidState, StaleVersion, ConcurrentEdit],
);

const WithdrawRecommendation = mutationResult(
  "withdrawRecommendation",
  "The recommendation was withdrawn.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState],
);

const DraftRecommendation = mutationResult("draftRecommendation", "The draft was created.", SUBMITTED_TEXT, [
  InvalidInput,
  InvalidState,
]);

const ProposeDraft = mutationResult(
  "proposeDraft",
  "The draft was proposed to the round table.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState, RoundTableNotOpen, TooFewSponsors],
);

const TakeUpRecommendation = mutationResult(
  "takeUpRecommendation",
  "The recommendation was proposed to the round table again.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState, RoundTableNotOpen],
);

const SponsorRecommendation = mutationResult(
  "sponsorRecommendation",
  "The delegation is one of the sponsors.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState],
);

const WithdrawSponsorship = mutationResult(
  "withdrawSponsorship",
  "The delegation no longer sponsors the recommendation.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState],
);

/** Mutations on recommendations and their sponsors. */
@Resolver()
export class RecommendationMutations {
  constructor(
    private readonly proposals: ProposalService,
    private readonly recommendations: RecommendationService,
    private readonly sponsorships: SponsorshipService,
  ) {}

  @mutation(
    ProposeRecommendation,
    "Proposes a recommendation under an agenda item of an open round table. Delegations seated there may do this, and staff with `isChairsText` or `onBehalfOfId`.",
  )
  async proposeRecommendation(
    @input(ProposeRecommendationInput) input: ProposeRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return ProposeRecommendation.success(await this.proposals.propose(viewer, input));
  }

  @mutation(
    ReviseRecommendation,
    "Replaces the text of a recommendation by a new version. Only the delegation that proposed it may do this, or staff for a chair's text, and only until a ballot on it is opened.",
  )
  async reviseRecommendation(
    @input(ReviseRecommendationInput) input: ReviseRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return ReviseRecommendation.success(await this.recommendations.revise(viewer, input));
  }

  @mutation(
    WithdrawRecommendation,
    "Withdraws a recommendation that has no other sponsors. Only the delegation that proposed it may do this, or staff for a chair's text, and only until the vote on the text itself has begun. Decided amendments and motions, and cancelled or annulled ballots, do not prevent it.",
  )
  async withdrawRecommendation(
    @input(WithdrawRecommendationInput) { recommendationId }: WithdrawRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawRecommendation.success({
      recommendation: await this.recommendations.withdraw(viewer, recommendationId),
    });
  }

  @mutation(
    DraftRecommendation,
    "Creates a draft under an agenda item. The round table need not be open. Delegations seated there may do this, and staff with `isChairsText`.",
  )
  async draftRecommendation(
    @input(DraftRecommendationInput) input: DraftRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return DraftRecommendation.success(await this.proposals.draft(viewer, input));
  }

  @mutation(
    ProposeDraft,
    "Proposes a draft to the open round table. The draft needs enough sponsors. Only the delegation that wrote it may do this, or staff for a chair's text, which needs no sponsors.",
  )
  async proposeDraft(@input(ProposeDraftInput) input: ProposeDraftInput, @currentViewer viewer: Viewer) {
    return ProposeDraft.success({ recommendation: await this.proposals.proposeDraft(viewer, input) });
  }

  @mutation(
    TakeUpRecommendation,
    "Proposes a withdrawn recommendation again. The viewer's delegation becomes its proposer. Only delegations seated at the round table may do this. Staff can propose a chair's text again, which stays one.",
  )
  async takeUpRecommendation(
    @input(TakeUpRecommendationInput) input: TakeUpRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return TakeUpRecommendation.success({ recommendation: await this.proposals.takeUp(viewer, input) });
  }

  @mutation(
    SponsorRecommendation,
    "Adds the viewer's delegation to the sponsors of a recommendation. Only delegations seated at the round table may do this, and staff for one of them.",
  )
  async sponsorRecommendation(
    @input(SponsorRecommendationInput) input: SponsorRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return SponsorRecommendation.success({ recommendation: await this.sponsorships.sponsor(viewer, input) });
  }

  @mutation(
    WithdrawSponsorship,
    "Removes the viewer's delegation from the sponsors. At least one other sponsor must remain. If this delegation proposed the recommendation, the earliest other sponsor becomes the proposer.",
  )
  async withdrawSponsorship(
    @input(WithdrawSponsorshipInput) input: WithdrawSponsorshipInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawSponsorship.success({ recommendation: await this.sponsorships.withdraw(viewer, input) });
  }
}
