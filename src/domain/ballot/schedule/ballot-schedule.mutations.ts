import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import type { BallotClosingService } from "../decisions/ballot-closing.service.js";
import { ExtendBallotInput, LockBallotInput, StopCountdownInput } from "./ballot-schedule.inputs.js";
import { Ballot } from "../ballot.entity.js";
import { BallotClosed } from "../ballot.errors.js";

const LockBallot = mutationResult(
  "lockBallot",
  "The countdown to the close of the ballot has started.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState, BallotClosed],
);

const StopCountdown = mutationResult(
  "stopCountdown",
  "The ballot is OPEN. No countdown is running.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState, BallotClosed],
);

const ExtendBallot = mutationResult(
  "extendBallot",
  "The scheduled close of the ballot has changed.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState, BallotClosed],
);

/** Mutations that change when a ballot closes automatically. */
@Resolver()
export class BallotScheduleMutations {
  constructor(private readonly closing: BallotClosingService) {}

  @mutation(
    LockBallot,
    "Starts the countdown to the close of a ballot. The ballot accepts votes until the countdown ends by the database clock, and then closes automatically. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async lockBallot(@input(LockBallotInput) { ballotId, seconds }: LockBallotInput, @currentViewer viewer: Viewer) {
    return LockBallot.success({ ballot: await this.closing.lock(viewer, ballotId, seconds) });
  }

  @mutation(
    StopCountdown,
    "Stops the countdown that `lockBallot` started. The ballot stays open, and closes automatically only if a close was scheduled before the countdown. If the rules allow changes of votes only until the countdown, votes still cannot be changed. When the countdown has ended, the result is `BallotClosed`. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async stopCountdown(@input(StopCountdownInput) { ballotId }: StopCountdownInput, @currentViewer viewer: Viewer) {
    return StopCountdown.success({ ballot: await this.closing.stopCountdown(viewer, ballotId) });
  }

  @mutation(
    ExtendBallot,
    "Schedules the close of a ballot later by the given number of seconds. If no close is scheduled, the ballot closes automatically after this number of seconds from now. While a countdown is running, stop it first with `stopCountdown`. When the ballot has closed, the result is `BallotClosed`. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async extendBallot(@input(ExtendBallotInput) input: ExtendBallotInput, @currentViewer viewer: Viewer) {
    return ExtendBallot.success({ ballot: await this.closing.extend(viewer, input) });
  }
}
