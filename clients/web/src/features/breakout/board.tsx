import "./board.css";
import "./board-leading.css";
import { useEffect, useMemo, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { useApp, useFeedState, useTimes } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/dialog.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Loading } from "../../parts/loading.js";
import { useMarkIdeasRead } from "../unread/use-mark-read.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { type Item, useRoundTable } from "../chair/round-table-context.js";
import { currentItem } from "../chair/shown.js";
import { TranslationScope } from "../translation/scope.js";
import { BoardContext, type BoardState } from "./board-context.js";
import { Topics, Ungrouped } from "./board-main.js";
import { Panel, type Part, StripButtons, Tabs } from "./board-panels.js";
import { OnAllScreens } from "./board-shown.js";
import { BoardSteps } from "./board-steps.js";
import { ideasByTopic } from "./breakout-state.js";
import { useAuthors } from "./use-authors.js";
import { type LiveBreakout, useBreakout } from "./use-breakout.js";
import { DiscussionDownloads } from "../files/discussion-downloads.js";
import { BesideBreakout } from "../presentation/beside-breakout.js";

/** The facilitator page while it shows a breakout: the ideas that are not grouped yet, the topics, and the next step. */
export function Board({ item, page }: WithPageParts & { readonly item: Item }) {
  const { Header, Steps } = page;
  const { roundTable, chooseText, mayPreside } = useRoundTable();
  const { phase } = useFeedState();
  const { clock } = useApp();
  const times = useTimes();
  const live = useBreakout(item, roundTable.myAdmission.delegation?.id ?? null);
  useMarkIdeasRead(item.id, live.breakout?.ideas);
  useCurrentReport(live);
  const board = useBoardState(item, live);
  const [part, show] = useState<Part>("topics");
  const current = currentItem(roundTable);
  const isUnderWay = item.id === current?.id && item.breakout!.isOpen;
  return (
    <BoardContext value={board}>
      <TranslationScope of={{ agendaItemId: item.id }}>
        <Dialogs>
          <div className="facilitator board" data-phase-of-room={phase} data-part-shown={part}>
            <Header roundTable={roundTable}>
              <StripButtons part={part} show={show} />
            </Header>
            {(part === "agenda" || part === "speakers") && <Panel page={page} part={part} show={show} />}
            <ErrorBoundary>{board && <Ungrouped />}</ErrorBoundary>
            <main className="board-main">
              {roundTable.resumesAt && (
                <p className="notice">{t("page.resumesAt", { at: times.start(roundTable.resumesAt, clock.now()) })}</p>
              )}
              {!isUnderWay && (
                <p className="notice board-notice">
                  {t(item.breakout!.isOpen ? "board.elsewhere" : "board.ended")}
                  <button type="button" className="button is-small" onClick={() => chooseText(null)}>
                    {current ? t("text.back", { number: current.position }) : t("page.back")}
                  </button>
                </p>
              )}
              <page.StrawPolls />
              {isUnderWay && item.presentation && (
                <ErrorBoundary>
                  <BesideBreakout id={item.presentation.id} mayPreside={mayPreside} key={item.presentation.id} />
                </ErrorBoundary>
              )}
              <ErrorBoundary>{board ? <Topics /> : <Loading error={live.error} retry={live.reload} />}</ErrorBoundary>
              {Boolean(live.breakout?.ideas.size) && (
                <DiscussionDownloads kind="BREAKOUT_REPORT" id={item.breakout!.id} />
              )}
              <ErrorBoundary>{board && <OnAllScreens />}</ErrorBoundary>
            </main>
            {board && isUnderWay ? <BoardSteps page={page} /> : <Steps roundTable={roundTable} />}
            <Tabs part={part} show={show} />
          </div>
        </Dialogs>
      </TranslationScope>
    </BoardContext>
  );
}

/** A new title of the item or the region outdates a report, too. That has no event of the breakout, but reloads the page's data. */
function useCurrentReport({ breakout, reload }: LiveBreakout): void {
  const { loadCount } = useFeedState();
  const seen = useRef(loadCount);
  useEffect(() => {
    if (seen.current !== loadCount && breakout?.ranking?.isReported) reload();
    seen.current = loadCount;
  });
}

function useBoardState(item: Item, { breakout, change, sendAnswer }: LiveBreakout): BoardState | null {
  const { roundTable, mayPreside } = useRoundTable();
  const { seats, state } = roundTable;
  const [namedTopicId, nameTopic] = useState<string | null>(null);
  const [placed] = useState(() => new Set<string>());
  const authorOf = useAuthors(seats, breakout?.ideas);
  const groups = useMemo(() => breakout && ideasByTopic(breakout), [breakout]);
  if (!breakout || !groups) return null;
  const mayGroup = state !== "CLOSED" && state !== "CANCELLED";
  // No screen shows the breakout of another item.
  const mayLead = mayPreside && breakout.isOpen && item.state === "UNDER_DISCUSSION";
  return { breakout, change, sendAnswer, item, groups, authorOf, mayGroup, mayLead, namedTopicId, nameTopic, placed };
}
