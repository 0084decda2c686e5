import { type EntityManager, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { optionalId, requireId } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { DelegateFunction } from "../conference/delegations/delegate.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { QUOTAS, RATES } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../refusals.js";
import { AgendaItem, AgendaItemState } from "../round-table/agenda-items/agenda-item.entity.js";
import {
  lockRow,
  requireItemNotOver,
  requireNotOver,
  requireOpen,
  type RoundTableAccess,
} from "../round-table/access.js";
import { mayPreside, viewerRoleOf } from "../round-table/admission.policy.js";
import { limitRate } from "../round-table/limit-rate.js";
import { checkInDelegate, requireCheckedIn } from "../round-table/attendance/presence.service.js";
import { isDelegationPresent } from "../round-table/quorum-status.js";
import { AgendaItemNotUnderDiscussion } from "../round-table/round-table.errors.js";
import { type DelegateAtSeat, refuseAbsent, requireSpeakingDelegate } from "../spoken-entries/speaking-delegate.js";
import { SpokenEntryKind } from "../spoken-entries/spoken-entry.entity.js";
import { addEntry, findEntry, requireEntry, takeBackEntry } from "../spoken-entries/write-entries.js";
import { Intervention } from "./intervention.entity.js";
import { FloorRequestedEvent, FloorRequestWithdrawnEvent, PointOfOrderRaisedEvent } from "./speakers-list.events.js";
import type { RequestFloorInput, WithdrawRequestInput } from "./speakers-list.inputs.js";
import { settingsOf } from "./speakers-queue.js";
import {
  floorHolderIn,
  interventionPayload,
  requireNoPointOfOrder,
  requireUnderDiscussion,
  setInterventionState,
} from "./floor.js";
import { isOwnIntervention, mayRequestFloor } from "./speakers-list.policy.js";
import { SpeakersListClosed } from "./speakers-list.errors.js";
import { applyTransition, stageOf } from "./speakers-list.rules.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";
import { type InterventionSubject, subjectOf } from "./intervention-subject.js";

const { STATEMENT, POINT_OF_ORDER } = InterventionKind;
const { QUEUED, SPEAKING, PAUSED, WITHDRAWN } = InterventionState;

/** Lets delegations request the floor and withdraw their requests. */
export class FloorRequestService {
  constructor(private readonly transactions: Transactions) {}

  /** Puts a delegation on the speakers' list. A point of order interrupts the current speaker instead. */
  async request(viewer: Viewer, input: RequestFloorInput): Promise<Intervention> {
    const agendaItemId = requireId(input.agendaItemId);
    const [recommendationId, ballotId] = [optionalId(input.recommendationId), optionalId(input.ballotId)];
    const onBehalfOfId = optionalId(input.onBehalfOfId);
    const { kind } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, ...access } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      const { roundTable, admission } = access;
      const { seat, isByStaff } = await requireRequester(tx, access, kind, onBehalfOfId);
      const { delegationId } = seat;
      await requireListOpenFor(tx, item, kind);
      await requireNoOpenRequest(tx, item.id, delegationId, kind);
      if (kind !== POINT_OF_ORDER) await requireRoomOnLists(tx, item.roundTableId, delegationId);
      const id = uuidv7();
      if (isByStaff) await addEntry(tx, admission, SpokenEntryKind.FLOOR_REQUEST, { subjectId: id, delegationId });
      else await limitRate(tx, admission, "floorRequests", RATES.floorRequests);
      const subject = await subjectOf(tx, { roundTable, delegationId, item, kind, recommendationId, ballotId });
      const request = { id, seat, item, subject };
      return kind === POINT_OF_ORDER ? raisePointOfOrder(tx, request) : queue(tx, request);
    });
  }

  /** Withdraws a request, or a point of order without a ruling. Repeating it changes nothing. */
  async withdraw(viewer: Viewer, input: WithdrawRequestInput): Promise<Intervention> {
    const [id, onBehalfOfId] = [requireId(input.interventionId), optionalId(input.onBehalfOfId)];
    return this.transactions.run(viewer, async (tx) => {
      const { row: intervention, roundTable, admission } = await lockRow(tx, viewer, Intervention, id, "write");
      const { delegationId } = intervention;
      const isOwn = isOwnIntervention(admission, intervention) && !(admission.isPresiding && onBehalfOfId !== null);
      if (!isOwn && (onBehalfOfId === null || viewerRoleOf(admission) !== "STAFF"))
        refuseViewer(
          "PROPOSER_ONLY",
          "Only the delegation that made a request can withdraw it. The chair can skip it instead.",
        );
      if (onBehalfOfId !== null && onBehalfOfId !== delegationId)
        refuseInput("VALUES_CONFLICT", "onBehalfOfId", "This is the request of another delegation.");
      const { state, kind } = intervention;
      const isOpenPointOfOrder = kind === POINT_OF_ORDER && state === SPEAKING;
      const step = isOpenPointOfOrder ? { to: WITHDRAWN } : applyTransition(state, "withdraw");
      if ("refused" in step)
        return refuseState(
          "INTERVENTION_STATE",
          intervention,
          `The intervention is ${state}. It can only be withdrawn before it begins.`,
        );
      const key = { subjectId: id, delegationId };
      if ("stays" in step) {
        // The delegation may have been quicker to withdraw a slip of the staff, which must still leave an open record.
        if (isOwn || !(await findEntry(tx, key))) return intervention;
        requireNotOver(roundTable);
        requireItemNotOver(await tx.findOneByOrFail(AgendaItem, { id: intervention.agendaItemId }));
      }
      if (!isOwn) await takeBackEntry(tx, await requireEntry(tx, key));
      const withdrawn = "stays" in step ? intervention : await setInterventionState(tx, id, step.to);
      const topicId = withdrawn.roundTableId;
      const payload = interventionPayload(withdrawn);
      tx.publish(FloorRequestWithdrawnEvent, topicId, payload);
      return withdrawn;
    });
  }
}

