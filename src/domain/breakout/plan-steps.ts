/** Moves a breakout through the plan of a split. Lock the breakout first. */
import type { Transaction } from "../../event-log/transactions.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { Breakout, type RunningPlan } from "./breakout.entity.js";
import { latestRankingOf } from "./breakout.loaders.js";
import { PlannedStep } from "./plan.enums.js";
import type { SplitPlan } from "./plan.types.js";
import { runTimer } from "./screens.js";

export async function startPlan(tx: Transaction, breakout: Breakout, minutes: SplitPlan): Promise<void> {
  const { ideaMinutes, priorityMinutes, textMinutes } = minutes;
  const total = ideaMinutes + priorityMinutes + (textMinutes ?? 0);
  const endsAt = new Date((await databaseTime(tx)) + total * 60_000).toISOString();
  const plan: RunningPlan = { ideaMinutes, priorityMinutes, textMinutes, step: null, endsAt };
  const ranking = await findIn(tx, latestRankingOf, breakout.id);
  const step = ranking && !ranking.result ? PlannedStep.PRIORITIES : PlannedStep.IDEAS;
  await beginStep(tx, { ...breakout, plan }, step);
}

/**
 * Stores the step and starts its timer. Does nothing without a plan. A text also gets the time that earlier steps have left, so
 * that all regions finish together.
 */
export async function beginStep(tx: Transaction, breakout: Breakout, wanted: PlannedStep): Promise<void> {
  const { id, plan } = breakout;
  if (!plan) return;
  const minutes = { IDEAS: plan.ideaMinutes, PRIORITIES: plan.priorityMinutes, TEXT: plan.textMinutes }[wanted];
  await tx.update(Breakout, { id }, { plan: { ...plan, step: minutes === null ? null : wanted } });
  if (minutes === null || !breakout.isOpen) return;
  const left = wanted === PlannedStep.TEXT ? (Date.parse(plan.endsAt) - (await databaseTime(tx))) / 1_000 : 0;
  await runTimer(tx, breakout, Math.max(minutes * 60, left), null);
}

async function databaseTime(tx: Transaction): Promise<number> {
  const [{ at }]: [{ at: Date }] = await tx.query("SELECT clock_timestamp() AS at");
  return at.getTime();
}
