import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { Locale } from "../../platform/graphql/locale.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState } from "../refusals.js";
import { lockRow, requireChair, requireItemNotOver, requireNotOver } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { requireLocale } from "../round-table/require-locale.js";
import { noteTypedTitle } from "../translation/stored-translations.js";
import { Breakout } from "./breakout.entity.js";
import { BreakoutChangedEvent, BreakoutClosedEvent, BreakoutOpenedEvent } from "./breakout.events.js";
import type { BreakoutSettingsInput, ChangeBreakoutInput, OpenBreakoutInput } from "./breakout.inputs.js";
import { keysOf, lockBreakout, lockBreakoutRow } from "./lock-breakout.js";
import { beginStep } from "./plan-steps.js";
import { closeOpenRanking } from "./rankings/ranking.service.js";
import { clearScreens } from "./screens.js";
import { MAX_TITLE_LENGTH, withTitle, writtenTitle } from "./titles.js";

/** What the chair does with a breakout as a whole. Each method is safe to repeat. */
export class BreakoutService {
  constructor(private readonly transactions: Transactions) {}

  /** Creates the breakout of an agenda item, or opens it again. */
  open(viewer: Viewer, input: OpenBreakoutInput): Promise<Breakout> {
    const agendaItemId = requireId(input.agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId);
      requireChair(admission, "Asking for ideas");
      requireNotOver(roundTable);
      requireItemNotOver(item);
      return openBreakoutOf(tx, item, input);
    });
  }

  change(viewer: Viewer, input: ChangeBreakoutInput): Promise<Breakout> {
    return this.transactions.run(viewer, async (tx) => {
      const { breakout, roundTable, admission } = await lockBreakout(tx, viewer, input.breakoutId);
      requireChair(admission, "Changing a breakout");
      requireNotOver(roundTable);
      return changeSettings(tx, breakout, input);
    });
  }

  close(viewer: Viewer, breakoutId: string): Promise<Breakout> {
    return this.transactions.run(viewer, async (tx) => {
      const { breakout, admission } = await lockBreakout(tx, viewer, breakoutId);
      requireChair(admission, "Closing a breakout");
      await closeBreakout(tx, breakout);
      return tx.findOneByOrFail(Breakout, { id: breakout.id });
    });
  }
}

/** The caller must have locked the round table, and with a shared lock also the item. */
export async function openBreakoutOf(
  tx: Transaction,
  item: AgendaItem,
  input: BreakoutSettingsInput,
): Promise<Breakout> {
  const id = (await tx.findOneBy(Breakout, { agendaItemId: item.id }))?.id ?? (await createBreakout(tx, item));
  const breakout = await lockBreakoutRow(tx, id);
  return breakout.isOpen ? changeSettings(tx, breakout, input) : openBreakout(tx, breakout, input);
}

/** Closes the breakouts of a round table that ends. The caller must have locked it. */
export async function closeBreakoutsOf(tx: Transaction, roundTableId: string): Promise<void> {
  for (const { id } of await tx.find(Breakout, { where: { roundTableId }, order: { id: "ASC" } }))
    await closeBreakout(tx, await lockBreakoutRow(tx, id));
}

/** The end of an agenda item can be undone, so an open ranking only waits and does not show its result. */
export async function pauseBreakoutOf(tx: Transaction, agendaItemId: string): Promise<void> {
  const breakout = await tx.findOneBy(Breakout, { agendaItemId, isOpen: true });
  if (!breakout) return;
  await clearScreens(tx, breakout);
  await tx.update(Breakout, { id: breakout.id }, { isOpen: false, resumesWithItem: true });
  tx.publish(BreakoutClosedEvent, breakout.roundTableId, keysOf(breakout));
}

export async function resumeBreakoutOf(tx: Transaction, agendaItemId: string): Promise<void> {
  const breakout = await tx.findOneBy(Breakout, { agendaItemId, resumesWithItem: true });
  if (breakout) await openBreakout(tx, breakout, {});
}

async function openBreakout(tx: Transaction, breakout: Breakout, input: BreakoutSettingsInput): Promise<Breakout> {
  const { changes, settings } = await readSettings(tx, breakout, input);
  if (changes.title ?? changes.titleTranslations) await noteTypedTitle(tx, "breakout", breakout, settings.locale);
  await tx.update(Breakout, { id: breakout.id }, { ...changes, isOpen: true, resumesWithItem: false });
  tx.publish(BreakoutOpenedEvent, breakout.roundTableId, { ...keysOf(breakout), ...settings });
  if (breakout.plan?.step) await beginStep(tx, { ...breakout, isOpen: true }, breakout.plan.step);
  return tx.findOneByOrFail(Breakout, { id: breakout.id });
}

/** Closes a locked breakout with its open ranking, and ends its plan. */
export async function closeBreakout(tx: Transaction, breakout: Breakout): Promise<void> {
  await clearScreens(tx, breakout);
  await closeOpenRanking(tx, { ...breakout, plan: null });
  await tx.update(Breakout, { id: breakout.id }, { isOpen: false, resumesWithItem: false, plan: null });
  if (breakout.isOpen) tx.publish(BreakoutClosedEvent, breakout.roundTableId, keysOf(breakout));
}

async function createBreakout(tx: Transaction, { id: agendaItemId, roundTableId }: AgendaItem): Promise<string> {
  const id = uuidv7();
  await tx.insert(Breakout, { id, roundTableId, agendaItemId, locale: Locale.EN, isOpen: false, hidesNames: false });
  return id;
}

/** The breakout must be locked. */
export async function changeSettings(
  tx: Transaction,
  breakout: Breakout,
  input: BreakoutSettingsInput,
): Promise<Breakout> {
  const { changes, settings } = await readSettings(tx, breakout, input);
  if (Object.keys(changes).length === 0) return breakout;
  if (changes.title ?? changes.titleTranslations) await noteTypedTitle(tx, "breakout", breakout, settings.locale);
  await tx.update(Breakout, { id: breakout.id }, changes);
  tx.publish(BreakoutChangedEvent, breakout.roundTableId, { ...keysOf(breakout), ...settings });
  return tx.findOneByOrFail(Breakout, { id: breakout.id });
}

/** Checks the settings of an input. Returns the columns that they change, and the settings for the event. */
async function readSettings(tx: EntityManager, breakout: Breakout, input: BreakoutSettingsInput) {
  const locale = await requireLocale(tx, breakout.roundTableId, input.locale, [input.question]);
  const question = input.question == null ? null : requireText("question", input.question, MAX_TITLE_LENGTH);
  const hidesNames = input.hidesNames ?? breakout.hidesNames;
  if (hidesNames !== breakout.hidesNames && breakout.postedCount > 0)
    refuseState("IDEAS_POSTED", "FIXED", "An idea has been posted, so names stay as its author expected.", [breakout]);
  const changes: Partial<Breakout> = {
    ...(question !== null && question !== writtenTitle(breakout, locale) && withTitle(breakout, locale, question)),
    ...(hidesNames !== breakout.hidesNames && { hidesNames, hasHiddenNames: true }),
  };
  return { changes, settings: { question, locale, hidesNames } };
}
