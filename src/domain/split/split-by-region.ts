import { requireText } from "../../platform/graphql/input.js";
import { MAX_TITLE_LENGTH } from "../breakout/titles.js";
import { refuseState } from "../refusals.js";
import { requireOpen } from "../round-table/access.js";
import type { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { takeUpItem } from "../round-table/agenda-items/agenda.service.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { requireNotSplit, suspendSitting } from "../round-table/sitting.service.js";
import { requireBallotsDeclared } from "../structure/affected-round-tables.js";
import { publishToAll, type StructureChange, withPresentRoundTables } from "../structure/structure-change.js";
import { findPlenaryItem } from "./find-plenary-item.js";
import { prepareRegions } from "./prepare-regions.js";
import { requirePlan, timeAfter } from "./split-times.js";
import { SplitChangedEvent } from "./split.events.js";
import type { SplitByRegionInput } from "./split.inputs.js";
import { startRegions } from "./start-regions.js";

export async function splitByRegion(change: StructureChange, input: SplitByRegionInput): Promise<AgendaItem> {
  const { tx, hooks } = change;
  const { item, plenary } = await findPlenaryItem(change, input.agendaItemId);
  const resumesAt = await timeAfter(tx, input.minutes);
  const plan = input.plan ? requirePlan(input.plan) : null;
  const payload = { isSplit: true, plenaryItemId: item.id };
  if (plenary.splitItemId === item.id) {
    const message = "The regions are meeting on this item already. Change their time with changeSplit.";
    return resumesAt ? refuseState("PLENARY_SPLIT", plenary, message) : item;
  }
  if (input.question != null) requireText("question", input.question, MAX_TITLE_LENGTH);
  requireNotSplit(plenary);
  requireOpen(plenary);
  await requireBallotsDeclared(tx, [plenary.id]);

  const takenUp = await takeUpItem(tx, item);
  await suspendSitting(tx, plenary, resumesAt, hooks.onSittingEnd);
  await tx.update(RoundTable, { id: plenary.id }, { splitItemId: item.id });
  await startRegions(change, item, await prepareRegions(change, plenary, input.regions), { ...input, plan });
  publishToAll(await withPresentRoundTables(change), SplitChangedEvent, payload);
  return takenUp;
}
