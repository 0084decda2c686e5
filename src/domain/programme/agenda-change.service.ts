import { isDeepStrictEqual } from "node:util";
import { type EntityManager, In } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { keptTranslations } from "../../platform/graphql/translations.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { MOST } from "../conference/structure.rules.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, requireRoom } from "../refusals.js";
import { requireVersion } from "../require-seen.js";
import {
  acquireRoundTableLock,
  isOver,
  lockRoundTable,
  lockRow,
  requireChair,
  requireNotOver,
  type RoundTableAccess,
} from "../round-table/access.js";
import { AgendaItem, AgendaItemKind, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { followSource } from "./followed-titles.js";
import { lockWithCopies } from "./lock-with-copies.js";
import { noteAgendaTitle } from "./note-agenda-title.js";
import { AgendaChangedEvent } from "./programme.events.js";
import type {
  AddAgendaItemInput,
  AgendaItemInput,
  ChangeAgendaInput,
  ChangeAgendaItemInput,
  RemoveAgendaItemInput,
} from "./programme.inputs.js";
import { removeItems } from "./remove-items.js";
import { Sitting } from "./sitting.entity.js";

/** Changes the agenda of a round table. `AgendaService` runs it during a sitting. */
export class AgendaChangeService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onNewItem: (tx: Transaction, viewer: Viewer, roundTableId: string) => Promise<void>,
  ) {}

  /** Replaces the agenda. Items that are not in the request are removed. */
  change(viewer: Viewer, input: ChangeAgendaInput): Promise<RoundTable> {
    const roundTableId = requireId(input.roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      if (input.items.some(({ id }) => id == null)) await this.onNewItem(tx, viewer, roundTableId);
      await lockWithCopies(tx, viewer, roundTableId);
      const agenda = await lockAgenda(tx, viewer, roundTableId);
      const { agendaVersion } = agenda.roundTable;
      requireNotOver(agenda.roundTable);
      requireVersion(input.expectedVersion, agendaVersion);
      const roundTable = await saveAgenda(tx, agenda, toItems(roundTableId, input.items, agenda.items));
      await renameCopies(tx, agenda);
      return roundTable;
    });
  }

  addItem(viewer: Viewer, input: AddAgendaItemInput): Promise<AgendaItem> {
    const roundTableId = requireId(input.roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      await this.onNewItem(tx, viewer, roundTableId);
      const agenda = await lockAgenda(tx, viewer, roundTableId);
      const item = toItem(roundTableId, input, null);
      requireNotOver(agenda.roundTable);
      requireRoomForItem(agenda);
      await saveAgenda(tx, agenda, withItemAt(agenda.items, item, input.position));
      return tx.findOneByOrFail(AgendaItem, { id: item.id });
    });
  }

  changeItem(viewer: Viewer, input: ChangeAgendaItemInput): Promise<AgendaItem> {
    const id = requireId(input.agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = (await tx.findOneBy(AgendaItem, { id })) ?? refuse(new NotFound());
      await lockWithCopies(tx, viewer, seen.roundTableId);
      const { row: earlier } = await lockRow(tx, viewer, AgendaItem, id, "write");
      const agenda = await lockAgenda(tx, viewer, earlier.roundTableId);
      requireNotOver(agenda.roundTable);
      const item = toItem(earlier.roundTableId, input, earlier);
      const others = agenda.items.filter((one) => one.id !== id);
      await saveAgenda(tx, agenda, withItemAt(others, item, input.position ?? earlier.position));
      await renameCopies(tx, agenda);
      return tx.findOneByOrFail(AgendaItem, { id });
    });
  }

  removeItem(viewer: Viewer, input: RemoveAgendaItemInput): Promise<RoundTable> {
    const id = requireId(input.agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTableId } = (await tx.findOneBy(AgendaItem, { id })) ?? refuse(new NotFound());
      const agenda = await lockAgenda(tx, viewer, roundTableId);
      const { roundTable, items } = agenda;
      requireNotOver(roundTable);
      const others = items.filter((one) => one.id !== id);
      return others.length < items.length ? saveAgenda(tx, agenda, others) : refuse(new NotFound());
    });
  }
}

