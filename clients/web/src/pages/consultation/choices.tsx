import { useId } from "react";
import { t } from "../../messages/messages.js";
import { SCALE, scaleHint } from "../../features/consultation/scale.js";
import type { Question } from "../../features/consultation/types.js";

interface ChoicesProps {
  readonly question: Question;
  /** The numbers of the options, or the number of the scale. */
  readonly chosen: readonly number[];
  readonly onChange: (chosen: readonly number[]) => void;
}

/** Buttons for the options. Options are ranked by pressing them in their order; pressing one again removes it. */
export function Choices({ question: { kind, text, options }, chosen, onChange }: ChoicesProps) {
  const hint = useId();
  const isScale = kind === "SCALE";
  const labels = isScale ? SCALE.map(String) : options;
  const press = (choice: number): void => {
    if (chosen.includes(choice)) onChange(chosen.filter((one) => one !== choice));
    else onChange(kind === "RANK" ? [...chosen, choice] : [choice]);
  };
  return (
    <fieldset aria-describedby={hint}>
      <legend className="unseen">{text}</legend>
      <p id={hint} className="small quiet">
        {isScale ? scaleHint(options) : t(kind === "RANK" ? "consultation.hint.RANK" : "consultation.hint.CHOICE")}
      </p>
      <div className="consultation-choices" data-kind={kind}>
        {labels.map((label, index) => {
          const place = chosen.indexOf(index + 1);
          return (
            <button
              key={index}
              type="button"
              className="button"
              aria-pressed={place >= 0}
              onClick={() => press(index + 1)}
            >
              {kind === "RANK" && place >= 0 && <span className="number">{place + 1}.</span>}
              <span dir="auto">{label}</span>
            </button>
          );
        })}
      </div>
    </fieldset>
  );
}
