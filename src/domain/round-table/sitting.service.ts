import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference, ConferenceState } from "../conference/conference.entity.js";
import { holdOwnStructure } from "../conference/lock-conference.js";
import { isMet, type QuorumCount } from "../conference/rule-sets/quorum.rules.js";
import { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import { REASONS } from "../error-reason.enums.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState } from "../refusals.js";
import { AgendaItem, AgendaItemState } from "./agenda-items/agenda-item.entity.js";
import { beginDay } from "./attendance/early-check-ins.js";
import { requireFuture } from "./future-time.js";
import { lockRoundTable, requireChair, requireNoOpenBallot } from "./access.js";
import { checkOutEverybody } from "./attendance/set-presence.js";
import { RoundTable, RoundTableKind, RoundTableState } from "./round-table.entity.js";
import { quorumStatusOf } from "./quorum-status.js";
import { QuorumNotMet } from "./round-table.errors.js";
import {
  RoundTableCancelledEvent,
  RoundTableClosedEvent,
  RoundTableOpenedEvent,
  RoundTableOpeningUndoneEvent,
  RoundTableResumedEvent,
  RoundTableSuspendedEvent,
} from "./round-table.events.js";

/** Runs when a round table becomes SUSPENDED, CLOSED or CANCELLED (`state`). Later modules use it. */
export type SittingEndHook = (tx: Transaction, roundTableId: string, state: RoundTableState) => Promise<void>;

const { SCHEDULED, OPEN, SUSPENDED, CLOSED, CANCELLED } = RoundTableState;
const NOW = (): string => "clock_timestamp()";

/**
 * The states of a round table: SCHEDULED ⇄ OPEN ⇄ SUSPENDED; OPEN → CLOSED; SCHEDULED → CANCELLED. The secretariat can
 * reopen a closed or cancelled one; see `reopenRoundTable()`.
 */
export class SittingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onSittingEnd: SittingEndHook = async () => undefined,
  ) {}

  open(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.change(viewer, id, SCHEDULED, async (tx, roundTable, by) => {
      const early = await beginDay(tx, roundTable, by);
      const lacking = await lackingQuorum(tx, roundTable);
      if (lacking) {
        const error = new QuorumNotMet(lacking.present, lacking.required, lacking.base);
        if (early > 0)
          error.message += ` Check-ins of earlier days do not count: ${early}. Repeat them with checkIn or callAttendance.`;
        refuse(error, [roundTable]);
      }
      return openSitting(tx, roundTable);
    });
  }

  /** Makes an open round table SCHEDULED again. Throws `InvalidState` if it has begun its work. */
  undoOpening(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.change(viewer, id, OPEN, async (tx, roundTable) => {
      await requireNoWorkDone(tx, roundTable);
      await endDiscussion(tx, roundTable);
      tx.publish(RoundTableOpeningUndoneEvent, roundTable.id, {});
      return setState(tx, roundTable, SCHEDULED);
    });
  }

  /** `resumesAt`: when the round table is expected to resume. `endsSitting`: checks out everybody. */
  suspend(viewer: Viewer, id: string, resumesAt: Date | null, endsSitting: boolean): Promise<RoundTable> {
    return this.change(viewer, id, OPEN, async (tx, roundTable) => {
      await requireFuture(tx, "resumesAt", resumesAt);
      await requireNoOpenBallot(tx, roundTable.id, roundTable.state);
      if (endsSitting) await checkOutEverybody(tx, roundTable.id);
      return suspendSitting(tx, roundTable, resumesAt, this.onSittingEnd);
    });
  }

  resume(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.change(viewer, id, SUSPENDED, async (tx, roundTable, by) => {
      requireNotSplit(roundTable);
      await requireConferenceInSession(tx, roundTable);
      await beginDay(tx, roundTable, by);
      return openSitting(tx, roundTable);
    });
  }

  /** Closes the round table and sets the agenda item under discussion to PENDING. Throws `InvalidState` if a ballot is open. */
  close(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.change(viewer, id, OPEN, async (tx, roundTable) => {
      await requireNoOpenBallot(tx, roundTable.id, roundTable.state);
      await endSitting(tx, roundTable, this.onSittingEnd);
      return { ...roundTable, state: CLOSED, resumesAt: null };
    });
  }

  /** Cancels a SCHEDULED round table. Its subscriptions complete with this event. */
  cancel(viewer: Viewer, id: string, reason: string): Promise<RoundTable> {
    const text = requireText("reason", reason, 500);
    return this.change(viewer, id, SCHEDULED, async (tx, roundTable) => {
      await this.onSittingEnd(tx, roundTable.id, CANCELLED);
      // The topic ends, so that its subscriptions complete.
      tx.publish(RoundTableCancelledEvent, roundTable.id, { reason: text }, { ends: true });
      return setState(tx, roundTable, CANCELLED);
    });
  }

  private async change(
    viewer: Viewer,
    roundTableId: string,
    from: RoundTableState,
    work: (tx: Transaction, roundTable: RoundTable, participationId: string) => Promise<RoundTable>,
  ): Promise<RoundTable> {
    const id = requireId(roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      // Opening and resuming check that the conference is in session. This lock keeps it from closing before the commit.
      if (from !== OPEN) await holdOwnStructure(tx, viewer);
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      requireChair(admission, "Running the sitting");
      if (roundTable.state !== from)
        refuseState(
          "ROUND_TABLE_STATE",
          roundTable,
          `The round table is ${roundTable.state}. It must be ${from} for this.`,
        );
      return work(tx, roundTable, admission.participationId);
    });
  }
}

