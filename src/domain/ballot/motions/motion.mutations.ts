import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { AgendaItemNotUnderDiscussion, QuorumNotMet, RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import type { BallotOpeningService } from "../opening/ballot-opening.service.js";
import { BallotAlreadyOpen, ModeNotAvailable, RuleSetForbids } from "../ballot.errors.js";
import { Motion } from "../motion.types.js";
import { OpenMotionInput } from "./motion.inputs.js";

const OpenMotion = mutationResult(
  "openMotion",
  "The ballot on the motion is open and accepts votes.",
  {
    motion: [Motion, "The motion."],
    warnings: [[String], "Warnings for the chair (English), for example that the counts may be withheld."],
  },
  [
    InvalidInput,
    InvalidState,
    RoundTableNotOpen,
    AgendaItemNotUnderDiscussion,
    BallotAlreadyOpen,
    QuorumNotMet,
    RuleSetForbids,
    ModeNotAvailable,
  ],
);

@Resolver()
export class MotionMutations {
  constructor(private readonly opening: BallotOpeningService) {}

  @mutation(
    OpenMotion,
    "Puts a motion to the vote: to take no action on a text, or a separate vote on paragraphs. All further steps use the mutations of ballots, with the id of `Motion.ballot`. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openMotion(@input(OpenMotionInput) input: OpenMotionInput, @currentViewer viewer: Viewer) {
    return OpenMotion.success(await this.opening.openMotion(viewer, input));
  }
}
