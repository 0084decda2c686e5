import { type EntityManager, type FindOptionsWhere, In, IsNull, Not } from "typeorm";
import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction } from "../../event-log/transactions.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { FloorTaken } from "../round-table/round-table.errors.js";
import { Intervention } from "./intervention.entity.js";
import { floorHolderIn, interventionPayload, setInterventionStates } from "./floor.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";
import {
  FloorRequestWithdrawnEvent,
  type InterventionPayload,
  InterventionRestoredEvent,
  SpeakerSkippedEvent,
  SpeechEndedEvent,
  SpeechPausedEvent,
} from "./speakers-list.events.js";

const { QUEUED, SPEAKING, PAUSED, DONE, SKIPPED, WITHDRAWN } = InterventionState;

/**
 * Pauses the current speaker when a round table is suspended, or ends all open interventions when it is closed or cancelled
 * (`isOver`). Runs in the transaction of that mutation.
 */
export function clearFloorOfSitting(tx: Transaction, roundTableId: string, isOver: boolean): Promise<void> {
  return clearFloor(tx, { roundTableId }, isOver ? endOf : pauseOf);
}

/**
 * Ends all open interventions on an agenda item that was closed or deferred, because no more speakers are called there. If the
 * item is reopened, a delegation that was speaking is paused, so that its time does not run until the chair resumes it. A
 * point of order still waits for its ruling then.
 */
export async function clearFloorOfItem(tx: Transaction, agendaItemId: string): Promise<void> {
  // Interventions that ended with the item the last time are not restored any more.
  await tx.query(
    `UPDATE intervention SET state_at_item_end = CASE
       WHEN ended_at IS NOT NULL THEN NULL WHEN state = 'SPEAKING' AND kind <> 'POINT_OF_ORDER' THEN 'PAUSED' ELSE state END
     WHERE agenda_item_id = $1 AND (ended_at IS NULL OR state_at_item_end IS NOT NULL)`,
    [agendaItemId],
  );
  return clearFloor(tx, { agendaItemId }, endOf);
}

/** Ends the requests and speeches of delegations that have lost their seats. Reopening an agenda item restores none of them. */
export async function clearFloorOfDelegations(
  tx: Transaction,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<void> {
  const where = { roundTableId, delegationId: In(delegationIds) };
  await tx.update(Intervention, { ...where, stateAtItemEnd: Not(IsNull()) }, { stateAtItemEnd: null });
  await clearFloor(tx, where, (intervention) =>
    intervention.state === QUEUED ? { to: WITHDRAWN, kind: FloorRequestWithdrawnEvent } : endOf(intervention),
  );
}

/**
 * Restores the interventions that ended when their agenda item was closed or deferred. Throws `FloorTaken` if one of them
 * needs the floor and it is no longer free.
 */
export async function restoreFloorOfItem(tx: Transaction, agendaItemId: string): Promise<void> {
  const ended = await tx.find(Intervention, {
    where: { agendaItemId, stateAtItemEnd: Not(IsNull()) },
    order: { id: "ASC" },
  });
  for (const one of ended) if (one.stateAtItemEnd !== QUEUED) await requireFloorFor(tx, one);
  await tx.query(RESTORE, [agendaItemId]);
  for (const one of ended) tx.publish(InterventionRestoredEvent, one.roundTableId, interventionPayload(one));
}

const RESTORE = `
  UPDATE intervention SET state = state_at_item_end, state_at_item_end = NULL, ended_at = NULL,
    running_since = CASE WHEN state_at_item_end = 'SPEAKING' THEN clock_timestamp() END
  WHERE agenda_item_id = $1 AND state_at_item_end IS NOT NULL`;

/** A point of order only needs that nobody is speaking. Any other kind needs that no other delegation has the floor. */
async function requireFloorFor(tx: EntityManager, { kind, roundTableId }: Intervention): Promise<void> {
  const holder =
    kind === InterventionKind.POINT_OF_ORDER
      ? await tx.findOneBy(Intervention, { roundTableId, state: SPEAKING })
      : await floorHolderIn(tx, roundTableId);
  if (holder) refuse(new FloorTaken(holder.state), [holder]);
}

async function clearFloor(
  tx: Transaction,
  where: FindOptionsWhere<Intervention>,
  changeOf: (intervention: Intervention) => StateChange | null,
): Promise<void> {
  const openInterventions = await tx.find(Intervention, {
    where: { ...where, endedAt: IsNull() },
    order: { id: "ASC" },
  });
  const changes = openInterventions.flatMap((intervention) => {
    const change = changeOf(intervention);
    return change ? { ...change, id: intervention.id } : [];
  });
  const changed = new Map<string, Intervention>();
  for (const [state, group] of Map.groupBy(changes, ({ to }) => to)) {
    const ids = group.map(({ id }) => id);
    for (const intervention of await setInterventionStates(tx, ids, state)) changed.set(intervention.id, intervention);
  }
  for (const { id, kind } of changes) {
    const intervention = changed.get(id)!;
    tx.publish(kind, intervention.roundTableId, interventionPayload(intervention));
  }
}

interface StateChange {
  readonly to: InterventionState;
  readonly kind: EventClass<InterventionPayload>;
}

/** A point of order is not paused, because it has no time limit and still waits for its ruling. */
function pauseOf({ kind, state }: Intervention): StateChange | null {
  if (state !== SPEAKING || kind === InterventionKind.POINT_OF_ORDER) return null;
  return { to: PAUSED, kind: SpeechPausedEvent };
}

function endOf({ kind, state }: Intervention): StateChange {
  if (kind === InterventionKind.POINT_OF_ORDER) return { to: WITHDRAWN, kind: FloorRequestWithdrawnEvent };
  if (state === SPEAKING || state === PAUSED) return { to: DONE, kind: SpeechEndedEvent };
  return { to: SKIPPED, kind: SpeakerSkippedEvent };
}
