import { useEffect, useLayoutEffect } from "react";

/** Keeps the screen awake and dark, unless somebody chose light, and fills it on a click or on the key F. */
export function useProjector(): void {
  useLayoutEffect(() => {
    const { dataset } = document.documentElement;
    if (dataset["theme"]) return;
    dataset["theme"] = "dark";
    return () => void delete dataset["theme"];
  }, []);
  useEffect(() => {
    let lock: WakeLockSentinel | null = null;
    const stayAwake = (): void => {
      if (document.visibilityState !== "visible" || !("wakeLock" in navigator)) return;
      // Browsers reject this when the battery is low. The page works without it.
      navigator.wakeLock.request("screen").then(
        (taken) => (lock = taken),
        () => undefined,
      );
    };
    const fill = (): void => {
      if (!document.fullscreenElement) document.documentElement.requestFullscreen?.().catch(() => undefined);
    };
    const click = ({ target }: MouseEvent): void => {
      if ((target as Element).closest(".hall")) fill();
    };
    const key = (event: KeyboardEvent): void => {
      if (event.key.toLowerCase() === "f" && !event.metaKey && !event.ctrlKey && !event.altKey) fill();
    };
    stayAwake();
    document.addEventListener("visibilitychange", stayAwake);
    addEventListener("click", click);
    addEventListener("keydown", key);
    return () => {
      document.removeEventListener("visibilitychange", stayAwake);
      removeEventListener("click", click);
      removeEventListener("keydown", key);
      void lock?.release();
    };
  }, []);
}
