import { useLayoutEffect } from "react";
import type { Facts } from "./asked.js";
import type { Viewer } from "./viewer.js";

/** A component that draws nothing. It follows one thing on every tab, and reports what that asks of the delegation. */
export interface WatcherProps {
  readonly id: string;
  readonly viewer: Viewer;
  readonly report: (id: string, facts: Partial<Facts> | undefined) => void;
}

/** Reports the facts when they change, and takes them back when the watcher ends. */
export function useReport({ id, report }: WatcherProps, facts: Partial<Facts> | undefined): void {
  useLayoutEffect(() => {
    report(id, facts);
    return () => report(id, undefined);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the object is new in each render
  }, [id, report, JSON.stringify(facts)]);
}
