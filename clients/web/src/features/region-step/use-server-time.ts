import { useEffect, useState } from "react";
import { useApp } from "../../parts/app-context.js";

/** Returns the server's time in milliseconds, and renders again every second. */
export function useServerTime(): number {
  const { clock } = useApp();
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick(clock.now()), 1_000);
    return () => clearInterval(timer);
  }, [clock]);
  return clock.now();
}
