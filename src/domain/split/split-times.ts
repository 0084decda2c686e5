import type { Transaction } from "../../event-log/transactions.js";
import type { SplitPlan } from "../breakout/plan.types.js";
import { refuseInput } from "../refusals.js";
import { MAX_MINUTES, MAX_STEP_MINUTES, type SplitPlanInput } from "./split.inputs.js";

/** Returns when the regions are expected back; null without `minutes`. */
export async function timeAfter(tx: Transaction, minutes: number | null | undefined): Promise<Date | null> {
  if (minutes == null) return null;
  requireMinutes("minutes", minutes, MAX_MINUTES);
  const [{ at }]: [{ at: Date }] = await tx.query("SELECT clock_timestamp() + make_interval(mins => $1) AS at", [
    minutes,
  ]);
  return at;
}

export function requirePlan({ ideaMinutes, priorityMinutes, textMinutes = null }: SplitPlanInput): SplitPlan {
  const plan = { ideaMinutes, priorityMinutes, textMinutes };
  for (const [name, minutes] of Object.entries(plan))
    if (minutes !== null) requireMinutes(`plan.${name}`, minutes, MAX_STEP_MINUTES);
  return plan;
}

function requireMinutes(field: string, minutes: number, most: number): void {
  if (minutes < 1 || minutes > most) refuseInput("VALUE_OUT_OF_RANGE", field, `Send 1 to ${most} minutes.`);
}
