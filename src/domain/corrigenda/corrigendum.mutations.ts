import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { SecondPersonNeeded } from "../round-table/second-person.errors.js";
import { ConfirmCorrigendumInput, ProposeCorrigendumInput, WithdrawCorrigendumInput } from "./corrigendum.inputs.js";
import type { CorrigendumService } from "./corrigendum.service.js";
import { Corrigendum } from "./corrigendum.types.js";

const ProposeCorrigendum = mutationResult(
  "proposeCorrigendum",
  "The corrigendum was proposed.",
  { corrigendum: [Corrigendum, "The corrigendum."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const ConfirmCorrigendum = mutationResult(
  "confirmCorrigendum",
  "The corrigendum was issued.",
  { corrigendum: [Corrigendum, "The corrigendum."] },
  [InvalidState, SecondPersonNeeded],
);

const WithdrawCorrigendum = mutationResult(
  "withdrawCorrigendum",
  "The corrigendum was withdrawn or declined.",
  { corrigendum: [Corrigendum, "The corrigendum."] },
  [InvalidState],
);

@Resolver()
export class CorrigendumMutations {
  constructor(private readonly corrigenda: CorrigendumService) {}

  @mutation(
    ProposeCorrigendum,
    "Proposes to correct one language of an adopted or published text, also after the close. The facilitator, a vice-chair or the secretariat may do this. Those who can confirm it get a notice. One proposal can wait for each language.",
  )
  async proposeCorrigendum(
    @input(ProposeCorrigendumInput) input: ProposeCorrigendumInput,
    @currentViewer viewer: Viewer,
  ) {
    return ProposeCorrigendum.success({ corrigendum: await this.corrigenda.propose(viewer, input) });
  }

  @mutation(
    ConfirmCorrigendum,
    "Issues a proposed corrigendum. Another person must do this: the secretariat if the chair has proposed it, and otherwise the chair. If the text was forwarded, the plenary's copy gets the same words where it has not changed them; otherwise its staff get a notice.",
  )
  async confirmCorrigendum(
    @input(ConfirmCorrigendumInput) { corrigendumId }: ConfirmCorrigendumInput,
    @currentViewer viewer: Viewer,
  ) {
    return ConfirmCorrigendum.success({ corrigendum: await this.corrigenda.confirm(viewer, corrigendumId) });
  }

  @mutation(
    WithdrawCorrigendum,
    "Withdraws the viewer's own proposed corrigendum, or declines that of another person. The facilitator, a vice-chair or the secretariat may do this.",
  )
  async withdrawCorrigendum(
    @input(WithdrawCorrigendumInput) { corrigendumId }: WithdrawCorrigendumInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawCorrigendum.success({ corrigendum: await this.corrigenda.withdraw(viewer, corrigendumId) });
  }
}
