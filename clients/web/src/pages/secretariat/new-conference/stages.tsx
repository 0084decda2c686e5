import { t } from "../../../messages/messages.js";
import { type Problem, type Step, STEPS } from "./conference-draft.js";

interface StagesProps {
  readonly step: Step;
  readonly problems: readonly Problem[];
  readonly onOpen: (step: Step) => void;
}

/** The five steps. Each can be opened at any time, and shows whether the server found a problem in it. */
export function Stages({ step, problems, onOpen }: StagesProps) {
  return (
    <nav aria-label={t("stage.label")}>
      <ol className="form-stages">
        {STEPS.map((one, place) => {
          const count = problems.filter((problem) => problem.step === one).length;
          return (
            <li key={one}>
              <button type="button" aria-current={one === step ? "step" : undefined} onClick={() => onOpen(one)}>
                <span className="stage-number">{place + 1}</span>
                <span className="stage-name">{t(`stage.${one}`)}</span>
                {count > 0 && <span className="problem">{t("stage.problems", { count })}</span>}
              </button>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
