import { useState } from "react";
import {
  BoardExtendBreakoutTimerDocument,
  BoardSetBreakoutTimerDocument,
  BoardStopBreakoutTimerDocument,
} from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { idempotencyKey, useAction } from "../../parts/action.js";
import { useApp } from "../../parts/app-context.js";
import { useDialogs } from "../../parts/dialog.js";
import { type Closable, FormDialog } from "../../parts/form-dialog.js";
import { Problem } from "../../parts/problem.js";
import { useSend } from "../../parts/use-send.js";
import { useReportChange } from "../chair/undo.js";
import { useBoard } from "./board-context.js";
import { BreakoutTimer } from "./timer.js";

const USUAL_MINUTES = { ideas: 10, ranking: 3 };
const MAX_MINUTES = 60;

/** The time that is left, and for the chair the buttons that change it. */
export function BoardTimer() {
  const { breakout, mayLead } = useBoard();
  const openDialog = useDialogs();
  const extend = useAction(BoardExtendBreakoutTimerDocument);
  const stop = useStop();
  if (!mayLead) return <BreakoutTimer breakout={breakout} />;
  const isSet = breakout.timerEndsAt !== null;
  const addMinute = () => extend.run({ input: { breakoutId: breakout.id, seconds: 60, idempotencyKey: extend.key() } });
  const ask = (): void => {
    extend.reset();
    openDialog((close) => <TimerDialog onClose={close} />);
  };
  return (
    <div className="board-timer">
      <BreakoutTimer breakout={breakout} />
      {isSet && (
        <button
          type="button"
          className="button is-small"
          aria-disabled={extend.isBusy}
          onClick={() => void addMinute()}
        >
          {t("board.timer.extend")}
        </button>
      )}
      {/* One button for both, so that it keeps the focus. */}
      <button type="button" className="button is-small" onClick={isSet ? () => void stop() : ask}>
        {isSet ? t("board.timer.stop") : `${t("board.timer.set")} …`}
      </button>
      <Problem message={extend.problem} />
    </div>
  );
}

/** Returns a function that stops the timer. Undo lets it end when it would have. */
function useStop(): () => Promise<void> {
  const { id: breakoutId, timerEndsAt } = useBoard().breakout;
  const { clock } = useApp();
  const send = useSend();
  const report = useReportChange();
  const restore = () => {
    const left = Math.round((Date.parse(timerEndsAt!) - clock.now()) / 1000);
    const seconds = Math.min(Math.max(1, left), 60 * MAX_MINUTES);
    return send(BoardSetBreakoutTimerDocument, { input: { breakoutId, seconds, idempotencyKey: idempotencyKey() } });
  };
  return async (): Promise<void> => {
    const outcome = await send(BoardStopBreakoutTimerDocument, { input: { breakoutId } });
    if (outcome.kind === "done") report(t("board.timer.stopped"), restore);
    else report(outcome.message, null);
  };
}

function TimerDialog({ onClose }: Closable) {
  const { id: breakoutId, ranking } = useBoard().breakout;
  const set = useAction(BoardSetBreakoutTimerDocument);
  const step = ranking?.isOpen ? "ranking" : "ideas";
  const [minutes, setMinutes] = useState(String(USUAL_MINUTES[step]));
  const send = () => set.run({ input: { breakoutId, seconds: 60 * Number(minutes), idempotencyKey: set.key() } });
  return (
    <FormDialog
      title={t("board.timer.set")}
      label={t("board.timer.start")}
      action={set}
      onSend={send}
      onClose={onClose}
    >
      <label>
        {t(`board.timer.${step}`)}
        <input
          type="number"
          required
          min={1}
          max={MAX_MINUTES}
          value={minutes}
          onChange={({ target }) => (setMinutes(target.value), set.reset())}
        />
      </label>
      <p className="small quiet">{t("board.timer.words")}</p>
    </FormDialog>
  );
}
