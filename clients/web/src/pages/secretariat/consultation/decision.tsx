import { type ReactNode, useEffect, useRef } from "react";
import { t } from "../../../messages/messages.js";
import type { Action } from "../../../parts/forms/action.js";
import { Problem } from "../../../parts/problem.js";
import { StepButton } from "../../../parts/forms/step-button.js";

interface DecisionProps {
  readonly label: string;
  /** What will happen. */
  readonly children: ReactNode;
  readonly action: Pick<Action<never, never>, "isBusy" | "problem">;
  readonly onCancel: () => void;
  readonly onConfirm: () => void;
}

/** Asks before a step that cannot be undone. It takes the focus and the filled button of the page. */
export function Decision({ label, children, action, onCancel, onConfirm }: DecisionProps) {
  const notice = useRef<HTMLDivElement>(null);
  useEffect(() => notice.current?.focus(), []);
  return (
    <div ref={notice} className="notice consultation no-print" role="group" aria-label={label} tabIndex={-1}>
      {children}
      <Problem message={action.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={onCancel}>
          {t("page.cancel")}
        </button>
        <StepButton label={label} isBusy={action.isBusy} onPress={onConfirm} />
      </p>
    </div>
  );
}
