import { BoardChangeBreakoutDocument, BoardReportPrioritiesDocument } from "../../api/generated/breakout-board.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { useBoard } from "./board-context.js";
import { attributesOf } from "../translation/translated.js";
import { BoardList, KEYS_HINT } from "./board-list.js";
import { BoardTimer } from "./board-timer.js";
import { expectedAnswers, type Ranking } from "./breakout-state.js";
import { AloudDialog, TakePartDialog } from "./idea-dialogs.js";
import { BreakoutIcon, Stressed, useQuestion } from "./idea-parts.js";
import { RankingResult } from "./ranking-result.js";
import { TopicCard } from "./topic-card.js";
import { useGrouping } from "./use-grouping.js";

/** The ideas that are in no topic yet. */
export function Ungrouped() {
  const { breakout } = useBoard();
  const openDialog = useDialogs();
  const label = t("board.notGroupedYet");
  return (
    <aside className="board-side" aria-label={label}>
      <BoardList
        topic={null}
        label={label}
        title={<h2>{label}</h2>}
        empty={t(breakout.ideas.size > 0 ? "board.allGrouped" : "breakout.noIdeas")}
      />
      {breakout.isOpen && (
        <button type="button" className="button" onClick={() => openDialog((close) => <AloudDialog onClose={close} />)}>
          <Icon name="speaker" /> {t("board.aloud.title")}
        </button>
      )}
      <p id={KEYS_HINT} hidden>
        {t("board.keys")}
      </p>
    </aside>
  );
}

/** The question, the state of the ranking, and the topics. */
export function Topics() {
  const { mayPreside } = useRoundTable();
  const { isOpen, ranking, topics, ideas } = useBoard().breakout;
  return (
    <>
      <Lead />
      {ranking && (isOpen || !ranking.isOpen) && <RankingState ranking={ranking} />}
      {isOpen && topics.length === 0 && (
        <p className="quiet">{t(ideas.size > 0 ? "board.howToGroup" : "board.phonesAsk")}</p>
      )}
      {isOpen && mayPreside && ideas.size === 0 && <HideNames />}
      <div className="topics">
        {topics.map((topic) => (
          <TopicCard key={topic.id} topic={topic} />
        ))}
      </div>
    </>
  );
}

function Lead() {
  const { breakout, item, mayGroup } = useBoard();
  const { delegation } = useRoundTable().roundTable.myAdmission;
  const { createTopic } = useGrouping();
  const openDialog = useDialogs();
  const question = useQuestion(breakout, item.title);
  const authors = new Set([...breakout.ideas.values()].map((idea) => idea.delegation?.id));
  const name = delegation?.kind === "MEMBER" && nameOf(delegation);
  return (
    <div className="board-lead">
      <div>
        <p className="small quiet">
          {breakout.questionLocale
            ? t("board.item", { number: item.position, title: item.title })
            : t("breakout.item", { number: item.position })}
        </p>
        <h1 tabIndex={-1} {...attributesOf(question.words)}>
          {question.words.text}
        </h1>
        {question.label}
      </div>
      <BoardTimer />
      <div className="board-tools">
        {breakout.hidesNames && <span className="state-mark">{t("board.namesHidden")}</span>}
        {authors.size > 0 && (
          <span className="quiet">
            <strong>{t("breakout.ideaCount", { count: breakout.ideas.size })}</strong>{" "}
            {t("board.from", { count: authors.size })}
          </span>
        )}
        {breakout.isOpen && name && (
          <button
            type="button"
            className="button is-small"
            onClick={() => openDialog((close) => <TakePartDialog name={name} onClose={close} />)}
          >
            {t("board.takePart", { name })}
          </button>
        )}
        {mayGroup && (
          <button type="button" className="button is-small" onClick={() => void createTopic()}>
            <BreakoutIcon name="plus" /> {t("board.newTopic")}
          </button>
        )}
      </div>
    </div>
  );
}

function HideNames() {
  const { id: breakoutId, hidesNames } = useBoard().breakout;
  const change = useAction(BoardChangeBreakoutDocument);
  return (
    <div className="panel">
      <button
        type="button"
        className="button"
        onClick={() => void change.run({ input: { breakoutId, hidesNames: !hidesNames } })}
      >
        {t(hidesNames ? "board.showNames" : "board.hideNames")}
      </button>
      <p className="small quiet">{t("board.hideNamesWords")}</p>
      <Problem message={change.problem} />
    </div>
  );
}

function RankingState({ ranking }: { readonly ranking: Ranking }) {
  const { item } = useBoard();
  const { roundTable, chooseText } = useRoundTable();
  const expected = expectedAnswers(ranking, roundTable.seats);
  return (
    <section className="board-ranking" aria-labelledby="board-ranking">
      <header>
        <h2 id="board-ranking">{t(ranking.isOpen ? "breakout.rank.opened" : "breakout.result.title")}</h2>
        <p className="figures">
          <Stressed text={t("breakout.answered", { count: ranking.answerCount, of: expected })} />
        </p>
      </header>
      {ranking.isOpen ? (
        <span className="ranked-bar" aria-hidden="true">
          <i style={{ inlineSize: `${(100 * ranking.answerCount) / Math.max(1, expected)}%` }} />
        </span>
      ) : (
        <RankingResult ranking={ranking} />
      )}
      {ranking.isOpen && <Missing rankingId={ranking.id} />}
      {ranking.isReported && !ranking.isReportOutdated && (
        <p className="small quiet">{t("breakout.result.reported")}</p>
      )}
      {ranking.isReportOutdated && <ReportAgain rankingId={ranking.id} />}
      {!ranking.isOpen && item.recommendations.length > 0 && (
        <p className="row-of-buttons">
          {item.recommendations.map(({ id, title }) => (
            <button key={id} type="button" className="button is-small" onClick={() => chooseText(id)}>
              {t("board.showText", { title })}
            </button>
          ))}
        </p>
      )}
    </section>
  );
}

function Missing({ rankingId }: { readonly rankingId: string }) {
  const { answered } = useBoard().breakout;
  const { seats } = useRoundTable().roundTable;
  const ids = new Set(answered?.rankingId === rankingId ? answered.ids : []);
  const names = seats.flatMap(({ isPresent, delegation }) =>
    isPresent && delegation.kind === "MEMBER" && !ids.has(delegation.id) ? [nameOf(delegation)] : [],
  );
  return names.length > 0 && <p className="small ranking-missing">{t("board.rank.missing", { names: list(names) })}</p>;
}

function ReportAgain({ rankingId }: { readonly rankingId: string }) {
  const { mayPreside } = useRoundTable();
  const report = useAction(BoardReportPrioritiesDocument);
  const say = useReportChange();
  const send = async (): Promise<void> => {
    const outcome = await report.run({ input: { rankingId, replacesOutdated: true } });
    if (outcome?.kind === "done") say(t("board.report.corrected"), null);
  };
  return (
    <>
      <p className="notice is-warning board-notice">
        {t("board.report.outdated")}
        {mayPreside && (
          <button type="button" className="button is-small" aria-disabled={report.isBusy} onClick={() => void send()}>
            {t("board.report.again")}
          </button>
        )}
      </p>
      <Problem message={report.problem} />
    </>
  );
}