/** Opens a SCHEDULED round table, or resumes a SUSPENDED one. The caller must have its exclusive lock. */
export function openSitting(tx: Transaction, roundTable: RoundTable): Promise<RoundTable> {
  tx.publish(roundTable.state === SCHEDULED ? RoundTableOpenedEvent : RoundTableResumedEvent, roundTable.id, {});
  return setState(tx, roundTable, OPEN);
}

/** Suspends an OPEN round table. The caller must have its exclusive lock, and have checked that no ballot is open. */
export async function suspendSitting(
  tx: Transaction,
  roundTable: RoundTable,
  resumesAt: Date | null,
  onSittingEnd: SittingEndHook,
): Promise<RoundTable> {
  await onSittingEnd(tx, roundTable.id, SUSPENDED);
  tx.publish(RoundTableSuspendedEvent, roundTable.id, {});
  return setState(tx, roundTable, SUSPENDED, resumesAt);
}

/**
 * Closes a round table whose work is done, also one that is suspended or was never opened. The caller must have its exclusive lock,
 * and have checked that no ballot is open.
 */
export async function endSitting(tx: Transaction, roundTable: RoundTable, onSittingEnd: SittingEndHook): Promise<void> {
  const { id, state } = roundTable;
  if (state === CLOSED || state === CANCELLED) return;
  await endDiscussion(tx, roundTable);
  await onSittingEnd(tx, id, CLOSED);
  await setState(tx, roundTable, CLOSED);
  tx.publish(RoundTableClosedEvent, id, {});
}

/** Throws `InvalidState` for a plenary whose regions are meeting. */
export function requireNotSplit(roundTable: RoundTable): void {
  const { id, kind, splitItemId } = roundTable;
  if (kind === RoundTableKind.PLENARY && splitItemId)
    refuseState("PLENARY_SPLIT", roundTable, REASONS.PLENARY_SPLIT, [{ id }, { id: splitItemId }]);
}

async function setState(
  tx: EntityManager,
  roundTable: RoundTable,
  state: RoundTableState,
  resumesAt: Date | null = null,
): Promise<RoundTable> {
  await tx.update(RoundTable, { id: roundTable.id }, { state, resumesAt, closedAt: state === CLOSED ? NOW : null });
  return { ...roundTable, state, resumesAt };
}

/** Makes the agenda item under discussion PENDING. */
async function endDiscussion(tx: EntityManager, { id: roundTableId }: RoundTable): Promise<void> {
  const { UNDER_DISCUSSION, PENDING } = AgendaItemState;
  await tx.update(AgendaItem, { roundTableId, state: UNDER_DISCUSSION }, { state: PENDING });
}

/** Throws `InvalidState` if the round table has had a ballot, a straw poll, a speaker, or an agenda item that was closed or deferred. */
async function requireNoWorkDone(tx: EntityManager, { id, state }: RoundTable): Promise<void> {
  const [row]: { happened: boolean }[] = await tx.query(
    `SELECT EXISTS (SELECT FROM ballot WHERE round_table_id = $1)
         OR EXISTS (SELECT FROM straw_poll WHERE round_table_id = $1)
         OR EXISTS (SELECT FROM intervention WHERE round_table_id = $1 AND coalesce(called_at, started_at) IS NOT NULL)
         OR EXISTS (SELECT FROM agenda_item WHERE round_table_id = $1 AND state IN ('CLOSED', 'DEFERRED')) AS happened`,
    [id],
  );
  if (row!.happened)
    refuseState("ROUND_TABLE_STATE", state, "The round table has begun its work. Suspend it instead.", [{ id }]);
}

/**
 * Returns the count if the rules require a quorum for opening a sitting and too few delegations are present. Throws
 * `InvalidState` unless the conference is in session. Needs `holdStructure()`.
 */
export async function lackingQuorum(tx: EntityManager, roundTable: RoundTable): Promise<QuorumCount | null> {
  const { ruleSetId } = await requireConferenceInSession(tx, roundTable);
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: ruleSetId });
  if (!rules.quorum.at.includes("OPEN_SITTING")) return null;
  const { quorum } = await quorumStatusOf(tx, roundTable.id);
  const count = { ...quorum, present: quorum.present + (quorum.withoutVote ?? 0) };
  return isMet(count) ? null : count;
}

async function requireConferenceInSession(tx: EntityManager, roundTable: RoundTable): Promise<Conference> {
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  if (conference.state !== ConferenceState.IN_SESSION)
    refuseState(
      "CONFERENCE_STATE",
      conference,
      `The conference is ${conference.state}. It must be IN_SESSION for this.`,
    );
  return conference;
}