/**
 * Returns the copy of a plenary's item on the agenda of a locked round table. Adds it as the last item, or gives an earlier
 * copy the present titles.
 */
export async function copyItemTo(tx: Transaction, roundTable: RoundTable, original: AgendaItem): Promise<AgendaItem> {
  const agenda = { roundTable, items: await itemsOf(tx, roundTable.id) };
  const { id: plenaryItemId, title, titleLocale, kind } = original;
  const earlier = agenda.items.find((item) => item.plenaryItemId === plenaryItemId);
  const titleTranslations = {
    ...(earlier?.title === title && earlier.titleTranslations),
    ...original.titleTranslations,
  };
  if (earlier?.title === title && isDeepStrictEqual(earlier.titleTranslations, titleTranslations)) return earlier;
  if (!earlier) requireRoomForItem(agenda);
  const copy = {
    ...(earlier ?? toItem(roundTable.id, { title, kind }, null)),
    title,
    titleTranslations,
    titleLocale,
    plenaryItemId,
  };
  const others = agenda.items.filter((item) => item !== earlier);
  await saveAgenda(tx, agenda, withItemAt(others, copy, earlier?.position));
  return tx.findOneByOrFail(AgendaItem, { id: copy.id });
}

/** Corrects the items of a locked round table that have the title `before`. */
export async function renameItems(
  tx: Transaction,
  roundTable: RoundTable,
  before: string,
  titles: Partial<Pick<AgendaItem, "title" | "titleTranslations">>,
): Promise<void> {
  const items = await itemsOf(tx, roundTable.id);
  if (items.every(({ title }) => title !== before)) return;
  const renamed = items.map((item) => (item.title === before ? { ...item, ...titles } : item));
  await saveAgenda(tx, { roundTable, items }, renamed);
}

/** Lets the copies that splits have made follow the items of an agenda that was just saved. `before` is how it was. */
async function renameCopies(tx: Transaction, before: LockedAgenda): Promise<void> {
  const where = { plenaryItemId: In(before.items.map(({ id }) => id)) };
  const saved = await itemsOf(tx, before.roundTable.id);
  const copies = await tx.find(AgendaItem, { where, order: { roundTableId: "ASC" } });
  for (const id of new Set(copies.map((copy) => copy.roundTableId))) {
    await acquireRoundTableLock(tx, id, "write"); // held already, unless a split has just made the copy
    const agenda = { roundTable: await tx.findOneByOrFail(RoundTable, { id }), items: await itemsOf(tx, id) };
    const items = agenda.items.map((copy) => {
      const [earlier, source] = [before.items, saved].map((all) => all.find((item) => item.id === copy.plenaryItemId));
      const titles = earlier && source && followSource(copy, earlier, source);
      return titles ? { ...copy, ...titles, titleLocale: source.titleLocale } : copy;
    });
    const isRenamed = items.some((item, index) => item !== agenda.items[index]);
    if (isRenamed && !isOver(agenda.roundTable)) await saveAgenda(tx, agenda, items);
  }
}

interface LockedAgenda {
  readonly roundTable: RoundTableAccess["roundTable"];
  readonly items: readonly AgendaItem[];
}

async function lockAgenda(tx: EntityManager, viewer: Viewer, roundTableId: string): Promise<LockedAgenda> {
  const { roundTable, admission } = await lockRoundTable(tx, viewer, roundTableId, "write");
  requireChair(admission, "Changing the agenda");
  return { roundTable, items: await itemsOf(tx, roundTableId) };
}

function itemsOf(tx: EntityManager, roundTableId: string): Promise<AgendaItem[]> {
  return tx.find(AgendaItem, { where: { roundTableId }, order: { position: "ASC" } });
}

function requireRoomForItem({ items }: LockedAgenda): void {
  requireRoom("QUOTA_REACHED", items.length, MOST.agendaItems, "An agenda can have {quota} items.");
}

