import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import type { OwnLanguageService } from "./own-language.service.js";
import { Proposal } from "./proposal.entity.js";
import { DeclineProposalInput, ProposeInOwnLanguageInput, WithdrawProposalInput } from "./proposal.inputs.js";

const ProposeInOwnLanguage = mutationResult(
  "proposeInOwnLanguage",
  "The proposal waits at the translation desk.",
  { proposal: [Proposal, "The proposal."] },
  [InvalidInput, InvalidState, StaleVersion, RoundTableNotOpen],
);
const WithdrawProposal = mutationResult(
  "withdrawProposal",
  "The proposal was withdrawn.",
  { proposal: [Proposal, "The proposal."] },
  [InvalidState],
);
const DeclineProposal = mutationResult(
  "declineProposal",
  "The proposal was declined, and its delegation has a notice.",
  { proposal: [Proposal, "The proposal."] },
  [InvalidInput, InvalidState],
);

@Resolver()
export class ProposalMutations {
  constructor(private readonly proposals: OwnLanguageService) {}

  @mutation(
    ProposeInOwnLanguage,
    "Proposes to replace a paragraph or the title, or to add a paragraph, in a working language other than that of the text. Delegations seated at the round table may do this. When a person has worded it with `saveTranslation`, it is an amendment of the delegation, which is told and can disown it.",
  )
  async proposeInOwnLanguage(
    @input(ProposeInOwnLanguageInput) input: ProposeInOwnLanguageInput,
    @currentViewer viewer: Viewer,
  ) {
    return ProposeInOwnLanguage.success({ proposal: await this.proposals.propose(viewer, input) });
  }

  @mutation(WithdrawProposal, "Takes back a waiting proposal of the viewer's delegation.")
  async withdrawProposal(@input(WithdrawProposalInput) input: WithdrawProposalInput, @currentViewer viewer: Viewer) {
    return WithdrawProposal.success({ proposal: await this.proposals.withdraw(viewer, input.proposalId) });
  }

  @mutation(
    DeclineProposal,
    "Ends a waiting proposal without wording it. The staff of the round table may do this, but not its translators.",
  )
  async declineProposal(@input(DeclineProposalInput) input: DeclineProposalInput, @currentViewer viewer: Viewer) {
    return DeclineProposal.success({ proposal: await this.proposals.decline(viewer, input) });
  }
}
