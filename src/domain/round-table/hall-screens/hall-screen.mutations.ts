import { Resolver } from "type-graphql";
import { InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, NEW_SECRET, notRepeatable } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { OpenHallScreenInput } from "./hall-screen.inputs.js";
import type { HallScreenService } from "./hall-screen.service.js";
import { RoundTable } from "../round-table.entity.js";

const OpenHallScreen = mutationResult(
  "openHallScreen",
  "An access code for a hall screen was created. It cannot be read again later.",
  {
    accessCode: [String, "The access code to enter on the screen. It gives the rights of an observer."],
    expiresAt: [
      Date,
      "When the code expires and the screen is signed out. This is 16 hours after the code was created.",
    ],
    roundTable: [RoundTable, "The round table that the screen shows."],
  },
  [InvalidState],
);

@Resolver()
export class HallScreenMutations {
  constructor(private readonly screens: HallScreenService) {}

  @notRepeatable(NEW_SECRET)
  @mutation(
    OpenHallScreen,
    "Creates an access code for a hall screen. The screen signs in with it as an observer of this round table, so that the chair need not sign in there. Unlike other observers, it sees the vote of each delegation while a tally is LIVE. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openHallScreen(@input(OpenHallScreenInput) input: OpenHallScreenInput, @currentViewer viewer: Viewer) {
    const { issued, roundTable } = await this.screens.open(viewer, input);
    return OpenHallScreen.success({ accessCode: issued.code, expiresAt: issued.expiresAt, roundTable });
  }
}
