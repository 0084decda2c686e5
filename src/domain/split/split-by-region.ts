import { In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { requireText } from "../../platform/graphql/input.js";
import { Breakout } from "../breakout/breakout.entity.js";
import type { BreakoutSettingsInput } from "../breakout/breakout.inputs.js";
import { openBreakoutOf } from "../breakout/breakout.service.js";
import { MAX_TITLE_LENGTH } from "../breakout/titles.js";
import type { Hooks } from "../domain-module.js";
import { copyItemTo } from "../programme/agenda-change.service.js";
import { refuseInput } from "../refusals.js";
import { isItemOver, requireOpen } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-item.entity.js";
import { reopenItem, returnToAgenda, takeUpItem } from "../round-table/agenda.service.js";
import { clearEarlyCheckIns } from "../round-table/early-check-ins.js";
import { RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import { checkedInAt } from "../round-table/set-presence.js";
import { lackingQuorum, openSitting, requireNotSplit, suspendSitting } from "../round-table/sitting.service.js";
import { requireBallotsDeclared } from "../structure/affected-round-tables.js";
import { checkInAtRegions } from "../structure/check-in-at-regions.js";
import { publishToAll, type StructureChange, withPresentRoundTables } from "../structure/structure-change.js";
import { findPlenaryItem } from "./find-plenary-item.js";
import { namingRoundTable } from "./naming-round-table.js";
import { prepareRegions } from "./prepare-regions.js";
import { SplitChangedEvent } from "./split.events.js";
import { MAX_MINUTES, type SplitByRegionInput } from "./split.inputs.js";

export async function splitByRegion(change: StructureChange, input: SplitByRegionInput): Promise<AgendaItem> {
  const { tx, hooks, actor } = change;
  const { item, plenary } = await findPlenaryItem(change, input.agendaItemId);
  const resumesAt = await timeAfter(tx, input.minutes);
  const payload = { isSplit: true, plenaryItemId: item.id };
  if (plenary.splitItemId === item.id) {
    if (!resumesAt) return item;
    await tx.update(RoundTable, { id: plenary.id }, { resumesAt });
    publishToAll(change, SplitChangedEvent, payload);
    return item;
  }
  if (input.onlyIfSplit) return item;
  if (input.question != null) requireText("question", input.question, MAX_TITLE_LENGTH);
  requireNotSplit(plenary);
  requireOpen(plenary);
  await requireBallotsDeclared(tx, [plenary.id]);

  const takenUp = await takeUpItem(tx, item);
  await suspendSitting(tx, plenary, resumesAt, hooks.onSittingEnd);
  await tx.update(RoundTable, { id: plenary.id }, { splitItemId: item.id });
  const regions = await prepareRegions(change, plenary, input.regions);
  const regionIds = regions.map(({ id }) => id);
  await requireBallotsDeclared(tx, regionIds);
  if (input.clearsEarlyCheckIns) for (const region of regions) await clearEarlyCheckIns(tx, region, actor.id);
  await checkInAtRegions(tx, regions, await checkedInAt(tx, [plenary.id]));
  const earlier = await breakoutsOfCopies(tx, item);
  for (const region of regions)
    await namingRoundTable(region, async () => {
      const copy = await beginItem(tx, region, item, hooks);
      const isNew = earlier.every(({ agendaItemId }) => agendaItemId !== copy.id);
      await openBreakoutOf(tx, copy, isNew ? settingsLike(earlier[0], input) : input);
      await tx.update(RoundTable, { id: region.id }, { splitItemId: copy.id });
    });
  publishToAll(await withPresentRoundTables(change), SplitChangedEvent, payload);
  return takenUp;
}

async function breakoutsOfCopies(tx: Transaction, { id }: AgendaItem): Promise<Breakout[]> {
  const copies = await tx.findBy(AgendaItem, { plenaryItemId: id });
  return tx.find(Breakout, { where: { agendaItemId: In(copies.map((copy) => copy.id)) }, order: { id: "ASC" } });
}

/** A region that first meets in a later split of the item gets the question of the others, and hides names if they do. */
function settingsLike(other: Breakout | undefined, input: SplitByRegionInput): BreakoutSettingsInput {
  if (!other) return input;
  const asked = input.question == null ? { question: other.title, locale: other.locale } : input;
  return { ...asked, hidesNames: input.hidesNames ?? other.hidesNames };
}

async function timeAfter(tx: Transaction, minutes: number | null | undefined): Promise<Date | null> {
  if (minutes == null) return null;
  if (minutes < 1 || minutes > MAX_MINUTES)
    refuseInput("VALUE_OUT_OF_RANGE", "minutes", `Send 1 to ${MAX_MINUTES} minutes.`);
  const [{ at }]: [{ at: Date }] = await tx.query("SELECT clock_timestamp() + make_interval(mins => $1) AS at", [
    minutes,
  ]);
  return at;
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
