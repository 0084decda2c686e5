import { useEffect, useState } from "react";

/** How long a new button ignores clicks, in milliseconds. A click that was meant for its predecessor does nothing. */
const SETTLE = 700;

/** Returns whether a button may be pressed: it has had this label for long enough. */
export function useSettled(label = ""): boolean {
  const [settled, settle] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => settle(label), SETTLE);
    return () => clearTimeout(timer);
  }, [label]);
  return settled === label;
}

interface StepButtonProps {
  readonly label: string;
  readonly isBusy?: boolean;
  /** Whether it is beside the next step instead of being the next step. */
  readonly isPlain?: boolean;
  readonly onPress: () => void;
}

/** The one filled button of the page, or one beside it. Use a `key` for each step, so that a new step gets a new button. */
export function StepButton({ label, isBusy = false, isPlain = false, onPress }: StepButtonProps) {
  const isReady = useSettled(label) && !isBusy;
  return (
    <button
      type="button"
      className={isPlain ? "button" : "button is-main"}
      aria-disabled={!isReady}
      data-busy={isBusy || undefined}
      onClick={() => isReady && onPress()}
    >
      {label}
    </button>
  );
}
