import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { Menu } from "../../parts/menu.js";
import { StepButton } from "../../parts/forms/step-button.js";
import { useUndo } from "./undo.js";

interface NextButtonProps {
  readonly label: string;
  /** Without it, the place of the button says what the page waits for. The button is busy until its promise settles. */
  readonly onPress?: (() => unknown) | undefined;
  /** What it acts on, if that can change under the same label and key. */
  readonly subject?: string;
  readonly isBusy?: boolean;
  /** What the chair should know before pressing. */
  readonly note?: ReactNode;
  /** The settings of the step in a few words. They open `children`. */
  readonly summary?: string | undefined;
  readonly children?: ReactNode;
}

/** Whether the button of the step before had the focus. */
let hadFocus = false;

/** The filled button of the chair's page, with its settings. Give each step a `key`, so that it ignores clicks at first. */
export function NextButton(props: NextButtonProps) {
  // Only a component that is removed learns in time that its element has the focus.
  return <ButtonOrWords key={props.onPress ? "button" : "words"} {...props} />;
}

function ButtonOrWords({ label, onPress, subject, isBusy = false, note, summary, children }: NextButtonProps) {
  const [isRunning, setRunning] = useState(false);
  const { report } = useUndo();
  const place = useRef<HTMLDivElement>(null);
  const isWaiting = !onPress;
  useLayoutEffect(() => {
    const button = place.current!.firstElementChild as HTMLElement;
    const takeFocus = (): void =>
      void (document.activeElement === document.body && button.focus({ preventScroll: true }));
    if (hadFocus) takeFocus();
    // A dialog cannot return the focus to a button that has gone.
    document.querySelector("dialog[open]")?.addEventListener("close", takeFocus);
    return () => void (hadFocus = document.activeElement === button || !!document.activeElement?.closest("dialog"));
  }, []);
  const press = async (): Promise<void> => {
    report(null); // the Undo of the step before
    setRunning(true);
    try {
      await onPress!();
    } finally {
      setRunning(false);
    }
  };
  return (
    <>
      <div className="step-note">{note}</div>
      {summary && (
        <Menu className="step-settings" label={summary}>
          {() => <div className="form">{children}</div>}
        </Menu>
      )}
      <div className="next-step" ref={place}>
        {isWaiting ? (
          <p tabIndex={-1}>{label}</p>
        ) : (
          <StepButton label={label} subject={subject} isBusy={isBusy || isRunning} onPress={() => void press()} />
        )}
      </div>
    </>
  );
}
