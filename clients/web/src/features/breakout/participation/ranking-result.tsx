import type { ReactNode } from "react";
import { t } from "../../../messages/messages.js";
import type { Ranking, Topic } from "../state/breakout-state.js";
import { TopicLabel } from "./idea-parts.js";
import { useFoldedTitle } from "./use-folded-title.js";

interface RankingResultProps {
  readonly ranking: Ranking;
  /** What can be done with a topic. */
  readonly actionFor?: ((topic: Topic) => ReactNode) | undefined;
}

/** The topics by rank. A full bar means that every delegation that answered named the topic. */
export function RankingResult({ ranking, actionFor }: RankingResultProps) {
  return (
    <ol className="ranked">
      {ranking.result?.map((row) => (
        <Row key={row.topic.id} row={row} ranking={ranking} actionFor={actionFor} />
      ))}
    </ol>
  );
}

function Row({
  row,
  ranking,
  actionFor,
}: RankingResultProps & { readonly row: NonNullable<Ranking["result"]>[number] }) {
  const { topic, rank, count } = row;
  const { answerCount, priorityCount } = ranking;
  const { title, unfold } = useFoldedTitle(topic);
  return (
    <li data-top={(rank !== null && rank <= priorityCount) || undefined}>
      <span className="ranked-place number">{rank}</span>
      <strong>{title}</strong>
      <span className="ranked-count number">{t("breakout.result.count", { count, of: answerCount })}</span>
      <span className="ranked-bar" aria-hidden="true">
        <i style={{ inlineSize: `${(100 * count) / Math.max(1, answerCount)}%` }} />
      </span>
      {unfold}
      <TopicLabel topic={topic} />
      {actionFor?.(topic)}
    </li>
  );
}
