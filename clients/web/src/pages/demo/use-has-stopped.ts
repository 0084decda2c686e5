import { useEffect, useState } from "react";

const INTERVAL_MS = 3_000;

/** Returns whether the server no longer plays the meeting of this plenary, for example after a restart. */
export function useHasStopped(plenaryId: string): boolean {
  const [stoppedId, setStoppedId] = useState<string | null>(null);
  useEffect(() => {
    const check = async (): Promise<void> => {
      const response = await fetch("/demo/meeting");
      const played = response.ok && ((await response.json()) as { plenaryId: string | null });
      if (played) setStoppedId(played.plenaryId === plenaryId ? null : plenaryId);
    };
    // The page itself says when the server does not answer.
    const timer = setInterval(() => document.hidden || check().catch(() => undefined), INTERVAL_MS);
    return () => clearInterval(timer);
  }, [plenaryId]);
  return stoppedId === plenaryId;
}
