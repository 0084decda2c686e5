import { useId } from "react";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { type DraftField, useDraft } from "../../../parts/forms/use-draft.js";
import { MAX_MINUTES, MAX_STEP_MINUTES, type PlannedStep, type Schedule, scheduleOf } from "./schedule.js";

export interface TypedSchedule {
  readonly fields: Readonly<Record<PlannedStep | "total" | "result", DraftField>>;
  readonly schedule: Schedule;
}

export function useSchedule(itemId: string): TypedSchedule {
  const result = useDraft(`result of regions on ${itemId}`, "text");
  const ideas = useDraft(`minutes of regions for ideas on ${itemId}`, "15");
  const priorities = useDraft(`minutes of regions for priorities on ${itemId}`, "5");
  const text = useDraft(`minutes of regions for a text on ${itemId}`, "20");
  const hasText = result.text === "text";
  // Without a text there is no vote, so the regions would only wait.
  const usual = hasText ? 45 : Number(ideas.text) + Number(priorities.text);
  const total = useDraft(`minutes of regions on ${itemId}`, String(usual));
  const typed = { total: total.text, ideas: ideas.text, priorities: priorities.text, text: hasText ? text.text : null };
  return { fields: { result, ideas, priorities, text, total }, schedule: scheduleOf(typed) };
}

const FAULT = "split-fault";
const ICONS = { ideas: "idea", priorities: "bars", text: "page" } as const;

export function TotalField({ fields, schedule: { fault } }: TypedSchedule) {
  return (
    <label>
      {t("split.minutes")}
      <Minutes field={fields.total} max={MAX_MINUTES} isWrong={fault === "total" || fault === "tooLong"} />
    </label>
  );
}

/** What the regions bring back, and the minutes of each step. */
export function StepFields({ fields, schedule }: TypedSchedule) {
  const group = useId();
  const hasText = fields.result.text === "text";
  const steps: readonly PlannedStep[] = hasText ? ["ideas", "priorities", "text"] : ["ideas", "priorities"];
  return (
    <div className="split-plan">
      <fieldset className="split-results">
        <legend>{t("split.bringsBack")}</legend>
        {(["priorities", "text"] as const).map((result) => (
          <label key={result} className="radio">
            <input
              type="radio"
              name={group}
              checked={fields.result.text === result}
              onChange={() => fields.result.write(result)}
            />
            {t(`split.bringsBack.${result}`)}
          </label>
        ))}
      </fieldset>
      <fieldset className="split-steps">
        <legend>{t("split.stepMinutes")}</legend>
        {steps.map((step) => (
          <label key={step}>
            <Icon name={ICONS[step]} /> {t(`stage.${step}`)}
            <Minutes
              field={fields[step]}
              max={MAX_STEP_MINUTES}
              isWrong={schedule.fault === "step" && schedule.step === step}
            />
          </label>
        ))}
        <p className="small quiet" role="status">
          {schedule.fault === null &&
            schedule.remaining !== null &&
            (hasText || schedule.remaining > 0) &&
            t(hasText ? "split.remainForVote" : "split.remainUnused", { count: schedule.remaining })}
        </p>
      </fieldset>
      {schedule.fault && (
        <p id={FAULT} className="problem" role="alert">
          {sentenceOn(schedule)}
        </p>
      )}
    </div>
  );
}

function sentenceOn(schedule: Exclude<Schedule, { fault: null }>): string {
  if (schedule.fault === "total") return t("split.wrongTotal", { max: MAX_MINUTES });
  if (schedule.fault === "tooLong") return t("split.tooLong", { sum: schedule.sum });
  return t("split.wrongStep", { step: t(`stage.${schedule.step}`), max: MAX_STEP_MINUTES });
}

interface MinutesProps {
  readonly field: DraftField;
  readonly max: number;
  readonly isWrong: boolean;
}

function Minutes({ field, max, isWrong }: MinutesProps) {
  return (
    <input
      type="number"
      min={1}
      max={max}
      aria-invalid={isWrong || undefined}
      aria-describedby={isWrong ? FAULT : undefined}
      value={field.text}
      onChange={({ target }) => field.write(target.value)}
    />
  );
}
