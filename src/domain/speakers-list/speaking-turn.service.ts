import type { EntityManager } from "typeorm";
import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { InvalidState, NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { isDelegationPresent, presentDelegationsOf } from "../round-table/quorum-status.js";
import { lockRow, requireChair, requireOpen, type RoundTableAccess } from "../round-table/access.js";
import { FloorTaken } from "../round-table/round-table.errors.js";
import { Intervention } from "./intervention.entity.js";
import {
  type InterventionPayload,
  PointOfOrderRuledEvent,
  SpeakerCalledEvent,
  SpeakerSkippedEvent,
  SpeakingTimeExtendedEvent,
  SpeechEndedEvent,
  SpeechPausedEvent,
  SpeechResumedEvent,
  SpeechStartedEvent,
} from "./speakers-list.events.js";
import { queuesOf } from "./speakers-queue.js";
import {
  floorHolderIn,
  interventionPayload,
  openBallotsIn,
  requireNoPointOfOrder,
  requireUnderDiscussion,
  setInterventionState,
} from "./floor.js";
import { restoreIntervention } from "./restore-intervention.js";
import { mayStartOrEnd } from "./speakers-list.policy.js";
import { applyTransition, stageOf, type Transition, TRANSITIONS } from "./speakers-list.rules.js";
import { MOST_SECONDS } from "./speakers-list.service.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";
import { ErrorReason } from "../error-reason.enums.js";
import type { CallSpeakerInput } from "./speaking-turn.inputs.js";

const { POINT_OF_ORDER } = InterventionKind;

/** Speaking turns: the chair calls a delegation, and no other delegation is called before its turn has ended. */
export class SpeakingTurnService {
  constructor(private readonly transactions: Transactions) {}

  /**
   * Calls the given intervention, or the next one on the list whose delegation is present. Calling an intervention again
   * changes nothing.
   */
  async call(viewer: Viewer, input: CallSpeakerInput): Promise<Intervention> {
    const itemId = requireId(input.agendaItemId);
    const wantedId = input.interventionId == null ? null : requireId(input.interventionId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, itemId, "write");
      requireChair(admission, "Calling speakers");
      const presentSpeakers = await presentSpeakersOn(tx, item);
      const id = wantedId ?? presentSpeakers[0]?.id;
      if (!id) return refuse(await nobodyToCall(tx, itemId));
      const wanted = await tx.findOneBy(Intervention, { id, agendaItemId: itemId });
      if (!wanted) return refuse(new NotFound());
      const step = applyTransition(wanted.state, "call");
      if ("stays" in step) return wanted;
      if ("refused" in step) return refuse(invalidTransition(wanted, "call"), [wanted]);
      requireUnderDiscussion(item);
      await requireFreeFloor(tx, { roundTable, admission });
      const holder = await floorHolderIn(tx, roundTable.id);
      if (holder) refuse(new FloorTaken(holder.state), [holder]);
      requireEarlierStagesDone(presentSpeakers, wanted);
      return this.changeState(tx, wanted, step.to, SpeakerCalledEvent);
    });
  }

  /** Starts the speaking time. The chair and the delegation that was called may do this. */
  start(viewer: Viewer, interventionId: string): Promise<Intervention> {
    return this.transition(viewer, interventionId, "start", SpeechStartedEvent, requireFreeFloor);
  }

  pause(viewer: Viewer, interventionId: string): Promise<Intervention> {
    return this.transition(viewer, interventionId, "pause", SpeechPausedEvent);
  }

  /** Lets a paused speaker continue. Throws `PointOfOrderPending` while a point of order waits for a ruling. */
  resume(viewer: Viewer, interventionId: string): Promise<Intervention> {
    return this.transition(viewer, interventionId, "resume", SpeechResumedEvent, requireFreeFloor);
  }

  /** Ends the turn. The chair and the speaker's delegation may do this. */
  end(viewer: Viewer, interventionId: string): Promise<Intervention> {
    return this.transition(viewer, interventionId, "end", SpeechEndedEvent);
  }

  /** Removes a waiting or called intervention from the list. An absent delegation keeps its place instead. */
  skip(viewer: Viewer, interventionId: string): Promise<Intervention> {
    return this.transition(viewer, interventionId, "skip", SpeakerSkippedEvent);
  }

  /** Takes back a call, a skip or the end of a speech. Repeating it changes nothing. */
  async restore(viewer: Viewer, interventionId: string): Promise<Intervention> {
    const id = requireId(interventionId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: intervention, roundTable, admission } = await lockRow(tx, viewer, Intervention, id, "write");
      requireChair(admission, "Restoring an intervention");
      requireOpen(roundTable);
      return restoreIntervention(tx, admission, intervention);
    });
  }

  /** Adds seconds to the time limit of an intervention that has not ended. Throws `InvalidState` if it has no limit. */
  async extend(viewer: Viewer, interventionId: string, seconds: number): Promise<Intervention> {
    const id = requireId(interventionId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: intervention, roundTable, admission } = await lockRow(tx, viewer, Intervention, id, "write");
      requireChair(admission, "Extending the time");
      if (seconds < 1 || seconds > MOST_SECONDS)
        refuseInput("VALUE_OUT_OF_RANGE", "seconds", `seconds must be 1 to ${MOST_SECONDS}.`);
      const { state, endedAt, secondsAllotted: before } = intervention;
      if (endedAt || before === null)
        return refuseState(
          "INTERVENTION_STATE",
          state,
          endedAt ? `The intervention is already ${state}.` : "The intervention has no time limit.",
          [intervention],
        );
      await tx.update(Intervention, { id }, { secondsAllotted: before + seconds });
      const payload = { ...interventionPayload(intervention), seconds };
      tx.publish(SpeakingTimeExtendedEvent, roundTable.id, payload);
      return tx.findOneByOrFail(Intervention, { id });
    });
  }

  /** Records the chair's ruling on a point of order. The interrupted speaker stays paused until the chair calls `resume`. */
  async rule(viewer: Viewer, interventionId: string, isUpheld: boolean, text: string): Promise<Intervention> {
    const id = requireId(interventionId);
    const ruling = requireText("ruling", text, 1_000);
    return this.transactions.run(viewer, async (tx) => {
      const { row: intervention, admission } = await lockRow(tx, viewer, Intervention, id, "write");
      requireChair(admission, "Ruling on a point of order");
      const { kind, state } = intervention;
      if (intervention.isUpheld === isUpheld && intervention.ruling === ruling) return intervention;
      if (kind !== POINT_OF_ORDER || state !== InterventionState.SPEAKING)
        refuseState("INTERVENTION_STATE", state, "This is not a point of order that waits for a ruling.", [
          intervention,
        ]);
      await tx.update(Intervention, { id }, { isUpheld, ruling });
      const ruled = await setInterventionState(tx, id, InterventionState.DONE);
      tx.publish(PointOfOrderRuledEvent, ruled.roundTableId, { ...interventionPayload(ruled), isUpheld, ruling });
      return ruled;
    });
  }

  private async transition(
    viewer: Viewer,
    interventionId: string,
    transition: Transition,
    kind: EventClass<InterventionPayload>,
    check: (tx: EntityManager, access: RoundTableAccess) => Promise<void> = async () => undefined,
  ): Promise<Intervention> {
    const id = requireId(interventionId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: intervention, ...access } = await lockRow(tx, viewer, Intervention, id, "write");
      const { admission } = access;
      if (transition !== "start" && transition !== "end")
        requireChair(admission, "Pausing, resuming and skipping speakers");
      else if (!mayStartOrEnd(admission, intervention))
        refuseViewer("SPEAKER_ONLY", "Only the chair and the delegation that was called can do this.");
      if (intervention.kind === POINT_OF_ORDER)
        refuseState("INTERVENTION_STATE", intervention, "This is a point of order. Use ruleOnPointOfOrder instead.");
      const { roundTableId, delegationId, endedAt } = intervention;
      const keepsPlace =
        transition === "skip" && !endedAt && !(await isDelegationPresent(tx, roundTableId, delegationId));
      const step = applyTransition(intervention.state, keepsPlace ? "passOver" : transition);
      if ("stays" in step) return intervention;
      if ("refused" in step) return refuse(invalidTransition(intervention, transition), [intervention]);
      await check(tx, access);
      return this.changeState(tx, intervention, step.to, kind);
    });
  }

  private async changeState(
    tx: Transaction,
    { id }: Intervention,
    to: InterventionState,
    kind: EventClass<InterventionPayload>,
  ): Promise<Intervention> {
    const changed = await setInterventionState(tx, id, to);
    tx.publish(kind, changed.roundTableId, interventionPayload(changed));
    return changed;
  }
}

