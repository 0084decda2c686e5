import { useEffect, useState } from "react";
import { useApp } from "../app-context.js";

/** Returns the minutes until a server time, rounded up and never below 0; null if `at` is null. */
export function useMinutesLeft(at: string | null | undefined): number | null {
  const { clock } = useApp();
  const count = (): number | null =>
    at ? Math.max(0, Math.ceil((Date.parse(at) - clock.now() - SLACK) / 60_000)) : null;
  const [, setCount] = useState(count);
  useEffect(() => {
    if (!at) return;
    const timer = setInterval(() => setCount(count()), 1_000);
    return () => clearInterval(timer);
  });
  return count();
}

/** The clock of the page can be a little behind, and 45 minutes must not begin as 46. In milliseconds. */
const SLACK = 2_000;
