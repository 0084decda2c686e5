/** What the chair has put on the screens of a breakout: an idea or a topic, and a timer. Lock the breakout first. */
import type { Transaction } from "../../event-log/transactions.js";
import type { Breakout } from "./breakout.entity.js";
import { BreakoutTimerChangedEvent, ShownInBreakoutEvent } from "./breakout.events.js";
import { keysOf } from "./lock-breakout.js";

/** One of the two, or neither. */
export interface Shown {
  readonly ideaId?: string;
  readonly topicId?: string;
}

/** Publishes an event only if something changes. */
export async function show(tx: Transaction, breakout: Breakout, { ideaId, topicId }: Shown): Promise<void> {
  const [shownIdeaId, shownTopicId] = [ideaId ?? null, topicId ?? null];
  const [, changed]: [unknown, number] = await tx.query(
    `UPDATE breakout SET shown_idea_id = $2, shown_topic_id = $3
     WHERE id = $1 AND (shown_idea_id, shown_topic_id) IS DISTINCT FROM ($2::uuid, $3::uuid)`,
    [breakout.id, shownIdeaId, shownTopicId],
  );
  if (changed > 0)
    tx.publish(ShownInBreakoutEvent, breakout.roundTableId, { ...keysOf(breakout), shownIdeaId, shownTopicId });
}

/** The timer ends `seconds` after `from`, or after now if that is null or has passed. */
export async function runTimer(tx: Transaction, breakout: Breakout, seconds: number, from: Date | null): Promise<void> {
  const [[row]]: [[{ timer_ends_at: Date }], number] = await tx.query(
    `UPDATE breakout SET timer_ends_at = greatest($3::timestamptz, clock_timestamp()) + make_interval(secs => $2)
     WHERE id = $1 RETURNING timer_ends_at`,
    [breakout.id, seconds, from],
  );
  const timerEndsAt = row.timer_ends_at.toISOString();
  tx.publish(BreakoutTimerChangedEvent, breakout.roundTableId, { ...keysOf(breakout), timerEndsAt });
}

export async function stopTimer(tx: Transaction, breakout: Breakout): Promise<void> {
  const [, changed]: [unknown, number] = await tx.query(
    "UPDATE breakout SET timer_ends_at = NULL WHERE id = $1 AND timer_ends_at IS NOT NULL",
    [breakout.id],
  );
  if (changed > 0)
    tx.publish(BreakoutTimerChangedEvent, breakout.roundTableId, { ...keysOf(breakout), timerEndsAt: null });
}

/** Both belong to one step of the breakout. In the next, they would cover it or count the wrong time. */
export async function clearScreens(tx: Transaction, breakout: Breakout): Promise<void> {
  await show(tx, breakout, {});
  await stopTimer(tx, breakout);
}
