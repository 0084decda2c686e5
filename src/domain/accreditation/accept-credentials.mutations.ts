import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AcceptCredentialsInput } from "./accept-credentials.inputs.js";
import { HeadMissing } from "./accreditation.errors.js";
import type { CredentialsService } from "./credentials.service.js";

const AcceptCredentials = mutationResult(
  "acceptCredentials",
  "The credentials of all these delegations are accepted.",
  { delegations: [[Delegation], "The delegations in their new state, in the order of the input."] },
  [InvalidInput, InvalidState, HeadMissing],
);

@Resolver()
export class AcceptCredentialsMutations {
  constructor(private readonly credentials: CredentialsService) {}

  @mutation(
    AcceptCredentials,
    "Accepts pending credentials of several delegations, all or none, and records a decision for each. The secretariat and credentials officers may do this, but not for their own delegation. Only `decideCredentials` changes an earlier decision. Ballots that are already open are not affected.",
  )
  async acceptCredentials(@input(AcceptCredentialsInput) input: AcceptCredentialsInput, @currentViewer viewer: Viewer) {
    return AcceptCredentials.success({ delegations: await this.credentials.acceptMany(viewer, input) });
  }
}
