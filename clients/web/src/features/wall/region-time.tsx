import { useState } from "react";
import {
  BoardExtendBreakoutTimerDocument,
  BoardSetBreakoutTimerDocument,
  BoardStopBreakoutTimerDocument,
} from "../../api/generated/breakout-board.js";
import { minutes } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import type { Outcome } from "../../parts/forms/action.js";
import { Icon } from "../../parts/icon.js";
import { Menu } from "../../parts/menu.js";
import { Problem } from "../../parts/problem.js";
import { type Send, useSend } from "../../parts/forms/use-send.js";
import type { Loaded } from "./use-wall.js";

const STEP_MINUTES = 2;
const STEP_SECONDS = 60 * STEP_MINUTES;
/** The most that one mutation sets or adds. */
const MAX_SECONDS = 3600;
const ICONS = { more: "plus", less: "minus", stop: "pause" } as const;

type TimeChange = keyof typeof ICONS;

/** The seconds that were left when this page stopped a clock, by `Clock.key`. The server keeps no stopped timer. */
const stoppedAt = new Map<string, number>();

interface Clock {
  readonly name: string;
  readonly breakoutId: string;
  /** Names the region and its step. */
  readonly key: string;
  /** Null while it is stopped. */
  readonly secondsLeft: number | null;
}

/** Returns the clock of a region's step; null if the region has neither a plan nor a timer. */
export function clockOf({ name, region: { plan, state } }: Loaded, now: number): Clock | null {
  const { id: breakoutId = "", isOpen, plannedStep, timerEndsAt } = plan?.breakout ?? {};
  if (!isOpen || !(plannedStep ?? timerEndsAt) || (state !== "OPEN" && state !== "SCHEDULED")) return null;
  const secondsLeft = timerEndsAt ? Math.max(0, Math.round((Date.parse(timerEndsAt) - now) / 1000)) : null;
  return { name, breakoutId, key: `${breakoutId} ${plannedStep}`, secondsLeft };
}

interface RegionTimeProps {
  readonly loaded: Loaded;
  readonly now: number;
  readonly mayChange: boolean;
}

/** The time of a region's step, with the menu that changes it there. */
export function RegionTime({ loaded, now, mayChange }: RegionTimeProps) {
  const [problem, setProblem] = useState<string | null>(null);
  const clock = clockOf(loaded, now);
  if (!clock) return null;
  const { secondsLeft } = clock;
  const step = loaded.region.plan?.breakout?.plannedStep ?? "TEXT";
  const words = secondsLeft
    ? t(`wall.time.${step}`, { time: minutes(secondsLeft) })
    : t(secondsLeft === 0 ? "wall.time.up" : "wall.time.stopped");
  return (
    <div className="wall-time" data-up={secondsLeft === 0 || undefined}>
      {mayChange ? (
        <Menu label={words}>{() => <TimeChoices clocks={[clock]} onProblem={setProblem} />}</Menu>
      ) : (
        <p>{words}</p>
      )}
      <Problem message={problem} />
    </div>
  );
}

interface TimeChoicesProps {
  readonly clocks: readonly Clock[];
  /** Gets null before each change. */
  readonly onProblem: (message: string | null) => void;
}

/** The entries of a menu that change the time of the step in some regions. Each acts on the clocks that it fits. */
export function TimeChoices({ clocks, onProblem }: TimeChoicesProps) {
  const send = useSend();
  const apply = (change: TimeChange, wanted: readonly Clock[]): void => {
    onProblem(null);
    for (const clock of wanted)
      void changeTime(send, clock, change).then((outcome) => {
        if (outcome.kind !== "done") onProblem(t("wall.inRegion", { name: clock.name, message: outcome.message }));
      });
  };
  const running = clocks.filter(({ secondsLeft }) => secondsLeft !== null);
  const isStopped = running.length === 0;
  const start = clocks.some(({ key }) => stoppedAt.get(key)) ? "wall.time.resume" : "wall.time.start";
  // More time for all must not start a clock that the chair has stopped.
  const fitting: Record<TimeChange, readonly Clock[]> = {
    more: isStopped ? clocks : running,
    less: running.filter(({ secondsLeft }) => secondsLeft! > STEP_SECONDS),
    stop: running,
  };
  return (["more", "less", "stop"] as const)
    .filter((change) => fitting[change].length > 0)
    .map((change) => (
      <button key={change} type="button" className="button is-plain" onClick={() => apply(change, fitting[change])}>
        <Icon name={ICONS[change]} /> {t(isStopped ? start : `wall.time.${change}`, { count: STEP_MINUTES })}
      </button>
    ));
}

function changeTime(
  send: Send,
  { breakoutId, key, secondsLeft }: Clock,
  change: TimeChange,
): Promise<Outcome<unknown>> {
  if (secondsLeft === null) return setTime(send, breakoutId, stoppedAt.get(key) || STEP_SECONDS);
  if (change === "less") return setTime(send, breakoutId, secondsLeft - STEP_SECONDS);
  if (change === "more") return extendTime(send, breakoutId, STEP_SECONDS);
  stoppedAt.set(key, secondsLeft);
  return send(BoardStopBreakoutTimerDocument, { input: { breakoutId } });
}

const extendTime = (send: Send, breakoutId: string, seconds: number): Promise<Outcome<unknown>> =>
  send(BoardExtendBreakoutTimerDocument, { input: { breakoutId, seconds } });

/** The step of the text inherits unused time, so it can have more than an hour. */
async function setTime(send: Send, breakoutId: string, wanted: number): Promise<Outcome<unknown>> {
  const input = { breakoutId, seconds: Math.min(wanted, MAX_SECONDS) };
  let outcome: Outcome<unknown> = await send(BoardSetBreakoutTimerDocument, { input });
  for (let rest = wanted - MAX_SECONDS; rest > 0 && outcome.kind === "done"; rest -= MAX_SECONDS)
    outcome = await extendTime(send, breakoutId, Math.min(rest, MAX_SECONDS));
  return outcome;
}
