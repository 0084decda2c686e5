import type { ConsultationState } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";

interface HeadingProps {
  readonly consultation: {
    readonly id: string;
    readonly title: string;
    readonly state: ConsultationState;
    readonly closesAt: string;
  };
}

/** The title of a consultation, its state and its deadline. */
export function Heading({ consultation: { id, title, state, closesAt } }: HeadingProps) {
  const times = useTimes();
  const isOver = state === "CLOSED" || state === "PUBLISHED";
  return (
    <header>
      <h2 id={id} dir="auto" tabIndex={-1}>
        {title}
      </h2>
      <p>
        <span className="state-mark" data-state={state}>
          {enumLabel("consultationState", state)}
        </span>{" "}
        {t(isOver ? "consultation.closedAt" : "consultation.closesAt", { at: times.moment(closesAt) })}
      </p>
    </header>
  );
}
