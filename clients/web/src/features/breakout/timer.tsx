import "./timer.css";
import { minutes } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useSecondsUntil } from "../../parts/countdown.js";
import type { Breakout } from "./breakout-state.js";

/** The time that is left for ideas or for the ranking. Screen readers announce only its end. */
export function BreakoutTimer({ breakout }: { readonly breakout: Pick<Breakout, "timerEndsAt"> }) {
  const seconds = useSecondsUntil(breakout.timerEndsAt);
  if (breakout.timerEndsAt === null || seconds === null) return null;
  return (
    <p className="breakout-timer" data-up={seconds === 0 || undefined} aria-live="polite">
      {seconds === 0 ? (
        <strong>{t("breakout.timer.up")}</strong>
      ) : (
        <>
          <span>{t("breakout.timer.left")}</span>{" "}
          <strong role="timer" aria-live="off">
            {minutes(seconds)}
          </strong>
        </>
      )}
    </p>
  );
}
