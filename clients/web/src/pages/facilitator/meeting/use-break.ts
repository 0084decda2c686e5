import { useEffect } from "react";
import {
  BoardSetBreakoutTimerDocument,
  BoardStopBreakoutTimerDocument,
  BoardTimerDocument,
} from "../../../api/generated/breakout-board.js";
import { FacilitatorResumeRoundTableDocument } from "../../../api/generated/facilitator-actions.js";
import { tryToStore } from "../../../api/try-to-store.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useAct } from "../../../features/chair/use-act.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { useApp } from "../../../parts/app-context.js";

interface Break {
  /** Stops the timer of the item under discussion. With `goesOn`, this browser remembers the time that was left. */
  readonly stopTimer: (options: { readonly goesOn: boolean }) => Promise<boolean>;
  /** Resumes the sitting, and the timer that this browser has stopped for the break. */
  readonly resume: () => Promise<null>;
}

const MAX_SECONDS = 3_600;

/** The server lets a timer run during a suspension, as programs of all releases expect. So the page stops it. */
export function useBreak(): Break {
  const { roundTable } = useRoundTable();
  const { api, clock } = useApp();
  const { act } = useAct();
  const breakout = currentItem(roundTable)?.breakout;
  const breakoutId = breakout?.isOpen ? breakout.id : null;
  const key = storageKey(roundTable.id);
  const readEnd = async (id: string): Promise<string | null | undefined> =>
    (await queryServer(api.urql, BoardTimerDocument, { id })).data?.breakout?.timerEndsAt;
  return {
    async stopTimer({ goesOn }) {
      localStorage.removeItem(key);
      const endsAt = breakoutId && (await readEnd(breakoutId));
      if (!breakoutId || endsAt === null) return true;
      const left = endsAt ? Math.round((Date.parse(endsAt) - clock.now()) / 1000) : 0;
      if (goesOn && left > 0) tryToStore(localStorage, key, `${breakoutId} ${Math.min(left, MAX_SECONDS)}`);
      return (await act(BoardStopBreakoutTimerDocument, { input: { breakoutId } })) !== null;
    },
    async resume() {
      const [stoppedId, seconds] = localStorage.getItem(key)?.split(" ") ?? [];
      if (!(await act(FacilitatorResumeRoundTableDocument, { input: { roundTableId: roundTable.id } }))) return null;
      // The chair may have set another timer during the break.
      if (stoppedId === breakoutId && !(await readEnd(stoppedId)))
        await act(BoardSetBreakoutTimerDocument, { input: { breakoutId: stoppedId, seconds: Number(seconds) } });
      return null;
    },
  };
}

/** The time that was left holds for one break, whoever ends it. */
export function useEndOfBreak(): void {
  const { id, state } = useRoundTable().roundTable;
  useEffect(() => {
    if (state !== "SUSPENDED") localStorage.removeItem(storageKey(id));
  }, [id, state]);
}

const storageKey = (roundTableId: string): string => `rotunda.timer.${roundTableId}`;
