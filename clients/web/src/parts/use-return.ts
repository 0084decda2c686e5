import { useEffect } from "react";

/** Calls the listener when the tab becomes visible. The user may have used another device, of which no event tells. */
export function useReturn(listener: (() => void) | null): void {
  useEffect(() => {
    const note = (): void => void (document.hidden || listener?.());
    document.addEventListener("visibilitychange", note);
    return () => document.removeEventListener("visibilitychange", note);
  }, [listener]);
}
