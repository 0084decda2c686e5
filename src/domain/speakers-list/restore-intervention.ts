import { IsNull, MoreThan } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { RATES } from "../quotas.rules.js";
import { refuseState } from "../refusals.js";
import type { Admission } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { limitRate } from "../round-table/limit-rate.js";
import { FloorTaken } from "../round-table/round-table.errors.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { copyEntries, findEntry } from "../spoken-entries/write-entries.js";
import { requireRoomOnLists } from "./floor-request.service.js";
import { floorHolderIn, interventionPayload, requireUnderDiscussion } from "./floor.js";
import { Intervention } from "./intervention.entity.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";
import { InterventionRestoredEvent } from "./speakers-list.events.js";

const { QUEUED, CALLED, PAUSED, DONE, SKIPPED } = InterventionState;

/** Takes back a call, a skip or the end of a speech. The round table must be locked for writing. */
export async function restoreIntervention(
  tx: Transaction,
  admission: Admission,
  intervention: Intervention,
): Promise<Intervention> {
  const { id, roundTableId, agendaItemId, number, restoredNumber, kind, state } = intervention;
  if (state === QUEUED || state === PAUSED) return intervention;
  const successor = await tx.findOne(Intervention, {
    where: { agendaItemId, restoredNumber: restoredNumber ?? number, number: MoreThan(number) },
    order: { number: "ASC" },
  });
  if (successor) return successor;
  if (![CALLED, SKIPPED, DONE].includes(state) || kind === InterventionKind.POINT_OF_ORDER)
    refuseState(
      "INTERVENTION_STATE",
      intervention,
      "Only a call, a skip or the end of a speech can be taken back, and no point of order.",
    );
  requireUnderDiscussion(await tx.findOneByOrFail(AgendaItem, { id: agendaItemId }));

  if (state === CALLED) await tx.update(Intervention, { id }, { state: QUEUED, calledAt: null });
  else await limitRate(tx, admission, "floorRequests", RATES.floorRequests);
  const restoredId = state === CALLED ? id : await insertSuccessor(tx, intervention);
  const restored = await tx.findOneByOrFail(Intervention, { id: restoredId });
  tx.publish(InterventionRestoredEvent, roundTableId, interventionPayload(restored));
  return restored;
}

/**
 * An intervention does not change after its end, so a new one takes its place. A speech returns paused, so that its time does
 * not run before the chair says so.
 */
async function insertSuccessor(tx: Transaction, ended: Intervention): Promise<string> {
  const { roundTableId, agendaItemId, delegationId, kind } = ended;
  if (!(await tx.existsBy(Seat, { roundTableId, delegationId })))
    refuseState("INTERVENTION_STATE", ended, "The delegation no longer has a seat at this round table.");
  const newer = await tx.findOneBy(Intervention, { agendaItemId, delegationId, kind, endedAt: IsNull() });
  if (newer) refuseState("INTERVENTION_STATE", newer, "The delegation has requested the floor again meanwhile.");
  const isSpeech = ended.state === DONE;
  const holder = isSpeech && (await floorHolderIn(tx, roundTableId));
  if (holder) refuse(new FloorTaken(holder.state), [holder]);
  await requireRoomOnLists(tx, roundTableId, delegationId);

  const id = uuidv7();
  await tx.insert(Intervention, {
    ...ended,
    id,
    number: (await tx.maximum(Intervention, "number", { agendaItemId }))! + 1,
    restoredNumber: ended.restoredNumber ?? ended.number,
    state: isSpeech ? PAUSED : QUEUED,
    calledAt: isSpeech ? ended.calledAt : null,
    endedAt: null,
    stateAtItemEnd: null,
  });
  const entry = await findEntry(tx, { subjectId: ended.id, delegationId });
  if (entry) await copyEntries(tx, [entry], { subjectId: id, roundTableId });
  return id;
}
