import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";
import type { Action } from "./action.js";
import { Problem } from "../problem.js";

interface ConfirmationProps {
  /** What will happen. */
  readonly children: ReactNode;
  readonly label: string;
  /** True if confirming is the usual way on, and destroys nothing. */
  readonly isNextStep?: boolean;
  readonly action: Pick<Action<never, never>, "isBusy" | "problem">;
  readonly onCancel: () => void;
  readonly onConfirm: () => void;
}

/** Asks before something that cannot be undone. The second half of a double click does not confirm it. */
export function Confirmation({ children, label, isNextStep, action, onCancel, onConfirm }: ConfirmationProps) {
  return (
    <div className="notice is-warning">
      <p>{children}</p>
      <Problem message={action.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={onCancel}>
          {t("page.cancel")}
        </button>
        <button
          type="button"
          className={isNextStep ? "button is-small is-main" : "button is-small is-grave"}
          disabled={action.isBusy}
          onClick={({ detail }) => detail < 2 && onConfirm()}
        >
          {label}
        </button>
      </p>
    </div>
  );
}
