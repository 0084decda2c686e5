import { requireText } from "../../platform/graphql/input.js";
import { Locale } from "../../platform/graphql/locale.js";
import { Breakout } from "../breakout/breakout.entity.js";
import { changeSettings } from "../breakout/breakout.service.js";
import { lockBreakoutRow } from "../breakout/lock-breakout.js";
import { MAX_TITLE_LENGTH } from "../breakout/titles.js";
import { refuseInput, refuseState } from "../refusals.js";
import { isOver } from "../round-table/access.js";
import type { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { publishToAll, type StructureChange, withPresentRoundTables } from "../structure/structure-change.js";
import { commonQuestion } from "./common-question.js";
import { findPlenaryItem } from "./find-plenary-item.js";
import { prepareRegions } from "./prepare-regions.js";
import { timeAfter } from "./split-times.js";
import { SplitChangedEvent } from "./split.events.js";
import type { ChangeSplitInput } from "./split.inputs.js";
import { startRegions } from "./start-regions.js";

export async function changeSplit(change: StructureChange, input: ChangeSplitInput): Promise<AgendaItem> {
  const { tx } = change;
  const { question = null, locale = null, minutes, removesLimit } = input;
  const { item, plenary } = await findPlenaryItem(change, input.agendaItemId);
  if (minutes != null && removesLimit)
    refuseInput("VALUES_CONFLICT", "removesLimit", "Send `minutes` or `removesLimit`, not both.");
  if (question !== null) requireText("question", question, MAX_TITLE_LENGTH);
  const resumesAt = await timeAfter(tx, minutes);
  if (plenary.splitItemId !== item.id)
    refuseState("ROUND_TABLE_STATE", plenary, "The regions are not meeting on this item. Use splitByRegion.");

  const changesTime = resumesAt !== null || (removesLimit === true && plenary.resumesAt !== null);
  if (changesTime) await tx.update(RoundTable, { id: plenary.id }, { resumesAt });
  const starting = input.startsRegions ? await prepareRegions(change, plenary, null) : [];
  if (starting.length > 0) await startLikeOthers(change, item, starting);
  const present = await withPresentRoundTables(change);
  if (question !== null)
    for (const breakout of await lockMeetingBreakouts(present))
      await changeSettings(tx, breakout, { question, locale });
  if (changesTime || starting.length > 0 || question !== null)
    publishToAll(present, SplitChangedEvent, { isSplit: true, plenaryItemId: item.id });
  return item;
}

async function startLikeOthers(
  change: StructureChange,
  item: AgendaItem,
  regions: readonly RoundTable[],
): Promise<void> {
  const others = await lockMeetingBreakouts(change);
  const question = commonQuestion(others, null);
  const asked = { question, locale: others.find(({ title }) => title === question)?.locale ?? null };
  const hidesNames = others.some((other) => other.hidesNames);
  const plan = others.find((other) => other.plan)?.plan ?? null;
  const started = await startRegions(change, item, regions, { ...asked, plan, forNew: { ...asked, hidesNames } });
  if (question === null) return;
  for (const locale of Object.values(Locale)) {
    const translation = commonQuestion(others, locale);
    if (translation === null || translation === question) continue;
    for (const { id } of started)
      await changeSettings(change.tx, await lockBreakoutRow(change.tx, id), { question: translation, locale });
  }
}

async function lockMeetingBreakouts({ tx, roundTables }: StructureChange): Promise<Breakout[]> {
  const breakouts: Breakout[] = [];
  for (const region of roundTables) {
    if (region.splitItemId === null || region.regionId === null || isOver(region)) continue;
    const { id } = await tx.findOneByOrFail(Breakout, { agendaItemId: region.splitItemId });
    breakouts.push(await lockBreakoutRow(tx, id));
  }
  return breakouts;
}
