import { use, useState } from "react";
import {
  BoardExtendBreakoutTimerDocument,
  BoardSetBreakoutTimerDocument,
  BoardStopBreakoutTimerDocument,
} from "../../../api/generated/breakout-board.js";
import { t } from "../../../messages/messages.js";
import { idempotencyKey, useAction } from "../../../parts/forms/action.js";
import { useApp } from "../../../parts/app-context.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { ActionMenu } from "../../chair/action-menu.js";
import { action, type ChairAction, unless, useNeeds } from "../../chair/actions.js";
import { useReportChange } from "../../chair/undo.js";
import { useAct } from "../../chair/use-act.js";
import { BoardContext, useBoard } from "./board-context.js";
import type { Breakout } from "../state/breakout-state.js";
import { BreakoutTimer } from "../participation/timer.js";

const USUAL_MINUTES = { ideas: 10, ranking: 3 };
const MAX_MINUTES = 60;

/** The time that is left, and for the chair the menu that changes it. */
export function BoardTimer() {
  const { breakout } = useBoard();
  const actions = useTimerActions();
  const { timerEndsAt, plannedStep } = breakout;
  if (timerEndsAt === null)
    return isRunByClock(breakout) && <p className="board-timer small quiet">{t("board.timer.byHand")}</p>;
  return (
    <div className="board-timer">
      <BreakoutTimer breakout={breakout} label={plannedStep ? t(`board.timer.plan.${plannedStep}`) : undefined} />
      <ActionMenu subject={t("menu.timer")} actions={actions} />
    </div>
  );
}

/** Whether the end of a timer moves the region on. */
const isRunByClock = ({ plannedStep }: Breakout): boolean => plannedStep === "IDEAS" || plannedStep === "PRIORITIES";

export function useTimerActions(): ChairAction[] {
  const board = use(BoardContext);
  const { act } = useAct();
  const lack = useNeeds().chair ?? unless(board?.mayLead && board.breakout.timerEndsAt, "noTimer");
  const addMinute = (): unknown =>
    act(BoardExtendBreakoutTimerDocument, { input: { breakoutId: board!.id, seconds: 60 } });
  return [action("extendTimer", lack, addMinute), action("stopTimer", lack, useStop())];
}

/** Returns a function that stops the timer. Undo lets it end when it would have. */
function useStop(): () => Promise<void> {
  const { id: breakoutId = "", timerEndsAt } = use(BoardContext)?.breakout ?? {};
  const { clock } = useApp();
  const send = useSend();
  const report = useReportChange();
  const restore = () => {
    const left = Math.round((Date.parse(timerEndsAt!) - clock.now()) / 1000);
    const seconds = Math.min(Math.max(1, left), 60 * MAX_MINUTES);
    return send(BoardSetBreakoutTimerDocument, { input: { breakoutId, seconds, idempotencyKey: idempotencyKey() } });
  };
  return async (): Promise<void> => {
    // The menu of the timer goes with it. That of the heading can set another.
    if (document.activeElement?.closest(".board-timer"))
      document.querySelector<HTMLElement>(".lead > .dots > summary")?.focus();
    const outcome = await send(BoardStopBreakoutTimerDocument, { input: { breakoutId } });
    if (outcome.kind === "done") report(t("board.timer.stopped"), restore);
    else report(outcome.message, null);
  };
}

export function TimerDialog({ onClose }: Closable) {
  const { breakout } = useBoard();
  const { id: breakoutId, ranking } = breakout;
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
      <p className="small quiet">{t(isRunByClock(breakout) ? "board.timer.planWords" : "board.timer.words")}</p>
    </FormDialog>
  );
}