/** Returns the seat of the delegate who asks. Staff who may take the attendance check in an absent one, as for a spoken vote. */
async function requireRequester(
  tx: Transaction,
  { roundTable, admission }: RoundTableAccess,
  kind: InterventionKind,
  onBehalfOfId: string | null,
): Promise<{ readonly seat: DelegateAtSeat; readonly isByStaff: boolean }> {
  // Whoever presides and names their own delegation asks for a colleague.
  const isByStaff =
    onBehalfOfId !== null && (admission.isPresiding || !isOwnIntervention(admission, { delegationId: onBehalfOfId }));
  if (isByStaff && viewerRoleOf(admission) !== "STAFF")
    refuseViewer("STAFF_ONLY", "Only the staff of the round table can request the floor for another delegation.");
  const seat = isByStaff ? await requireSpeakingDelegate(tx, roundTable, onBehalfOfId, SPEAKERS) : admission.seat;
  if (!seat || !mayRequestFloor(seat, kind))
    return refuseViewer(
      "MAY_NOT_REQUEST_FLOOR",
      "Only delegations with a seat here can request the floor. Advisers cannot, and observers only for statements and questions.",
    );
  requireOpen(roundTable);
  if (!isByStaff) await requireCheckedIn(tx, seat);
  else if (!(await isDelegationPresent(tx, roundTable.id, seat.delegationId))) {
    if (!mayPreside(admission)) refuseAbsent(seat.delegationId);
    await checkInDelegate(tx, seat);
  }
  return { seat, isByStaff };
}

const SPEAKERS = Object.values(DelegateFunction).filter((office) => office !== DelegateFunction.ADVISER);

