/**
 * Runs `work` repeatedly, with a pause of `milliseconds` after each run. Two runs never overlap. `stop()` waits for the current
 * run, and aborts the signal so that long work can end early.
 */
export function repeat(
  milliseconds: number,
  work: (signal: AbortSignal) => Promise<unknown>,
  onError: (message: string, error: unknown) => void,
  firstPauseMilliseconds = milliseconds,
): { stop(): Promise<void> } {
  const stopped = new AbortController();
  let running: Promise<unknown> = Promise.resolve();
  let timer: NodeJS.Timeout;
  const next = (pause: number): void => {
    timer = setTimeout(() => {
      running = work(stopped.signal)
        .catch((error: unknown) => onError("scheduled work failed; retrying", error))
        .then(() => (stopped.signal.aborted ? undefined : next(milliseconds)));
    }, pause);
    timer.unref();
  };
  next(firstPauseMilliseconds);
  return {
    stop: async () => {
      stopped.abort();
      clearTimeout(timer);
      await running;
    },
  };
}
