import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference, ConferenceState } from "../conference/conference.entity.js";
import { isMet } from "../conference/quorum.rules.js";
import { RuleSet } from "../conference/rule-set.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState } from "../refusals.js";
import { AgendaItem, AgendaItemState } from "./agenda-item.entity.js";
import { requireFuture } from "./future-time.js";
import { lockRoundTable, requireChair, requireNoOpenBallot } from "./access.js";
import { checkOutEverybody } from "./record-presence.js";
import { RoundTable, RoundTableState } from "./round-table.entity.js";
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

interface SittingChange {
  readonly from: readonly RoundTableState[];
  readonly to: RoundTableState;
  readonly publish: (tx: Transaction, roundTableId: string) => void;
  readonly resumesAt?: Date | null;
  readonly prepare?: (tx: Transaction, roundTable: RoundTable) => Promise<void>;
}

/** Runs when a round table becomes SUSPENDED, CLOSED or CANCELLED (`state`). Later modules use it. */
export type SittingEndHook = (tx: Transaction, roundTableId: string, state: RoundTableState) => Promise<void>;

const { SCHEDULED, OPEN, SUSPENDED, CLOSED, CANCELLED } = RoundTableState;
const NOW = (): string => "clock_timestamp()";

/**
 * The states of a round table: SCHEDULED ⇄ OPEN ⇄ SUSPENDED; OPEN → CLOSED; SCHEDULED → CANCELLED. The secretariat can
 * reopen a closed one; see `reopenRoundTable()`.
 */
export class SittingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onSittingEnd: SittingEndHook = async () => undefined,
  ) {}

  open(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.changeState(viewer, id, {
      from: [SCHEDULED],
      to: OPEN,
      publish: (tx, topicId) => tx.publish(RoundTableOpenedEvent, topicId, {}),
      prepare: async (tx, roundTable) =>
        requireQuorum(tx, roundTable, await requireConferenceInSession(tx, roundTable)),
    });
  }

  /** Makes an open round table SCHEDULED again. Throws `InvalidState` if it has begun its work. */
  undoOpening(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.changeState(viewer, id, {
      from: [OPEN],
      to: SCHEDULED,
      publish: (tx, topicId) => tx.publish(RoundTableOpeningUndoneEvent, topicId, {}),
      prepare: async (tx, roundTable) => {
        await requireNoWorkDone(tx, roundTable);
        await endDiscussion(tx, roundTable);
      },
    });
  }

  /** `resumesAt`: when the round table is expected to resume. `endsSitting`: checks out everybody. */
  suspend(viewer: Viewer, id: string, resumesAt: Date | null, endsSitting: boolean): Promise<RoundTable> {
    return this.changeState(viewer, id, {
      from: [OPEN],
      to: SUSPENDED,
      publish: (tx, topicId) => tx.publish(RoundTableSuspendedEvent, topicId, {}),
      resumesAt,
      prepare: async (tx, roundTable) => {
        await requireFuture(tx, "resumesAt", resumesAt);
        await requireNoOpenBallot(tx, roundTable.id, roundTable.state);
        if (endsSitting) await checkOutEverybody(tx, roundTable.id);
      },
    });
  }

  resume(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.changeState(viewer, id, {
      from: [SUSPENDED],
      to: OPEN,
      publish: (tx, topicId) => tx.publish(RoundTableResumedEvent, topicId, {}),
      prepare: async (tx, roundTable) => void (await requireConferenceInSession(tx, roundTable)),
    });
  }

  /** Closes the round table and sets the agenda item under discussion to PENDING. Throws `InvalidState` if a ballot is open. */
  close(viewer: Viewer, id: string): Promise<RoundTable> {
    return this.changeState(viewer, id, {
      from: [OPEN],
      to: CLOSED,
      publish: (tx, topicId) => tx.publish(RoundTableClosedEvent, topicId, {}),
      prepare: async (tx, roundTable) => {
        await requireNoOpenBallot(tx, roundTable.id, roundTable.state);
        await endDiscussion(tx, roundTable);
      },
    });
  }

  /** Cancels a SCHEDULED round table. Its subscriptions complete with this event. */
  cancel(viewer: Viewer, id: string, reason: string): Promise<RoundTable> {
    const text = requireText("reason", reason, 500);
    return this.changeState(viewer, id, {
      from: [SCHEDULED],
      to: CANCELLED,
      // The topic ends, so that its subscriptions complete.
      publish: (tx, topicId) => tx.publish(RoundTableCancelledEvent, topicId, { reason: text }, { ends: true }),
    });
  }

  private async changeState(viewer: Viewer, roundTableId: string, change: SittingChange): Promise<RoundTable> {
    const id = requireId(roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      requireChair(admission, "Running the sitting");
      if (!change.from.includes(roundTable.state))
        refuseState(
          "ROUND_TABLE_STATE",
          roundTable,
          `The round table is ${roundTable.state}. It must be ${change.from.join(" or ")} for this.`,
        );
      await change.prepare?.(tx, roundTable);
      const { to, resumesAt = null } = change;
      if (to === SUSPENDED || to === CLOSED || to === CANCELLED) await this.onSittingEnd(tx, id, to);
      await tx.update(RoundTable, { id }, { state: to, resumesAt, closedAt: to === CLOSED ? NOW : null });
      change.publish(tx, id);
      return { ...roundTable, state: to, resumesAt };
    });
  }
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
  await tx.update(RoundTable, { id }, { state: CLOSED, resumesAt: null, closedAt: NOW });
  tx.publish(RoundTableClosedEvent, id, {});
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

/** Throws `QuorumNotMet` if the rules require a quorum for opening a sitting and too few delegations are present. */
async function requireQuorum(tx: EntityManager, roundTable: RoundTable, { ruleSetId }: Conference): Promise<void> {
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: ruleSetId });
  if (!rules.quorum.at.includes("OPEN_SITTING")) return;
  const { quorum } = await quorumStatusOf(tx, roundTable.id);
  if (!isMet(quorum)) refuse(new QuorumNotMet(quorum.present, quorum.required, quorum.base), [roundTable]);
}

async function requireConferenceInSession(tx: EntityManager, roundTable: RoundTable): Promise<Conference> {
  const conference = await tx.findOneOrFail(Conference, {
    where: { id: roundTable.conferenceId },
    lock: { mode: "pessimistic_read" },
  });
  if (conference.state !== ConferenceState.IN_SESSION)
    refuseState(
      "CONFERENCE_STATE",
      conference,
      `The conference is ${conference.state}. It must be IN_SESSION for this.`,
    );
  return conference;
}
