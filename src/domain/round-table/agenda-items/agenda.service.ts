import { type EntityManager, IsNull, Not } from "typeorm";
import type { EventClass } from "../../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { Conclusions } from "../../conclusions/conclusions.entity.js";
import { refuseState } from "../../refusals.js";
import { AgendaItem, AgendaItemState } from "./agenda-item.entity.js";
import {
  isItemOver,
  lockRow,
  requireChair,
  requireNoOpenBallot,
  requireOpen,
  type RoundTableAccess,
} from "../access.js";
import type { RoundTable } from "../round-table.entity.js";
import {
  AgendaItemClosedEvent,
  AgendaItemDeferredEvent,
  AgendaItemReopenedEvent,
  AgendaItemSuspendedEvent,
  AgendaItemTakenUpEvent,
} from "../round-table.events.js";

const { PENDING, UNDER_DISCUSSION, CLOSED, DEFERRED } = AgendaItemState;

/**
 * Sets a closed or deferred item to PENDING, for example because a decision taken under it was annulled. The caller must
 * hold the write lock of the round table.
 */
export async function returnToAgenda(tx: Transaction, agendaItemId: string): Promise<void> {
  const item = await tx.findOneByOrFail(AgendaItem, { id: agendaItemId });
  if (!isItemOver(item)) return;
  await tx.update(AgendaItem, { id: item.id }, { state: PENDING });
  tx.publish(AgendaItemReopenedEvent, item.roundTableId, { agendaItemId: item.id });
}

/** Runs when an item is closed or deferred, or when it is reopened. The speakers' list uses it. */
export type AgendaItemHook = (tx: Transaction, agendaItemId: string) => Promise<void>;

/** The agenda of a round table. At most one item is under discussion. */
export class AgendaService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onItemEnd: AgendaItemHook = async () => undefined,
    private readonly onItemReopen: AgendaItemHook = async () => undefined,
  ) {}

  /** Starts the discussion of an item. The previous item becomes PENDING. Repeating it changes nothing. */
  async takeUp(viewer: Viewer, agendaItemId: string): Promise<AgendaItem> {
    return this.withLockedItem(viewer, agendaItemId, async (tx, { roundTable }, item) => {
      requireOpen(roundTable);
      return takeUpItem(tx, item);
    });
  }

  /** Makes the item under discussion PENDING again. Repeating it changes nothing. */
  async suspend(viewer: Viewer, agendaItemId: string): Promise<AgendaItem> {
    return this.withLockedItem(viewer, agendaItemId, async (tx, { roundTable }, item) => {
      requireOpen(roundTable);
      if (item.state === PENDING) return item;
      if (isItemOver(item)) refuseState("AGENDA_ITEM_STATE", item, `The agenda item is ${item.state} already.`);
      await requireNoOpenBallot(tx, roundTable.id, item.state);
      await tx.update(AgendaItem, { id: item.id }, { state: PENDING });
      const payload = { agendaItemId: item.id };
      tx.publish(AgendaItemSuspendedEvent, roundTable.id, payload);
      return { ...item, state: PENDING };
    });
  }

  /**
   * Undoes `close()` or `defer()`, and restores the interventions that ended with the item. The item under discussion
   * becomes PENDING. Repeating it changes nothing.
   */
  async reopen(viewer: Viewer, agendaItemId: string): Promise<AgendaItem> {
    return this.withLockedItem(viewer, agendaItemId, async (tx, { roundTable }, item) => {
      requireOpen(roundTable);
      if (item.state === UNDER_DISCUSSION) return item;
      if (item.state === PENDING)
        refuseState("AGENDA_ITEM_STATE", item, "The agenda item is PENDING. Use takeUpAgendaItem to discuss it.");
      return reopenItem(tx, roundTable, item, this.onItemReopen);
    });
  }

  close(viewer: Viewer, agendaItemId: string): Promise<AgendaItem> {
    return this.end(viewer, agendaItemId, CLOSED);
  }

  defer(viewer: Viewer, agendaItemId: string): Promise<AgendaItem> {
    return this.end(viewer, agendaItemId, DEFERRED);
  }

  private async end(viewer: Viewer, agendaItemId: string, to: EndState): Promise<AgendaItem> {
    return this.withLockedItem(viewer, agendaItemId, async (tx, { roundTable }, item) => {
      requireOpen(roundTable);
      if (item.state !== UNDER_DISCUSSION)
        refuseState(
          "AGENDA_ITEM_STATE",
          item,
          `The agenda item is ${item.state}. It must be UNDER_DISCUSSION for this.`,
        );
      await requireNoOpenBallot(tx, roundTable.id, item.state);
      return endItem(tx, item, to, this.onItemEnd);
    });
  }

  private async withLockedItem(
    viewer: Viewer,
    agendaItemId: string,
    work: (tx: Transaction, access: RoundTableAccess, item: AgendaItem) => Promise<AgendaItem>,
  ): Promise<AgendaItem> {
    const id = requireId(agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, ...access } = await lockRow(tx, viewer, AgendaItem, id, "write");
      requireChair(access.admission, "Running the agenda");
      return work(tx, access, item);
    });
  }
}

