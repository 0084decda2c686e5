import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BallotAlreadyOpen, RuleSetForbids } from "../ballot/ballot.errors.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { AgendaItemNotUnderDiscussion, QuorumNotMet, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { AgreeAmendmentInput, UndoAgreementInput } from "./agreement.inputs.js";
import type { AgreementService } from "./agreement.service.js";

const AgreeAmendment = mutationResult(
  "agreeAmendment",
  "The amendment is adopted and part of the text.",
  { amendment: [Amendment, "The amendment."], ballot: [Ballot, "The declared ballot that records the agreement."] },
  [
    AgendaItemNotUnderDiscussion,
    BallotAlreadyOpen,
    InvalidInput,
    InvalidState,
    QuorumNotMet,
    RoundTableNotOpen,
    RuleSetForbids,
  ],
);

const UndoAgreement = mutationResult(
  "undoAgreement",
  "The ballot is annulled. The amendment is open again, and a new version has the earlier words.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidState],
);

@Resolver()
export class AgreementMutations {
  constructor(private readonly agreements: AgreementService) {}

  @mutation(
    AgreeAmendment,
    "Adopts an amendment that nobody opposes: opens, closes and declares a consensus ballot on it in one step. The rules must allow consensus, and the quorum must be present. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async agreeAmendment(@input(AgreeAmendmentInput) input: AgreeAmendmentInput, @currentViewer viewer: Viewer) {
    return AgreeAmendment.success(await this.agreements.agree(viewer, input));
  }

  @mutation(
    UndoAgreement,
    "Annuls an agreement without a second person, until the text changes again, except by editorial corrections. These stay, unless they concern the agreed words. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async undoAgreement(@input(UndoAgreementInput) input: UndoAgreementInput, @currentViewer viewer: Viewer) {
    return UndoAgreement.success({ amendment: await this.agreements.undo(viewer, input.ballotId) });
  }
}
