import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../../round-table/round-table.errors.js";
import type { AmendmentProposalService } from "./amendment-proposal.service.js";
import { Amendment } from "../amendment.entity.js";
import { ProposeAmendmentInput } from "./propose-amendment.inputs.js";

const ProposeAmendment = mutationResult(
  "proposeAmendment",
  "The amendment was proposed. Next, the chair rules whether it is in order.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState, StaleVersion, RoundTableNotOpen],
);

@Resolver()
export class ProposeAmendmentMutations {
  constructor(private readonly proposals: AmendmentProposalService) {}

  @mutation(
    ProposeAmendment,
    "Proposes to add, delete, replace, split or move paragraphs, to change the title, or to change the text of another amendment. Delegations seated at the round table may do this, and staff for them or for the chair.",
  )
  async proposeAmendment(@input(ProposeAmendmentInput) input: ProposeAmendmentInput, @currentViewer viewer: Viewer) {
    return ProposeAmendment.success({ amendment: await this.proposals.propose(viewer, input) });
  }
}