/** Stores the items in this order, and removes the others. */
async function saveAgenda(tx: Transaction, agenda: LockedAgenda, items: readonly AgendaItem[]): Promise<RoundTable> {
  const { id, agendaVersion } = agenda.roundTable;
  await requireSittings(tx, id, items);
  await removeItems(
    tx,
    agenda.items.filter((earlier) => !items.some((item) => item.id === earlier.id)),
  );
  const rows = items.map((item, index) => ({ ...item, position: index + 1 }));
  if (rows.length > 0) await tx.upsert(AgendaItem, rows, ["id"]);
  for (const earlier of agenda.items)
    await noteAgendaTitle(
      tx,
      earlier,
      items.find((item) => item.id === earlier.id),
    );
  await tx.update(RoundTable, { id }, { agendaVersion: agendaVersion + 1 });
  tx.publish(AgendaChangedEvent, id, {});
  return { ...agenda.roundTable, agendaVersion: agendaVersion + 1 };
}

/** Without a position, the item comes last. */
function withItemAt(others: readonly AgendaItem[], item: AgendaItem, position?: number | null): AgendaItem[] {
  const last = others.length + 1;
  if (position != null && (position < 1 || position > last))
    refuseInput("VALUE_OUT_OF_RANGE", "position", `Send a position from 1 to ${last}.`);
  return others.toSpliced((position ?? last) - 1, 0, item);
}

function toItems(
  roundTableId: string,
  requests: readonly AgendaItemInput[],
  before: readonly AgendaItem[],
): AgendaItem[] {
  if (requests.length > MOST.agendaItems)
    refuseInput("VALUE_OUT_OF_RANGE", "items", `An agenda has at most ${MOST.agendaItems} items.`);
  const ids = requests.flatMap(({ id }) => (id == null ? [] : [requireId(id)]));
  requireDistinct("items", ids, "Name each agenda item only once.");
  const byId = new Map(before.map((item) => [item.id, item]));
  return requests.map((request) => {
    const earlier = request.id == null ? null : (byId.get(requireId(request.id)) ?? refuse(new NotFound()));
    return toItem(roundTableId, request, earlier);
  });
}

/** A field that the request leaves out keeps its value, and null removes it. */
function toItem(roundTableId: string, request: Omit<AgendaItemInput, "id">, earlier: AgendaItem | null): AgendaItem {
  const { plannedMinutes: minutes = earlier?.minutes ?? null, sittingId = earlier?.sittingId } = request;
  const title = request.title ?? earlier?.title ?? refuseInput("VALUE_MISSING", "title", "A new item needs a title.");
  if (minutes !== null && (minutes < 1 || minutes > 1440))
    refuseInput("VALUE_OUT_OF_RANGE", "plannedMinutes", "Send 1 to 1440 minutes.");
  return Object.assign(new AgendaItem(), {
    id: earlier?.id ?? uuidv7(),
    roundTableId,
    title: requireText("title", title, 300),
    titleTranslations: keptTranslations(request.titleTranslations, earlier),
    titleLocale: request.titleLocale ?? earlier?.titleLocale ?? null,
    kind: request.kind ?? earlier?.kind ?? AgendaItemKind.DECISION,
    state: earlier?.state ?? AgendaItemState.PENDING,
    minutes,
    sittingId: sittingId == null ? null : requireId(sittingId),
    showsPriorityTable: earlier?.showsPriorityTable ?? false,
    plenaryItemId: earlier?.plenaryItemId ?? null,
  } satisfies Omit<AgendaItem, "position">);
}

/** Throws `NotFound` if an item is planned for a sitting of another round table. */
async function requireSittings(tx: EntityManager, roundTableId: string, items: readonly AgendaItem[]): Promise<void> {
  const ids = new Set(items.flatMap(({ sittingId }) => sittingId ?? []));
  if (ids.size > 0 && (await tx.countBy(Sitting, { id: In([...ids]), roundTableId })) < ids.size)
    refuse(new NotFound());
}
