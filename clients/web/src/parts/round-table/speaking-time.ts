import { useEffect, useState } from "react";
import type { SpeakerFieldsFragment } from "../../api/generated/types.js";
import { useApp } from "../app-context.js";
import { useSecondsUntil } from "../time/countdown.js";

type Speech = Pick<SpeakerFieldsFragment, "state" | "startedAt" | "endsAt" | "secondsAllotted" | "secondsUsed">;

/** Returns the speaking time that is left in seconds; null if it is not limited. */
export function useSecondsLeft({ state, endsAt, secondsAllotted, secondsUsed }: Speech): number | null {
  const running = useSecondsUntil(state === "SPEAKING" ? endsAt : null);
  if (secondsAllotted === null) return null;
  return running ?? Math.max(0, secondsAllotted - secondsUsed);
}

/** Returns for how many seconds the speaker has spoken. */
export function useSecondsSpoken({ state, startedAt, secondsUsed }: Speech): number {
  const { clock } = useApp();
  const [seconds, setSeconds] = useState(secondsUsed);
  useEffect(() => {
    const since = state === "SPEAKING" && startedAt ? Date.parse(startedAt) : null;
    const tick = (): void =>
      setSeconds(secondsUsed + (since === null ? 0 : Math.floor(Math.max(0, clock.now() - since) / 1000)));
    tick();
    if (since === null) return;
    const timer = setInterval(tick, 250);
    return () => clearInterval(timer);
  }, [state, startedAt, secondsUsed, clock]);
  return seconds;
}
