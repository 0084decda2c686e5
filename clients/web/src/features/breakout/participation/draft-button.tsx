import { t } from "../../../messages/messages.js";
import { titleOf } from "../../../parts/round-table/topic-title.js";
import type { Breakout, Topic } from "../state/breakout-state.js";
import { firstPriorityIds } from "../state/current-ranking.js";

interface DraftButtonProps {
  readonly breakout: Breakout;
  /** Null for the place above the result. */
  readonly topic: Topic | null;
  readonly hasText: boolean;
  readonly onPress: () => void;
}

/**
 * Begins a text. Without a plan, each topic has this button. A plan invites one text: on the first priority, on all that
 * tie, or on no topic if nobody has chosen.
 */
export function DraftButton({ breakout: { plan, plannedStep, ranking }, topic, hasText, onPress }: DraftButtonProps) {
  const firstIds = firstPriorityIds(ranking);
  const isFirst = topic ? firstIds.includes(topic.id) : firstIds.length === 0;
  if (plan ? plannedStep !== "TEXT" || hasText || !isFirst : !topic) return null;
  const invitation = firstIds.length > 1 ? "button is-wide" : "button is-main is-wide";
  const label = t(!plan ? "breakout.draft" : topic ? "inRegion.writeOnThis" : "inRegion.write");
  return (
    <button
      type="button"
      className={plan ? invitation : "button is-plain is-small"}
      aria-label={topic ? `${label}: ${titleOf(topic)}` : undefined}
      onClick={onPress}
    >
      {label}
    </button>
  );
}
