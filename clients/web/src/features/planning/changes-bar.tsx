import { type ReactNode, useState } from "react";
import { t } from "../../messages/messages.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { Problem } from "../../parts/problem.js";

interface ChangesBarProps {
  /** Says what is not saved. */
  readonly words: string;
  readonly problem: string | null;
  readonly isBusy: boolean;
  /** The text of the button that saves. */
  readonly label: string;
  readonly onDiscard: () => void;
  readonly onSave: () => void;
  readonly children?: ReactNode;
}

/** Stays at the bottom of the page while there are changes that are not saved. */
export function ChangesBar({ words, problem, isBusy, label, onDiscard, onSave, children }: ChangesBarProps) {
  const [isDiscarding, setDiscarding] = useState(false);
  if (isDiscarding)
    return (
      <section className="plan-bar" aria-label={t("plan.changes")}>
        <Confirmation
          label={t("plan.discard")}
          action={{ isBusy, problem: null }}
          onCancel={() => setDiscarding(false)}
          onConfirm={onDiscard}
        >
          {t("plan.discardWords")}
        </Confirmation>
      </section>
    );
  return (
    <section className="plan-bar" aria-label={t("plan.changes")}>
      <div>
        <p role="status">{words}</p>
        <Problem message={problem} />
      </div>
      <button type="button" className="button" disabled={isBusy} onClick={() => setDiscarding(true)}>
        {t("plan.discard")}
      </button>
      <button type="button" className="button is-main" disabled={isBusy} onClick={onSave}>
        {label}
      </button>
      {children}
    </section>
  );
}
