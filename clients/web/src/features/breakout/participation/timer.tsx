import "./timer.css";
import { minutes } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useSecondsUntil } from "../../../parts/time/countdown.js";
import type { Breakout } from "../state/breakout-state.js";

interface BreakoutTimerProps {
  readonly breakout: Pick<Breakout, "timerEndsAt">;
  readonly label?: string | undefined;
}

/** The time that is left for ideas or for the ranking. Screen readers announce only its end. */
export function BreakoutTimer({ breakout, label = t("breakout.timer.left") }: BreakoutTimerProps) {
  const seconds = useSecondsUntil(breakout.timerEndsAt);
  if (breakout.timerEndsAt === null || seconds === null) return null;
  return (
    <p className="breakout-timer" data-up={seconds === 0 || undefined} aria-live="polite">
      {seconds === 0 ? (
        <strong>{t("breakout.timer.up")}</strong>
      ) : (
        <>
          <span>{label}</span>{" "}
          <strong role="timer" aria-live="off">
            {minutes(seconds)}
          </strong>
        </>
      )}
    </p>
  );
}