async function queue(tx: Transaction, request: NewIntervention): Promise<Intervention> {
  const intervention = await insertIntervention(tx, request);
  tx.publish(FloorRequestedEvent, intervention.roundTableId, interventionPayload(intervention));
  return intervention;
}

async function raisePointOfOrder(tx: Transaction, request: NewIntervention): Promise<Intervention> {
  const { roundTableId } = request.item;
  await requireNoPointOfOrder(tx, roundTableId);
  const holder = await floorHolderIn(tx, roundTableId);
  const interrupted = holder?.state === SPEAKING ? await setInterventionState(tx, holder.id, PAUSED) : null;
  const interruptedId = interrupted?.id ?? null;
  await insertIntervention(tx, { ...request, subject: { ...request.subject, interruptedId } });
  const point = await setInterventionState(tx, request.id, SPEAKING);
  tx.publish(PointOfOrderRaisedEvent, roundTableId, { ...interventionPayload(point), interruptedId });
  return point;
}

/**
 * Checks whether an agenda item accepts requests of this kind. Statements and questions need an open list, which may be opened
 * before the item is discussed. All other kinds require that the item is under discussion.
 */
async function requireListOpenFor(tx: EntityManager, item: AgendaItem, kind: InterventionKind): Promise<void> {
  if (stageOf(kind) !== stageOf(STATEMENT)) return requireUnderDiscussion(item);
  if (item.state === AgendaItemState.CLOSED || item.state === AgendaItemState.DEFERRED)
    refuse(new AgendaItemNotUnderDiscussion(item.state), [item]);
  if (!(await settingsOf(tx, [item.id])).get(item.id)!.isOpen) refuse(new SpeakersListClosed(), [item]);
}

async function requireNoOpenRequest(
  tx: EntityManager,
  agendaItemId: string,
  delegationId: string,
  kind: InterventionKind,
): Promise<void> {
  const other = await tx.findOneBy(Intervention, { agendaItemId, delegationId, kind, endedAt: IsNull() });
  if (other)
    refuseState(
      "FLOOR_ALREADY_REQUESTED",
      other,
      `Your delegation already has a ${kind} on this item, which is ${other.state}.`,
    );
}

/** Counts the requests on all speakers' lists of the round table that have not ended. */
export async function requireRoomOnLists(tx: EntityManager, roundTableId: string, delegationId: string): Promise<void> {
  const [open]: { all: number; own: number }[] = await tx.query(
    `SELECT count(*)::int AS all, (count(*) FILTER (WHERE delegation_id = $2))::int AS own
     FROM intervention WHERE round_table_id = $1 AND ended_at IS NULL`,
    [roundTableId, delegationId],
  );
  const own = "A delegation can have {quota} open requests for the floor at a round table. Withdraw one first.";
  requireRoom("TOO_MANY_FLOOR_REQUESTS", open!.own, QUOTAS.floorRequestsOfDelegation, own);
  const all = "The speakers' lists of the round table have {quota} open requests. Try again when they are shorter.";
  requireRoom("TOO_MANY_FLOOR_REQUESTS", open!.all, QUOTAS.floorRequestsOfRoundTable, all);
}

interface NewIntervention {
  readonly id: string;
  readonly seat: DelegateAtSeat;
  readonly item: AgendaItem;
  readonly subject: InterventionSubject;
}

async function insertIntervention(
  tx: EntityManager,
  { id, seat, item, subject }: NewIntervention,
): Promise<Intervention> {
  const { delegationId, delegateId } = seat;
  const [row]: { number: number }[] = await tx.query(
    "SELECT coalesce(max(number), 0)::int + 1 AS number FROM intervention WHERE agenda_item_id = $1",
    [item.id],
  );
  const identity = { id, roundTableId: item.roundTableId, agendaItemId: item.id, number: row!.number };
  await tx.insert(Intervention, { ...identity, delegationId, delegateId, state: QUEUED, ...subject });
  return tx.findOneByOrFail(Intervention, { id });
}
