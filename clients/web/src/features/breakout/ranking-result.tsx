import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";
import { rankOf } from "../../parts/rank.js";
import type { Ranking, Topic } from "./breakout-state.js";
import { TopicLabel, TopicTitle } from "./idea-parts.js";

interface RankingResultProps {
  readonly ranking: Ranking;
  /** What can be done with a topic. */
  readonly actionFor?: ((topic: Topic) => ReactNode) | undefined;
}

/** The topics by rank. A full bar means that every delegation that answered named the topic. */
export function RankingResult({ ranking: { result, answerCount, priorityCount }, actionFor }: RankingResultProps) {
  return (
    <ol className="ranked">
      {result?.map(({ topic, rank, count }) => (
        <li key={topic.id} data-top={(rank <= priorityCount && count > 0) || undefined}>
          <span className="ranked-place number">{rankOf({ rank, count })}</span>
          <strong>
            <TopicTitle topic={topic} />
          </strong>
          <span className="ranked-count number">{t("breakout.result.count", { count, of: answerCount })}</span>
          <span className="ranked-bar" aria-hidden="true">
            <i style={{ inlineSize: `${(100 * count) / Math.max(1, answerCount)}%` }} />
          </span>
          <TopicLabel topic={topic} />
          {actionFor?.(topic)}
        </li>
      ))}
    </ol>
  );
}
