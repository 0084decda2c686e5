import type { Client } from "graphql-ws";
import type { LiveState } from "../../../sdk/live.js";
import { outdatedSince } from "./outdated.js";

/**
 * Whether a page is up to date. `checking`: the server is late. `behind`: nothing has arrived for ten seconds, so the
 * data may be old. `back`: the page is up to date again; shown for a moment after `behind`. `outdated`: the connection may
 * work, but a part of the page is behind.
 */
export type Phase = "starting" | "live" | "checking" | "behind" | "back" | "outdated";

export interface Connection {
  /** Must be called with each new state of the subscription. */
  setState(state: LiveState): void;
  stop(): void;
}

/**
 * The server responds to a ping every 5 seconds, and sends a heartbeat on a stream of server-sent events every 3. After this
 * much silence, in milliseconds, the phase is `checking` …
 */
const LATE = 7_000;
/** … and after this much it is `behind`. Shorter interruptions are not shown. */
const OLD = 10_000;
const BACK = 4_000;
/**
 * Missed events arrive within this time, in milliseconds. A feed that is still catching up after it is receiving new
 * events.
 */
const CATCH_UP = 3_000;

/**
 * Watches the connection by the messages that arrive, because the browser's own network status is unreliable. Calls
 * `onChange` when the phase changes, and every second while the page is behind. `upToDateUntil` is the monotonic time
 * of the last moment at which the page was up to date.
 */
export function watchConnection(
  sockets: Client,
  onChange: (phase: Phase, upToDateUntil: number) => void,
  now: () => number = () => performance.now(),
): Connection {
  let state: LiveState = "connecting";
  /** When the feed began to catch up after an interruption; null if it was live before. */
  let catchingUpSince: number | null = null;
  let phase: Phase = "starting";
  let receivedAt = now();
  let upToDateUntil = now();
  let backAt = 0;
  const set = (next: Phase): void => {
    if (next === "back" && phase !== "back") backAt = now();
    if (next === phase && phase !== "behind") return;
    phase = next;
    onChange(phase, Math.min(upToDateUntil, outdatedSince()));
  };
  const update = (): void => {
    const silence = now() - receivedAt;
    const isBusy = state === "catching up" && (catchingUpSince === null || now() - catchingUpSince >= CATCH_UP);
    const isLive = (state === "live" || isBusy) && silence < LATE;
    if (isLive) upToDateUntil = receivedAt;
    const isRecent = isLive || (phase !== "starting" && now() - upToDateUntil < OLD);
    if (isRecent && outdatedSince() < Infinity) set("outdated");
    else if (isLive && (phase === "behind" || phase === "back"))
      set(phase === "back" && now() - backAt > BACK ? "live" : "back");
    else if (isLive) set("live");
    else if (phase === "starting" && now() - upToDateUntil < OLD) return;
    else if (now() - upToDateUntil >= OLD) set("behind");
    else if (now() - upToDateUntil >= LATE) set("checking");
  };
  const received = (): void => {
    receivedAt = now();
    update();
  };
  const off = [sockets.on("message", received), sockets.on("pong", received), sockets.on("connected", received)];
  const timer = setInterval(update, 1_000);
  return {
    setState: (next) => {
      if (next !== state) catchingUpSince = next === "catching up" && state !== "live" ? now() : null;
      state = next;
      update();
    },
    stop: () => {
      clearInterval(timer);
      for (const one of off) one();
    },
  };
}
