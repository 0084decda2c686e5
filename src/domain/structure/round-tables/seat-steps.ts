import type { Transaction } from "../../../event-log/transactions.js";
import { type Delegation, DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { isAccredited, mayVote } from "../../conference/delegations/delegation.policy.js";
import { type Attendance, countQuorum, type QuorumCount } from "../../conference/rule-sets/quorum.rules.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { presentDelegationsOf } from "../../round-table/quorum-status.js";
import { publishQuorumChange } from "../../round-table/round-table.events.js";
import type { QuorumBefore } from "../affected-round-tables.js";
import type { StructureChange } from "../structure-change.js";
import { SeatsChangedEvent } from "../structure.events.js";

/** The part of a change of seats that one event reports. */
interface SeatStep {
  readonly seatedIds: string[];
  readonly unseatedIds: string[];
  readonly quorumBefore: QuorumCount;
  readonly quorum: QuorumCount;
}

/** The accounts that a round table admits, each with the id of its delegation. */
type Admitted = ReadonlyMap<string, string | null>;

/** The event of each step ends or rechecks the subscriptions of the people whom it concerns. */
export function publishSeatSteps(
  tx: Transaction,
  roundTableId: string,
  steps: readonly SeatStep[],
  before: Admitted,
  after: Admitted,
): void {
  const people = new Map([...before, ...after]);
  const accountsOf = Map.groupBy([...people.keys()], (accountId) => people.get(accountId));
  for (const { seatedIds, unseatedIds, quorumBefore, quorum } of steps) {
    const concerned = [...seatedIds, ...unseatedIds].flatMap((id) => accountsOf.get(id) ?? []);
    const revokes = concerned.filter((accountId) => !after.has(accountId));
    // People who are also appointed here stay, perhaps in another role.
    const rechecks = concerned.filter((accountId) => after.has(accountId));
    tx.publish(SeatsChangedEvent, roundTableId, { seatedIds, unseatedIds, quorum }, { revokes, rechecks });
    publishQuorumChange(tx, roundTableId, quorumBefore, quorum);
  }
}

/** Returns a step for each of these seats, by the id of the round table. Call it before they end. */
export async function stepsOfLeaving(
  { tx, conference }: StructureChange,
  before: QuorumBefore,
  seats: readonly { readonly roundTableId: string; readonly delegation: Delegation }[],
): Promise<Map<string, SeatStep[]>> {
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  const present = await presentDelegationsOf(tx, [...before.keys()]);
  const stepsAt = new Map<string, SeatStep[]>();
  for (const [id, own] of Map.groupBy(seats, ({ roundTableId }) => roundTableId)) {
    let { attendance, quorum } = before.get(id)!;
    const steps: SeatStep[] = [];
    for (const { delegation } of own) {
      const quorumBefore = quorum;
      attendance = withoutSeat(attendance, delegation, present.get(id)!.has(delegation.id));
      quorum = countQuorum(rules.quorum, attendance);
      steps.push({ seatedIds: [], unseatedIds: [delegation.id], quorumBefore, quorum });
    }
    stepsAt.set(id, steps);
  }
  return stepsAt;
}

function withoutSeat(attendance: Attendance, delegation: Delegation, isPresent: boolean): Attendance {
  if (delegation.kind !== DelegationKind.MEMBER) return attendance;
  return {
    members: attendance.members - 1,
    present: attendance.present - Number(isPresent),
    accredited: attendance.accredited - Number(isAccredited(delegation)),
    accreditedPresent: attendance.accreditedPresent - Number(isPresent && isAccredited(delegation)),
    entitledPresent: attendance.entitledPresent - Number(isPresent && mayVote(delegation)),
  };
}
