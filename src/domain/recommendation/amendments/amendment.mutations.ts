import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import type { AmendmentTranslationService } from "./amendment-translation.service.js";
import { Amendment } from "./amendment.entity.js";
import {
  AcceptAmendmentInput,
  FileAmendmentTranslationInput,
  RuleOnAlternativesInput,
  RuleOnAmendmentInput,
  RuleOnContradictionInput,
  WithdrawAmendmentInput,
} from "./amendment.inputs.js";
import type { AmendmentService } from "./amendment.service.js";

const RuleOnAmendment = mutationResult(
  "ruleOnAmendment",
  "The chair ruled on the amendment.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

const RuleOnContradiction = mutationResult(
  "ruleOnContradiction",
  "The chair ruled on the contradiction.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

const RuleOnAlternatives = mutationResult(
  "ruleOnAlternatives",
  "The chair ruled whether the amendments are alternatives.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

const AcceptAmendment = mutationResult(
  "acceptAmendment",
  "The delegation accepted the amendment. `amendment.state` is ACCEPTED_BY_SPONSORS when all sponsors have accepted it.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidState, RoundTableNotOpen],
);

const FileAmendmentTranslation = mutationResult(
  "fileAmendmentTranslation",
  "The translation was filed.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const WithdrawAmendment = mutationResult(
  "withdrawAmendment",
  "The amendment was withdrawn.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidState],
);

/** Mutations on amendments. To put an amendment to the vote, a client opens a ballot on it. */
@Resolver()
export class AmendmentMutations {
  constructor(
    private readonly amendments: AmendmentService,
    private readonly translations: AmendmentTranslationService,
  ) {}

  @mutation(
    RuleOnAmendment,
    "Rules whether an amendment is in order. If it is not, it can neither be accepted nor put to the vote. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async ruleOnAmendment(@input(RuleOnAmendmentInput) input: RuleOnAmendmentInput, @currentViewer viewer: Viewer) {
    return RuleOnAmendment.success({ amendment: await this.amendments.rule(viewer, input) });
  }

  @mutation(
    RuleOnContradiction,
    "Rules on an amendment that adopted amendments contradict: it lapses, or it keeps the rest. To vote on its own words instead, open a ballot on it. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async ruleOnContradiction(
    @input(RuleOnContradictionInput) input: RuleOnContradictionInput,
    @currentViewer viewer: Viewer,
  ) {
    return RuleOnContradiction.success({ amendment: await this.amendments.ruleOnContradiction(viewer, input) });
  }

  @mutation(
    RuleOnAlternatives,
    "Rules whether two amendments that insert words at one place are alternatives. Without a ruling, both apply: “within a month within a year”. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async ruleOnAlternatives(
    @input(RuleOnAlternativesInput) input: RuleOnAlternativesInput,
    @currentViewer viewer: Viewer,
  ) {
    return RuleOnAlternatives.success({ amendment: await this.amendments.ruleOnAlternatives(viewer, input) });
  }

  @mutation(
    AcceptAmendment,
    "Accepts an amendment without a vote. When all sponsors of the recommendation have accepted it, the recommendation gets a new version. An amendment to another amendment is accepted by the delegation that proposed the other one.",
  )
  async acceptAmendment(@input(AcceptAmendmentInput) input: AcceptAmendmentInput, @currentViewer viewer: Viewer) {
    return AcceptAmendment.success({ amendment: await this.amendments.accept(viewer, input) });
  }

  @mutation(
    FileAmendmentTranslation,
    "Files a translation of an amendment, or replaces it. If the amendment is adopted, it also changes the translation of the paragraph, which is a draft until it is conformed. Only the secretariat may do this.",
  )
  async fileAmendmentTranslation(
    @input(FileAmendmentTranslationInput) input: FileAmendmentTranslationInput,
    @currentViewer viewer: Viewer,
  ) {
    return FileAmendmentTranslation.success({ amendment: await this.translations.file(viewer, input) });
  }

  @mutation(
    WithdrawAmendment,
    "Withdraws an amendment that has not been put to the vote. The delegation that proposed it may do this, and staff if they entered it, if it is the chair's, or with `onBehalfOfId`.",
  )
  async withdrawAmendment(@input(WithdrawAmendmentInput) input: WithdrawAmendmentInput, @currentViewer viewer: Viewer) {
    return WithdrawAmendment.success({ amendment: await this.amendments.withdraw(viewer, input) });
  }
}
