import { type MouseEvent, useState } from "react";
import { t } from "../../../messages/messages.js";
import { useBoard } from "./board-context.js";
import type { Idea } from "../state/breakout-state.js";
import { TopicTitle } from "../participation/idea-parts.js";
import { TranslatedLine } from "../../translation/translated.js";
import { useGrouping } from "./use-grouping.js";
import { useRankedIdeas } from "./use-open-ranking.js";

const PORTION = 30;

/** What the delegations choose among, or will. Before the first ranking, staff can add an idea that would be left out. */
export function BoardChoices() {
  const { breakout, mayGroup } = useBoard();
  const { topics, ranking } = breakout;
  const { included, leftOut } = useRankedIdeas();
  const ideas = ranking ? [] : included;
  return (
    <>
      {!ranking && (
        <p className="quiet">{t(topics.length + ideas.length < 2 ? "board.rank.needsTwo" : "board.rank.notAsked")}</p>
      )}
      <ul className="ranking-topics">
        {topics.map((topic) => (
          <li key={topic.id}>
            <TopicTitle topic={topic} />
          </li>
        ))}
        {ideas.map((idea) => (
          <li key={idea.id}>
            <Words idea={idea} />
          </li>
        ))}
      </ul>
      {!ranking && mayGroup && leftOut.length > 0 && <LeftOut ideas={leftOut} />}
    </>
  );
}

function LeftOut({ ideas }: { readonly ideas: readonly Idea[] }) {
  const { createTopic } = useGrouping();
  const [limit, setLimit] = useState(PORTION);
  // The next row takes this place, and must not get the second half of a double click.
  const add = ({ currentTarget, detail }: MouseEvent<HTMLElement>, idea: Idea): void => {
    if (detail > 1) return;
    const row = currentTarget.closest("li")!;
    const next = (row.nextElementSibling ?? row.previousElementSibling)?.querySelector("button");
    (next ?? document.getElementById("board-ranking"))?.focus({ preventScroll: true });
    void createTopic(idea);
  };
  return (
    <details className="left-out-ideas">
      <summary>{t("board.rank.leftOut", { count: ideas.length })}</summary>
      <ul className="ranking-topics">
        {ideas.slice(0, limit).map((idea) => (
          <li key={idea.id}>
            <span id={`left-out-${idea.id}`}>
              <Words idea={idea} />
            </span>
            <button
              type="button"
              className="button is-small"
              aria-describedby={`left-out-${idea.id}`}
              onClick={(event) => add(event, idea)}
            >
              {t("board.rank.add")}
            </button>
          </li>
        ))}
      </ul>
      {ideas.length > limit && (
        <button type="button" className="button is-plain" onClick={() => setLimit(limit + PORTION)}>
          {t("breakout.showMore", { count: Math.min(PORTION, ideas.length - limit) })}
        </button>
      )}
    </details>
  );
}

function Words({ idea: { id, locale, body, supportCount: count } }: { readonly idea: Idea }) {
  return (
    <>
      <TranslatedLine id={id} locale={locale} text={body} />{" "}
      {count > 0 && <span className="small quiet">{t("breakout.haveThisToo", { count })}</span>}
    </>
  );
}
