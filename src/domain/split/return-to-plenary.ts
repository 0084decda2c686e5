import { IsNull } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { closeBreakout } from "../breakout/breakout.service.js";
import { joinEqualTopics } from "../breakout/priority-table/join-equal-topics.js";
import { lockBreakoutRow } from "../breakout/lock-breakout.js";
import { reportAnsweredRanking, reportBySupport } from "../breakout/reports/priority-report.service.js";
import { showTable } from "../breakout/priority-table/priority-table.service.js";
import type { Hooks } from "../domain-module.js";
import { forwardText } from "../forwarding/forwarding.service.js";
import { requireNoAnnulment } from "../forwarding/require-no-annulment.js";
import { withdrawAnnouncementsOfSplit } from "../notices/announcement.service.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { isItemOver, isOver } from "../round-table/access.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { endItem } from "../round-table/agenda-items/agenda.service.js";
import { beginDay } from "../round-table/attendance/early-check-ins.js";
import { RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import {
  checkedInAt,
  checkInDelegates,
  checkOutDelegates,
  checkOutEverybody,
} from "../round-table/attendance/set-presence.js";
import { openSitting, suspendSitting } from "../round-table/sitting.service.js";
import { requireBallotsDeclared } from "../structure/affected-round-tables.js";
import { publishToAll, type StructureChange } from "../structure/structure-change.js";
import { clearCalls } from "./chair-call.service.js";
import { findPlenaryItem } from "./find-plenary-item.js";
import { namingRoundTable } from "./naming-round-table.js";
import { SplitChangedEvent } from "./split.events.js";
import type { ReturnToPlenaryInput } from "./split.inputs.js";

export async function returnToPlenary(change: StructureChange, input: ReturnToPlenaryInput): Promise<AgendaItem> {
  const { tx, hooks, roundTables, conference } = change;
  const { item, plenary } = await findPlenaryItem(change, input.agendaItemId);
  if (plenary.splitItemId !== item.id) return item;
  const regions = roundTables.filter(({ splitItemId, regionId }) => splitItemId !== null && regionId !== null);
  const regionIds = regions.map(({ id }) => id);
  await requireBallotsDeclared(tx, regionIds);
  // In stored data, the plenary can have been resumed or closed during its split.
  const hasPriorities = !isOver(plenary) && (await bringWork(change, regions, plenary, item, input));
  if (!isOver(plenary)) {
    for (const one of [plenary, ...regions]) if (!isOver(one)) await beginDay(tx, one, change.actor.id);
    await bringPeople(tx, regions, plenary);
  }
  for (const region of regions) if (!isOver(region)) await endMeeting(tx, region, hooks);
  for (const { id } of regions) await clearCalls(tx, id);
  await withdrawAnnouncementsOfSplit(tx, conference.id);
  await tx.update(RoundTable, { conferenceId: conference.id }, { splitItemId: null });
  if (plenary.state === RoundTableState.SUSPENDED) await openSitting(tx, plenary);
  if (hasPriorities) await joinEqualTopics(tx, item);
  const isShown = input.showsTable !== false && (hasPriorities || item.showsPriorityTable);
  if (isShown !== item.showsPriorityTable && !isOver(plenary)) await showTable(tx, item, isShown);
  publishToAll(change, SplitChangedEvent, { isSplit: false, plenaryItemId: item.id });
  return tx.findOneByOrFail(AgendaItem, { id: item.id });
}

/** Reports the priorities of the regions, and forwards their adopted texts. Returns whether there are priorities. */
async function bringWork(
  { tx, actor }: StructureChange,
  regions: readonly RoundTable[],
  plenary: RoundTable,
  item: AgendaItem,
  { bringsIdeas }: ReturnToPlenaryInput,
): Promise<boolean> {
  let hasPriorities = false;
  for (const region of regions) {
    const breakout = await closeBreakoutOf(tx, region);
    if (await reportAnsweredRanking(tx, breakout, plenary.id)) hasPriorities = true;
    else if (bringsIdeas && (await reportBySupport(tx, breakout, plenary.id))) hasPriorities = true;
  }
  const texts: Recommendation[] = [];
  for (const region of regions) texts.push(...(await lockAdoptedTexts(tx, region.splitItemId!)));
  await requireNoAnnulment(
    tx,
    texts.map(({ id }) => id),
  );
  await namingRoundTable(plenary, async () => {
    for (const text of texts) {
      const present = await tx.findOneByOrFail(RoundTable, { id: plenary.id }); // each text takes its next number
      await forwardText(tx, text, { plenary: present, item, by: actor.id });
    }
  });
  return hasPriorities;
}

async function closeBreakoutOf(tx: Transaction, region: RoundTable): Promise<Breakout> {
  const { id } = await tx.findOneByOrFail(Breakout, { agendaItemId: region.splitItemId! });
  const breakout = await lockBreakoutRow(tx, id);
  await closeBreakout(tx, breakout);
  return breakout;
}

function lockAdoptedTexts(tx: Transaction, agendaItemId: string): Promise<Recommendation[]> {
  return tx.find(Recommendation, {
    where: { agendaItemId, state: RecommendationState.ADOPTED, removedAt: IsNull() },
    order: { number: "ASC" },
    lock: { mode: "pessimistic_write" },
  });
}

/** The delegates whose last step at the plenary ($1) or a region ($2) was to check out of a region themselves. */
const LEFT_THEMSELVES = `
  SELECT id FROM (
    SELECT DISTINCT ON (r.delegate_id) r.delegate_id AS id, r.number, r.source, s.round_table_id
    FROM seat s JOIN presence_record r ON r.seat_id = s.id
    WHERE (s.round_table_id = $1 OR s.round_table_id = ANY($2)) AND (r.number % 2 = 1 OR r.source = 'SELF')
    ORDER BY r.delegate_id, r.at DESC, r.number DESC) newest
  WHERE number % 2 = 0 AND round_table_id <> $1`;

async function bringPeople(tx: Transaction, regions: readonly RoundTable[], plenary: RoundTable): Promise<void> {
  const regionIds = regions.map(({ id }) => id);
  const left: { id: string }[] = await tx.query(LEFT_THEMSELVES, [plenary.id, regionIds]);
  const present = new Set(await checkedInAt(tx, regionIds));
  await checkInDelegates(tx, plenary.id, [...present]);
  const gone = left.flatMap(({ id }) => (present.has(id) ? [] : id));
  await checkOutDelegates(tx, plenary.id, gone);
}

async function endMeeting(tx: Transaction, region: RoundTable, hooks: Hooks): Promise<void> {
  const copy = await tx.findOneByOrFail(AgendaItem, { id: region.splitItemId! });
  if (!isItemOver(copy)) await endItem(tx, copy, AgendaItemState.CLOSED, hooks.onItemEnd);
  await checkOutEverybody(tx, region.id);
  if (region.state === RoundTableState.OPEN) await suspendSitting(tx, region, null, hooks.onSittingEnd);
}