// The caller of the next three must hold the write lock of the round table.

export async function takeUpItem(tx: Transaction, item: AgendaItem): Promise<AgendaItem> {
  if (item.state === UNDER_DISCUSSION) return item;
  if (item.state !== PENDING)
    refuseState(
      "AGENDA_ITEM_STATE",
      item,
      `The agenda item is ${item.state}. Use reopenAgendaItem to discuss it again.`,
    );
  await requireNoOpenBallot(tx, item.roundTableId, item.state);
  return startDiscussion(tx, item, AgendaItemTakenUpEvent);
}

/** Puts a closed or deferred item under discussion. */
export async function reopenItem(
  tx: Transaction,
  roundTable: RoundTable,
  item: AgendaItem,
  onItemReopen: AgendaItemHook,
): Promise<AgendaItem> {
  await requireNoOpenBallot(tx, roundTable.id, item.state);
  await requireConclusionsUnpublished(tx, roundTable);
  const reopened = await startDiscussion(tx, item, AgendaItemReopenedEvent);
  await onItemReopen(tx, item.id);
  return reopened;
}

type EndState = AgendaItemState.CLOSED | AgendaItemState.DEFERRED;

export async function endItem(
  tx: Transaction,
  item: AgendaItem,
  to: EndState,
  onItemEnd: AgendaItemHook,
): Promise<AgendaItem> {
  await tx.update(AgendaItem, { id: item.id }, { state: to });
  await onItemEnd(tx, item.id);
  const kind = to === CLOSED ? AgendaItemClosedEvent : AgendaItemDeferredEvent;
  tx.publish(kind, item.roundTableId, { agendaItemId: item.id });
  return { ...item, state: to };
}

/** Puts an item under discussion instead of the current one, which becomes PENDING. `kind` is the kind of the event. */
async function startDiscussion(
  tx: Transaction,
  item: AgendaItem,
  kind: EventClass<AgendaItemTakenUpEvent["payload"]>,
): Promise<AgendaItem> {
  const { id, roundTableId } = item;
  const current = await tx.findOneBy(AgendaItem, { roundTableId, state: UNDER_DISCUSSION });
  if (current) await tx.update(AgendaItem, { id: current.id }, { state: PENDING });
  await tx.update(AgendaItem, { id }, { state: UNDER_DISCUSSION });
  const payload = { agendaItemId: id, previousId: current?.id ?? null };
  tx.publish(kind, roundTableId, payload);
  return { ...item, state: UNDER_DISCUSSION };
}

async function requireConclusionsUnpublished(tx: EntityManager, { conferenceId }: RoundTable): Promise<void> {
  if (await tx.existsBy(Conclusions, { conferenceId, publishedAt: Not(IsNull()) }))
    refuseState("CONCLUSIONS_PUBLISHED", "PUBLISHED", "The conclusions are published. No agenda item can be reopened.");
}
