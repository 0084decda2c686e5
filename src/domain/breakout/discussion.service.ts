import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseInput, refuseState } from "../refusals.js";
import { requireChair } from "../round-table/access.js";
import { limitRate } from "../round-table/limit-rate.js";
import { Breakout } from "./breakout.entity.js";
import { shownIdeaById } from "./breakout.loaders.js";
import type { ExtendBreakoutTimerInput, SetBreakoutTimerInput, ShowInBreakoutInput } from "./discussion.inputs.js";
import { findTopic, requireNotRemoved } from "./topics/idea-topic.service.js";
import { lockBreakout, requireOpenBreakout } from "./lock-breakout.js";
import { runTimer, show, type Shown, stopTimer } from "./screens.js";

const MAX_SECONDS = 3_600;

/** The chair shows an idea or a topic to the room, and gives the room time. Neither limits what delegations can do. */
export class DiscussionService {
  constructor(private readonly transactions: Transactions) {}

  /** Safe to repeat. */
  show(viewer: Viewer, input: ShowInBreakoutInput): Promise<Breakout> {
    return this.transactions.run(viewer, async (tx) => {
      const { breakout, admission } = await lockBreakout(tx, viewer, input.breakoutId);
      requireChair(admission, "Showing an idea or a topic");
      const shown = await findShown(tx, breakout, input);
      if (shown.ideaId ?? shown.topicId) {
        requireOpenBreakout(breakout);
        await limitRate(tx, admission, "ideas", RATES.ideas);
      }

      await show(tx, breakout, shown);
      return tx.findOneByOrFail(Breakout, { id: breakout.id });
    });
  }

  setTimer(viewer: Viewer, input: SetBreakoutTimerInput): Promise<Breakout> {
    return this.changeTimer(viewer, input, { isExtension: false });
  }

  extendTimer(viewer: Viewer, input: ExtendBreakoutTimerInput): Promise<Breakout> {
    return this.changeTimer(viewer, input, { isExtension: true });
  }

  /** Safe to repeat. */
  stopTimer(viewer: Viewer, breakoutId: string): Promise<Breakout> {
    return this.transactions.run(viewer, async (tx) => {
      const { breakout, admission } = await lockBreakout(tx, viewer, breakoutId);
      requireChair(admission, "Stopping the timer");
      await stopTimer(tx, breakout);
      return tx.findOneByOrFail(Breakout, { id: breakout.id });
    });
  }

  private changeTimer(
    viewer: Viewer,
    input: SetBreakoutTimerInput | ExtendBreakoutTimerInput,
    { isExtension }: { readonly isExtension: boolean },
  ): Promise<Breakout> {
    const { seconds } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { breakout, admission } = await lockBreakout(tx, viewer, input.breakoutId);
      const { id } = breakout;
      requireChair(admission, "Setting the timer");
      if (seconds < 1 || seconds > MAX_SECONDS)
        refuseInput("VALUE_OUT_OF_RANGE", "seconds", `seconds must be between 1 and ${MAX_SECONDS}.`);
      requireOpenBreakout(breakout);
      if (isExtension && !breakout.timerEndsAt)
        refuseState("NO_TIMER", "STOPPED", "The breakout has no timer. Set one with setBreakoutTimer.", [breakout]);
      await limitRate(tx, admission, "ideas", RATES.ideas);

      await runTimer(tx, breakout, seconds, isExtension ? breakout.timerEndsAt : null);
      return tx.findOneByOrFail(Breakout, { id });
    });
  }
}

/** A topic that was merged a moment ago stands for the one that it has become. */
async function findShown(
  tx: Transaction,
  breakout: Breakout,
  { ideaId, topicId }: ShowInBreakoutInput,
): Promise<Shown> {
  if (ideaId != null && topicId != null)
    refuseInput("VALUES_CONFLICT", "topicId", "Name an idea or a topic, not both.");
  if (topicId != null) return { topicId: requireNotRemoved(await findTopic(tx, breakout, topicId)).id };
  if (ideaId == null) return {};
  const idea = await findIn(tx, shownIdeaById, requireId(ideaId));
  return idea?.breakoutId === breakout.id ? { ideaId: idea.id } : refuse(new NotFound());
}
