import { useEffect, useRef, useState } from "react";

const PAUSE = 2_000;

interface Answer<Value> {
  /** Undefined until there is one. */
  readonly value: Value | undefined;
  readonly hasFailed: boolean;
}

/**
 * Asks until there is an answer, and again for as long as `asksAgain` says so. Give the component a `key` for each
 * question.
 */
export function useAnswer<Value>(ask: () => Promise<Value>, asksAgain: (value: Value) => boolean): Answer<Value> {
  const [answer, setAnswer] = useState<Answer<Value>>({ value: undefined, hasFailed: false });
  const latest = useRef({ ask, asksAgain });
  latest.current = { ask, asksAgain };
  useEffect(() => {
    let isShown = true;
    const repeat = async (): Promise<void> => {
      while (isShown) {
        try {
          const value = await latest.current.ask();
          if (isShown) setAnswer({ value, hasFailed: false });
          if (!latest.current.asksAgain(value)) return;
        } catch {
          if (isShown) setAnswer(({ value }) => ({ value, hasFailed: true }));
        }
        await new Promise((resolve) => setTimeout(resolve, PAUSE));
      }
    };
    void repeat();
    return () => void (isShown = false);
  }, []);
  return answer;
}
