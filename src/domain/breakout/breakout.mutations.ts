import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Breakout } from "./breakout.entity.js";
import { ChangeBreakoutInput, CloseBreakoutInput, OpenBreakoutInput } from "./breakout.inputs.js";
import type { BreakoutService } from "./breakout.service.js";

const OpenBreakout = mutationResult(
  "openBreakout",
  "Delegations can post ideas.",
  { breakout: [Breakout, "The breakout."] },
  [InvalidInput, InvalidState],
);

const ChangeBreakout = mutationResult(
  "changeBreakout",
  "The breakout has these settings.",
  { breakout: [Breakout, "The breakout."] },
  [InvalidInput, InvalidState],
);

const CloseBreakout = mutationResult(
  "closeBreakout",
  "The breakout takes no more ideas.",
  { breakout: [Breakout, "The breakout."] },
  [],
);

/** What the chair does with a breakout as a whole. */
@Resolver()
export class BreakoutMutations {
  constructor(private readonly breakouts: BreakoutService) {}

  @mutation(
    OpenBreakout,
    "Asks the delegations for ideas on an agenda item. An item has one breakout, which this opens again if it was closed. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openBreakout(@input(OpenBreakoutInput) input: OpenBreakoutInput, @currentViewer viewer: Viewer) {
    return OpenBreakout.success({ breakout: await this.breakouts.open(viewer, input) });
  }

  @mutation(
    ChangeBreakout,
    "Writes the question in one language, or hides or shows names. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async changeBreakout(@input(ChangeBreakoutInput) input: ChangeBreakoutInput, @currentViewer viewer: Viewer) {
    return ChangeBreakout.success({ breakout: await this.breakouts.change(viewer, input) });
  }

  @mutation(
    CloseBreakout,
    "Closes a breakout and its open ranking. Ideas and topics stay readable. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeBreakout(@input(CloseBreakoutInput) input: CloseBreakoutInput, @currentViewer viewer: Viewer) {
    return CloseBreakout.success({ breakout: await this.breakouts.close(viewer, input.breakoutId) });
  }
}
