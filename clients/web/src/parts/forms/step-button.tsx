import { useEffect, useState } from "react";

/** How long a new button ignores clicks, in milliseconds. A click that was meant for its predecessor does nothing. */
const SETTLE = 700;

/** Returns whether a button may be pressed: it has had this label for long enough. */
export function useSettled(label = "", milliseconds = SETTLE): boolean {
  const [settled, settle] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => settle(label), milliseconds);
    return () => clearTimeout(timer);
  }, [label, milliseconds]);
  return settled === label;
}

interface StepButtonProps {
  readonly label: string;
  /** What it acts on, if that can change under the same label. */
  readonly subject?: string | undefined;
  readonly isBusy?: boolean;
  /** Whether another button of the page is the filled one. */
  readonly isPlain?: boolean;
  readonly onPress: () => void;
}

/** A button whose meaning changes. Neither a double click nor a key that is held down presses it twice. */
export function StepButton({ label, subject = "", isBusy = false, isPlain = false, onPress }: StepButtonProps) {
  const isReady = useSettled(label + subject) && !isBusy;
  return (
    <button
      type="button"
      className={isPlain ? "button" : "button is-main"}
      aria-disabled={!isReady}
      data-busy={isBusy || undefined}
      onKeyDown={(event) => event.repeat && event.key === "Enter" && event.preventDefault()}
      onClick={({ detail }) => isReady && detail < 2 && onPress()}
    >
      {label}
    </button>
  );
}
