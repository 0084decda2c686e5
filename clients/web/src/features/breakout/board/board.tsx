import { t } from "../../../messages/messages.js";
import { isLong } from "../../../parts/round-table/topic-title.js";
import { useHeld } from "../../../parts/use-held.js";
import { ActionMenu } from "../../chair/action-menu.js";
import { attributesOf } from "../../translation/translated.js";
import { useMarkIdeasRead } from "../../unread/use-mark-read.js";
import { useQuestionActions } from "./board-actions.js";
import { useBoard } from "./board-context.js";
import { BoardList, KEYS_HINT } from "./board-list.js";
import { ReportAgain } from "./board-ranking.js";
import { OnAllScreens } from "./board-shown.js";
import { BoardTimer } from "./board-timer.js";
import { useQuestion } from "../participation/idea-parts.js";
import { TopicCard } from "./topic-card.js";
import "./board.css";

/** The step "Ideas" of the chair's page: the question, the ideas that are not grouped yet, and the topics. */
export function Board() {
  const { breakout, item } = useBoard();
  const { ideas, topics, isOpen } = breakout;
  useMarkIdeasRead(item.id, ideas);
  const hasLongIdeas = useHeld(
    [...ideas.values()].filter(({ body }) => isLong(body)).length > ideas.size / 3,
    () => document.querySelector(".board-columns:is(:hover, :focus-within)") !== null,
  );
  const label = t("board.notGrouped");
  const empty = ideas.size > 0 ? "board.allGrouped" : isOpen ? "board.phonesAsk" : "breakout.noIdeas";
  return (
    <div className="board" data-long={hasLongIdeas || undefined}>
      <Lead />
      {breakout.ranking?.isReportOutdated && <ReportAgain rankingId={breakout.ranking.id} />}
      <div className="board-columns" data-has-topics={topics.length > 0 || undefined}>
        <BoardList topic={null} label={label} title={<h2>{label}</h2>} empty={t(empty)} />
        <div className="topics">
          {topics.map((topic) => (
            <TopicCard key={topic.id} topic={topic} />
          ))}
        </div>
      </div>
      <p id={KEYS_HINT} hidden>
        {t("board.keys")}
      </p>
      <OnAllScreens />
    </div>
  );
}

function Lead() {
  const { breakout, item, mayGroup } = useBoard();
  const question = useQuestion(breakout, item);
  const authors = new Set([...breakout.ideas.values()].map((idea) => idea.delegation?.id));
  return (
    <header className="lead">
      <h1 tabIndex={-1} {...attributesOf(question.words)}>
        {question.words.text}
      </h1>
      <ActionMenu subject={t("menu.question")} actions={useQuestionActions()} />
      <BoardTimer />
      <div className="lead-note">
        {question.label}
        {authors.size > 0 && (
          <span>
            {t("breakout.ideaCount", { count: breakout.ideas.size })}
            {!authors.has(undefined) && ` ${t("board.from", { count: authors.size })}`}.{" "}
            {mayGroup && t("board.howToGroup")}
          </span>
        )}
        {breakout.hidesNames && <span className="state-mark">{t("board.namesHidden")}</span>}
        {!breakout.isOpen && <span className="state-mark">{t("board.ended")}</span>}
      </div>
    </header>
  );
}
