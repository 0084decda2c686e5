import { use } from "react";
import { BoardReportPrioritiesDocument } from "../../../api/generated/breakout-board.js";
import { list } from "../../../messages/formats.js";
import { type Key, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { ActionMenu } from "../../chair/action-menu.js";
import { InlineAction } from "../../chair/inline-action.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useReportChange } from "../../chair/undo.js";
import { usePriorityActions } from "./board-actions.js";
import { BoardChoices } from "./board-choices.js";
import { BoardContext, useBoard } from "./board-context.js";
import { LoadingBoard } from "./board-provider.js";
import { BoardTimer } from "./board-timer.js";
import { awaitedSeats, expectedAnswers, type Ranking } from "../state/breakout-state.js";
import { Stressed } from "../participation/idea-parts.js";
import { usePrioritiesAloud } from "./priorities-aloud.js";
import { RankingResult } from "../participation/ranking-result.js";

/** The step "Priorities" of the chair's page: who has answered, and then the result. */
export function BoardRanking() {
  const board = use(BoardContext);
  const { item } = useRoundTable();
  const ranking = board?.breakout.ranking;
  const actions = usePriorityActions();
  if (!useShowsRanking()) return null;
  return (
    <section className="board-ranking" aria-labelledby="board-ranking">
      <header className="lead">
        <h1 id="board-ranking" tabIndex={-1}>
          {t("board.rank.title")}
        </h1>
        <ActionMenu subject={t("stage.priorities")} actions={actions} />
        {ranking?.isOpen && <BoardTimer />}
      </header>
      {ranking && <Answers ranking={ranking} />}
      {item?.breakout && !board && <LoadingBoard />}
      {!item?.breakout && !item?.showsPriorityTable && <p className="quiet">{t("board.rank.needsTwo")}</p>}
      {board && (!ranking || ranking.isOpen) && <BoardChoices />}
    </section>
  );
}

/** After a return, the step belongs to what the regions bring back, unless the plenary ranks or collects ideas itself. */
export function useShowsRanking(): boolean {
  const { item } = useRoundTable();
  const ranking = use(BoardContext)?.breakout.ranking;
  return !item?.regionsThatMet.length || Boolean(item.breakout?.isOpen) || Boolean(ranking);
}

function Answers({ ranking }: { readonly ranking: Ranking }) {
  const aloud = usePrioritiesAloud();
  const expected = expectedAnswers(ranking, useRoundTable().roundTable.seats);
  return (
    <>
      <p className="figures">
        <Stressed text={t("breakout.answered", { count: ranking.answerCount, of: expected })} />
      </p>
      {ranking.isOpen ? (
        <>
          <span className="ranked-bar" aria-hidden="true">
            <i style={{ inlineSize: `${(100 * ranking.answerCount) / Math.max(1, expected)}%` }} />
          </span>
          <p>
            <InlineAction action={aloud} />
          </p>
          <Missing ranking={ranking} />
        </>
      ) : (
        <RankingResult ranking={ranking} />
      )}
      {ranking.isReported && !ranking.isReportOutdated && (
        <p className="small quiet">{t("breakout.result.reported")}</p>
      )}
      {ranking.isReportOutdated && <ReportAgain rankingId={ranking.id} />}
    </>
  );
}

function Missing({ ranking }: { readonly ranking: Ranking }) {
  const { answered } = useBoard().breakout;
  const { seats } = useRoundTable().roundTable;
  const ids = new Set(answered?.rankingId === ranking.id ? answered.ids : []);
  // A chair from whom names are hidden gets only the count.
  const isKnown = ids.size > 0 || ranking.answerCount === 0;
  const missing = awaitedSeats(ranking, seats).filter(({ delegation }) => !ids.has(delegation.id));
  const counted = seats.filter(({ delegation }) => ranking.countedElsewhereIds.includes(delegation.id));
  const line = (key: Key, named: typeof seats) =>
    named.length > 0 && (
      <p className="small ranking-missing">
        {t(key, { names: list(named.map(({ delegation }) => nameOf(delegation))) })}
      </p>
    );
  return (
    <>
      {isKnown && line("board.rank.missing", missing)}
      {line("board.rank.countedElsewhere", counted)}
    </>
  );
}

export function ReportAgain({ rankingId }: { readonly rankingId: string }) {
  const { mayPreside } = useRoundTable();
  const report = useAction(BoardReportPrioritiesDocument);
  const say = useReportChange();
  const send = async (): Promise<void> => {
    const outcome = await report.run({ input: { rankingId } });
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
