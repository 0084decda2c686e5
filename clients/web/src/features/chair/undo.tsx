import { createContext, type ReactNode, use, useCallback, useEffect, useMemo, useState } from "react";
import { t } from "../../messages/messages.js";
import type { Outcome } from "../../parts/forms/action.js";

const SECONDS = 10;
const SECONDS_OF_REFUSAL = 30;

interface Change {
  readonly text: string;
  /** Whether it says why nothing has changed. */
  readonly isRefusal?: boolean;
  /** Sends the mutation that restores the earlier state. Null if this is not possible. */
  readonly undo: (() => Promise<Outcome<unknown> | null>) | null;
}

interface UndoContextValue {
  readonly change: Change | null;
  readonly report: (change: Change | null) => void;
}

const UndoContext = createContext<UndoContextValue | null>(null);

/** Remembers the last change that can be undone, for ten seconds. */
export function UndoProvider({ children }: { readonly children: ReactNode }) {
  const [change, report] = useState<Change | null>(null);
  useEffect(() => {
    if (!change) return;
    const timer = setTimeout(() => report(null), (change.isRefusal ? SECONDS_OF_REFUSAL : SECONDS) * 1000);
    return () => clearTimeout(timer);
  }, [change]);
  const value = useMemo(() => ({ change, report }), [change]);
  return <UndoContext value={value}>{children}</UndoContext>;
}

export function useUndo(): UndoContextValue {
  const value = use(UndoContext);
  if (!value) throw new Error("useUndo() needs an UndoProvider.");
  return value;
}

/** Returns a function that says what has happened and, if this is possible, offers to undo it. */
export function useReportChange(): (text: string, undo: Change["undo"]) => void {
  const { report } = useUndo();
  return useCallback((text, undo) => report({ text, undo }), [report]);
}

/** What has just happened, with the button that undoes it. */
export function LastChange() {
  const { change, report } = useUndo();
  const undo = async (): Promise<void> => {
    report(null);
    const outcome = await change?.undo?.();
    if (outcome && outcome.kind !== "done") report({ text: outcome.message, undo: null, isRefusal: true });
  };
  return (
    <p className="last-change" role="status">
      {change && (
        <>
          <span className={change.isRefusal ? "problem" : undefined} role={change.isRefusal ? "alert" : undefined}>
            {change.text}
          </span>
          {change.undo && (
            <button type="button" className="button is-small" onClick={() => void undo()}>
              {t("page.undo")}
            </button>
          )}
        </>
      )}
    </p>
  );
}