function invalidTransition({ state }: Intervention, transition: Transition): InvalidState {
  return new InvalidState(
    ErrorReason.INTERVENTION_STATE,
    state,
    `The intervention is ${state}. It must be ${TRANSITIONS[transition].from.join(" or ")} for this.`,
  );
}

/** Throws unless the round table is open, no point of order waits for a ruling and no ballot is open. */
async function requireFreeFloor(tx: EntityManager, { roundTable }: RoundTableAccess): Promise<void> {
  requireOpen(roundTable);
  await requireNoPointOfOrder(tx, roundTable.id);
  const openBallots = await openBallotsIn(tx, roundTable.id);
  if (openBallots.length > 0)
    refuseState(
      "POINTS_OF_ORDER_ONLY",
      roundTable.state,
      "A ballot is open. Until it is closed, only points of order about the vote are allowed.",
      openBallots.map((id) => ({ id })),
    );
}

/** Returns the waiting interventions on an agenda item whose delegations are present, in the order of the list. */
async function presentSpeakersOn(tx: EntityManager, item: AgendaItem): Promise<Intervention[]> {
  const queue = (await queuesOf(tx, [item.id])).get(item.id)!;
  const waiting = await tx.findBy(Intervention, { agendaItemId: item.id, state: InterventionState.QUEUED });
  const present = (await presentDelegationsOf(tx, [item.roundTableId])).get(item.roundTableId)!;
  const byId = new Map(waiting.filter((one) => present.has(one.delegationId)).map((one) => [one.id, one]));
  return queue.flatMap(({ id }) => byId.get(id) ?? []);
}

async function nobodyToCall(tx: EntityManager, agendaItemId: string): Promise<InvalidState> {
  const absent = await tx.countBy(Intervention, { agendaItemId, state: InterventionState.QUEUED });
  if (absent === 0)
    return new InvalidState(ErrorReason.SPEAKERS_LIST_EMPTY, "EMPTY", "The speakers' list of this item is empty.");
  return new InvalidState(
    ErrorReason.SPEAKERS_ABSENT,
    "ALL_ABSENT",
    `All delegations on the speakers' list are absent (${absent}). Wait until one checks in, or call one by its interventionId if it is in the meeting room.`,
  );
}

/**
 * Throws `InvalidState` if the list has interventions of an earlier stage. The chair cannot call a reply before them. Those
 * of absent delegations do not count.
 */
function requireEarlierStagesDone(presentSpeakers: readonly Intervention[], { state, kind }: Intervention): void {
  const earlier = presentSpeakers.filter((one) => stageOf(one.kind) < stageOf(kind));
  if (earlier.length > 0)
    refuseState(
      "EARLIER_SPEAKERS_WAIT",
      state,
      `A ${kind} can only be called after all statements and replies that come before it have had their turn.`,
      earlier,
    );
}
