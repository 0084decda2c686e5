import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Breakout } from "./breakout.entity.js";
import {
  ExtendBreakoutTimerInput,
  SetBreakoutTimerInput,
  ShowInBreakoutInput,
  StopBreakoutTimerInput,
} from "./discussion.inputs.js";
import type { DiscussionService } from "./discussion.service.js";

const ShowInBreakout = mutationResult(
  "showInBreakout",
  "The screens show this idea or topic, or none.",
  { breakout: [Breakout, "The breakout."] },
  [InvalidInput, InvalidState],
);

const SetBreakoutTimer = mutationResult(
  "setBreakoutTimer",
  "The timer is set.",
  { breakout: [Breakout, "The breakout."] },
  [InvalidInput, InvalidState],
);

const ExtendBreakoutTimer = mutationResult(
  "extendBreakoutTimer",
  "The timer ends later.",
  { breakout: [Breakout, "The breakout."] },
  [InvalidInput, InvalidState],
);

const StopBreakoutTimer = mutationResult(
  "stopBreakoutTimer",
  "The breakout has no timer.",
  { breakout: [Breakout, "The breakout."] },
  [],
);

/** How the chair leads the discussion of a breakout. */
@Resolver()
export class DiscussionMutations {
  constructor(private readonly discussion: DiscussionService) {}

  @mutation(
    ShowInBreakout,
    "Shows one idea or one topic on all screens, or stops showing it. It is shown until it is withdrawn or deleted, a ranking opens or closes, or the breakout closes. After a merge, the remaining topic is shown. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async showInBreakout(@input(ShowInBreakoutInput) input: ShowInBreakoutInput, @currentViewer viewer: Viewer) {
    return ShowInBreakout.success({ breakout: await this.discussion.show(viewer, input) });
  }

  @mutation(
    SetBreakoutTimer,
    "Sets a timer for ideas, or for the open ranking, in place of an earlier one. It closes nothing. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async setBreakoutTimer(@input(SetBreakoutTimerInput) input: SetBreakoutTimerInput, @currentViewer viewer: Viewer) {
    return SetBreakoutTimer.success({ breakout: await this.discussion.setTimer(viewer, input) });
  }

  @mutation(
    ExtendBreakoutTimer,
    "Adds time to the timer of a breakout. If the time is up, the seconds count from now. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async extendBreakoutTimer(
    @input(ExtendBreakoutTimerInput) input: ExtendBreakoutTimerInput,
    @currentViewer viewer: Viewer,
  ) {
    return ExtendBreakoutTimer.success({ breakout: await this.discussion.extendTimer(viewer, input) });
  }

  @mutation(
    StopBreakoutTimer,
    "Takes the timer of a breakout off the screens. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async stopBreakoutTimer(@input(StopBreakoutTimerInput) input: StopBreakoutTimerInput, @currentViewer viewer: Viewer) {
    return StopBreakoutTimer.success({ breakout: await this.discussion.stopTimer(viewer, input.breakoutId) });
  }
}
