import type { SplitPlanInput } from "../../../api/generated/types.js";

export const MAX_STEP_MINUTES = 60;
export const MAX_MINUTES = 1_440;

export type PlannedStep = "ideas" | "priorities" | "text";

/** What stands in the fields. `text` is null if the regions write none, and an empty `total` sets no limit. */
export interface TypedMinutes {
  readonly total: string;
  readonly ideas: string;
  readonly priorities: string;
  readonly text: string | null;
}

export type Schedule =
  | { readonly fault: "step"; readonly step: PlannedStep }
  | { readonly fault: "total" }
  | { readonly fault: "tooLong"; readonly sum: number }
  | {
      readonly fault: null;
      readonly plan: SplitPlanInput;
      readonly minutes: number | null;
      /** The minutes after the last step; null without a limit. */
      readonly remaining: number | null;
    };

/** Returns the times of a split, or the first thing that is wrong with them. */
export function scheduleOf(typed: TypedMinutes): Schedule {
  const step = (["ideas", "priorities", "text"] as const).find(
    (name) => typed[name] !== null && !isWithin(typed[name], MAX_STEP_MINUTES),
  );
  if (step) return { fault: "step", step };
  if (typed.total !== "" && !isWithin(typed.total, MAX_MINUTES)) return { fault: "total" };
  const plan = {
    ideaMinutes: Number(typed.ideas),
    priorityMinutes: Number(typed.priorities),
    textMinutes: typed.text === null ? null : Number(typed.text),
  };
  const sum = plan.ideaMinutes + plan.priorityMinutes + (plan.textMinutes ?? 0);
  const minutes = typed.total === "" ? null : Number(typed.total);
  if (minutes !== null && sum > minutes) return { fault: "tooLong", sum };
  return { fault: null, plan, minutes, remaining: minutes === null ? null : minutes - sum };
}

function isWithin(typed: string, most: number): boolean {
  const minutes = Number(typed);
  return Number.isInteger(minutes) && minutes >= 1 && minutes <= most;
}
