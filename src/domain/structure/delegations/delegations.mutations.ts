import { Resolver } from "type-graphql";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { addDelegations } from "./add-delegations.js";
import { changeDelegation } from "./change-delegation.js";
import { CONSEQUENCES } from "../consequences.types.js";
import { AddDelegationsInput, ChangeDelegationInput, WithdrawDelegationInput } from "./delegations.inputs.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure-results.js";
import type { StructureService } from "../structure.service.js";
import { withdrawDelegation } from "./withdraw-delegation.js";

const AddDelegations = mutationResult(
  "addDelegations",
  "The delegations were added or, in a dry run, could be.",
  {
    delegations: [
      [Delegation],
      "The delegations in the order of the input. In a dry run, new ones have no lasting id.",
    ],
    consequences: CONSEQUENCES,
  },
  REFUSALS,
);

const ChangeDelegation = mutationResult(
  "changeDelegation",
  "The delegation was changed or, in a dry run, could be.",
  { delegation: [Delegation, "The delegation with its new values."], consequences: CONSEQUENCES },
  REFUSALS,
);

const WithdrawDelegation = mutationResult(
  "withdrawDelegation",
  "The delegation has left or, in a dry run, could leave.",
  {
    delegation: [Delegation, "The delegation; null if it was never used, and so is removed.", "nullable"],
    consequences: CONSEQUENCES,
  },
  REFUSALS,
);

/** Adding, changing and withdrawing delegations. */
@Resolver()
export class DelegationMutations {
  constructor(private readonly structure: StructureService) {}

  @mutation(
    AddDelegations,
    `Adds countries and observers to a conference, with their seats. Add their people with addDelegate or enrolDelegates. It is refused while a round table whose seats change has an undeclared ballot. ${FOR_SECRETARIAT}`,
  )
  async addDelegations(@input(AddDelegationsInput) input: AddDelegationsInput, @currentViewer viewer: Viewer) {
    return this.structure.change(
      viewer,
      [Conference, input.conferenceId],
      async (change) =>
        AddDelegations.success({ delegations: await addDelegations(change, input), consequences: change.consequences }),
      input.dryRun,
    );
  }

  @mutation(
    ChangeDelegation,
    `Moves a delegation to another region, or corrects its names. A correction shows everywhere, also in earlier records. It is refused while a round table whose seats change has an undeclared ballot. ${FOR_SECRETARIAT}`,
  )
  async changeDelegation(@input(ChangeDelegationInput) input: ChangeDelegationInput, @currentViewer viewer: Viewer) {
    return this.structure.change(
      viewer,
      [Delegation, input.delegationId],
      async (change) =>
        ChangeDelegation.success({
          delegation: await changeDelegation(change, input),
          consequences: change.consequences,
        }),
      input.dryRun,
    );
  }

  @mutation(
    WithdrawDelegation,
    `Ends all seats of a delegation, and the functions, access codes, links and calendars of its people, unless they belong to the secretariat. Its votes and words stay. It is refused while a round table whose seats change has an undeclared ballot. ${FOR_SECRETARIAT}`,
  )
  async withdrawDelegation(
    @input(WithdrawDelegationInput) input: WithdrawDelegationInput,
    @currentViewer viewer: Viewer,
  ) {
    return this.structure.change(
      viewer,
      [Delegation, input.delegationId],
      async (change) =>
        WithdrawDelegation.success({
          delegation: await withdrawDelegation(change, input),
          consequences: change.consequences,
        }),
      input.dryRun,
    );
  }
}
