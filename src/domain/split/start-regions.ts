import { In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { Breakout } from "../breakout/breakout.entity.js";
import type { BreakoutSettingsInput } from "../breakout/breakout.inputs.js";
import { openBreakoutOf } from "../breakout/breakout.service.js";
import { startPlan } from "../breakout/plan-steps.js";
import type { SplitPlan } from "../breakout/plan.types.js";
import type { Hooks } from "../domain-module.js";
import { copyItemTo } from "../programme/agenda-change.service.js";
import { isItemOver } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { reopenItem, returnToAgenda, takeUpItem } from "../round-table/agenda-items/agenda.service.js";
import { beginDay } from "../round-table/attendance/early-check-ins.js";
import { RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import { checkedInAt } from "../round-table/attendance/set-presence.js";
import { lackingQuorum, openSitting } from "../round-table/sitting.service.js";
import { requireBallotsDeclared } from "../structure/affected-round-tables.js";
import { checkInAtRegions } from "../structure/delegations/check-in-at-regions.js";
import type { StructureChange } from "../structure/structure-change.js";
import { namingRoundTable } from "./naming-round-table.js";

export interface RegionSettings extends BreakoutSettingsInput {
  readonly plan: SplitPlan | null;
  /** For a region that has never met on the item. Without it, it takes what is missing from the first region that has. */
  readonly forNew?: BreakoutSettingsInput;
}

/** Checks in the people of these regions, and asks them for ideas on the item of the plenary. Returns their breakouts. */
export async function startRegions(
  { tx, hooks, actor, roundTables }: StructureChange,
  item: AgendaItem,
  regions: readonly RoundTable[],
  settings: RegionSettings,
): Promise<Breakout[]> {
  await requireBallotsDeclared(
    tx,
    regions.map(({ id }) => id),
  );
  const plenary = roundTables.find(({ id }) => id === item.roundTableId)!;
  for (const one of [plenary, ...regions]) await beginDay(tx, one, actor.id);
  await checkInAtRegions(tx, regions, await checkedInAt(tx, [item.roundTableId]));
  const earlier = await breakoutsOfCopies(tx, item);
  const forNew = settings.forNew ?? settingsLike(earlier[0], settings);
  const breakouts: Breakout[] = [];
  for (const region of regions)
    await namingRoundTable(region, async () => {
      const copy = await beginItem(tx, region, item, hooks);
      const isNew = earlier.every(({ agendaItemId }) => agendaItemId !== copy.id);
      const breakout = await openBreakoutOf(tx, copy, isNew ? forNew : settings);
      if (settings.plan) await startPlan(tx, breakout, settings.plan);
      await tx.update(RoundTable, { id: region.id }, { splitItemId: copy.id });
      breakouts.push(breakout);
    });
  return breakouts;
}

async function breakoutsOfCopies(tx: Transaction, { id }: AgendaItem): Promise<Breakout[]> {
  const copies = await tx.findBy(AgendaItem, { plenaryItemId: id });
  return tx.find(Breakout, { where: { agendaItemId: In(copies.map((copy) => copy.id)) }, order: { id: "ASC" } });
}

/** A region that first meets later than the others gets their question, and hides names if they do. */
function settingsLike(other: Breakout | undefined, input: BreakoutSettingsInput): BreakoutSettingsInput {
  if (!other) return input;
  const asked = input.question == null ? { question: other.title, locale: other.locale } : input;
  return { ...asked, hidesNames: input.hidesNames ?? other.hidesNames };
}

/** Opens the round table, and puts its copy of the item under discussion. If it lacks the quorum to open, the copy waits. */
async function beginItem(tx: Transaction, region: RoundTable, item: AgendaItem, hooks: Hooks): Promise<AgendaItem> {
  const copy = await copyItemTo(tx, region, item);
  if (region.state === RoundTableState.SCHEDULED && (await lackingQuorum(tx, region))) {
    await returnToAgenda(tx, copy.id);
    return copy;
  }
  if (region.state !== RoundTableState.OPEN) await openSitting(tx, region);
  return isItemOver(copy) ? reopenItem(tx, region, copy, hooks.onItemReopen) : takeUpItem(tx, copy);
}
