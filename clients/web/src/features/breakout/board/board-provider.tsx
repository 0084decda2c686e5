import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useFeedState } from "../../../parts/app-context.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { TranslationScope } from "../../translation/scope.js";
import { BoardContext, type BoardState } from "./board-context.js";
import { ideasByTopic } from "../state/breakout-state.js";
import { useAuthors } from "../state/use-authors.js";
import { type LiveBreakout, useBreakout } from "../state/use-breakout.js";

const NO_ITEM = { id: "", breakout: null };

/** Follows the breakout of the item that the chair's page shows. */
export function BoardProvider({ children }: { readonly children: ReactNode }) {
  const { item } = useRoundTable();
  const live = useShownBreakout();
  useCurrentReport(live);
  return (
    <BoardContext value={useBoardState(live)}>
      <TranslationScope of={{ agendaItemId: item?.id ?? "" }}>{children}</TranslationScope>
    </BoardContext>
  );
}

/** Stands for the ideas or their ranking until they have loaded. */
export function LoadingBoard() {
  const { error, reload } = useShownBreakout();
  return <Loading error={error} retry={reload} />;
}

function useShownBreakout(): LiveBreakout {
  const { roundTable, item } = useRoundTable();
  return useBreakout(item ?? NO_ITEM, roundTable.myAdmission.delegation?.id ?? null);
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

function useBoardState({ breakout, change, sendAnswer }: LiveBreakout): BoardState | null {
  const { roundTable, mayPreside, item } = useRoundTable();
  const { seats, state } = roundTable;
  const [placed] = useState(() => new Set<string>());
  const authorOf = useAuthors(seats, breakout?.ideas);
  const groups = useMemo(() => breakout && ideasByTopic(breakout), [breakout]);
  if (!item || !breakout || !groups) return null;
  const mayGroup = state !== "CLOSED" && state !== "CANCELLED";
  // No screen shows the breakout of another item.
  const mayLead = mayPreside && breakout.isOpen && item.state === "UNDER_DISCUSSION";
  const { id } = breakout;
  return {
    id,
    breakout,
    change,
    sendAnswer,
    item,
    groups,
    authorOf,
    mayGroup,
    mayLead,
    placed,
  };
}
