import type { EntityManager } from "typeorm";
import type { EventOptions } from "../../../event-log/journal.js";
import type { Transaction } from "../../../event-log/transactions.js";
import { columnsOf, queryPrepared, toEntity } from "../../../platform/database/prepared-statements.js";
import type { Written } from "../../../platform/database/written.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import type { Outcome } from "../../../platform/kernel/batch-queue.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { outcomeOf, refuse } from "../../../platform/kernel/refusal.js";
import { dayOf } from "../../conference/clock-times.rules.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { ACCREDITED_DELEGATION, ENTITLED_DELEGATION } from "../../conference/delegations/delegation.policy.js";
import { RATE_MINUTES, RATES } from "../../quotas.rules.js";
import { refuseViewer, requireRoom } from "../../refusals.js";
import { acquireRoundTableLock, requireNotOver } from "../access.js";
import { admissionsOf } from "../admission.policy.js";
import type { PresenceRecord, PresenceSource } from "./presence-record.entity.js";
import { type QuorumStatus, quorumStatusOf, withDelegation } from "../quorum-status.js";
import type { RoundTable, RoundTableState } from "../round-table.entity.js";
import { DelegateCheckedInEvent, DelegateCheckedOutEvent, publishQuorumChange } from "../round-table.events.js";
import { Seat } from "../seats/seat.entity.js";

/** A check-in or check-out that a person sent and that is not checked yet. */
export interface PresenceRequest {
  readonly accountId: string;
  readonly isCheckIn: boolean;
}

/** A check-in or check-out that changes the state of a delegate and is not recorded yet. */
interface PresenceChange extends PresenceRequest {
  readonly delegate: SeatedDelegate;
  readonly number: number;
  /** Whether it takes the place of a check-in of an earlier day, which then needs a check-out. */
  readonly isRenewal: boolean;
  /** Whether the delegation was present before, and whether it is present after the change. */
  readonly wasPresent: boolean;
  readonly isPresent: boolean;
}

/**
 * Records a batch of queued check-ins and check-outs at one round table in a single transaction. Each is checked
 * separately, in the order of the requests, and publishes its own event with the attendance after it. Returns one
 * outcome for each request, in the same order.
 */
export async function recordPresence(
  tx: Transaction,
  roundTableId: string,
  requests: readonly PresenceRequest[],
): Promise<Outcome<Seat>[]> {
  const people = await lockAndReadPeople(
    tx,
    roundTableId,
    requests.map(({ accountId }) => accountId),
  );
  const changes: PresenceChange[] = [];
  const outcomes = requests.map((request) =>
    outcomeOf(() => checkRequest(people.get(request.accountId), request, changes)),
  );
  if (changes.length === 0) return outcomes;
  let status = await quorumStatusOf(tx, roundTableId);
  for (const { accountId: by, isCheckIn, delegate, wasPresent, isPresent } of changes) {
    const before = status;
    if (wasPresent !== isPresent) status = withDelegation(status, delegate, isPresent ? 1 : -1);
    publishPresence(tx, delegate.seat, { isCheckIn, isPresent }, before, status, { by });
  }
  await insertPresenceRecords(tx, "SELF", changes.flatMap(recordsOf));
  return outcomes;
}

/** Checks one request. If it changes the state of the delegate, adds the change to `changes`. */
function checkRequest(person: AdmittedPerson | undefined, request: PresenceRequest, changes: PresenceChange[]): Seat {
  const delegate = requireDelegate(person);
  const { seat, delegateId, newestNumbers } = delegate;
  const newest = newestNumbers.get(delegateId) ?? 0;
  const wasPresent = [...newestNumbers.values()].some(isCheckedIn);
  let isPresent = wasPresent;
  const isRenewal = request.isCheckIn && isCheckedIn(newest) && newest === delegate.earlyNumber;
  if (isRenewal || isCheckedIn(newest) !== request.isCheckIn) {
    const message = `A person can check in {quota} times in ${RATE_MINUTES} minutes. Try again later.`;
    if (request.isCheckIn) requireRoom("TOO_FREQUENT", delegate.recentCheckIns, RATES.checkIns, message);
    const number = newest + (isRenewal ? 2 : 1);
    newestNumbers.set(delegateId, number);
    isPresent = [...newestNumbers.values()].some(isCheckedIn);
    changes.push({ ...request, delegate, number, isRenewal, wasPresent, isPresent });
  }
  return Object.assign(new Seat(), seat, { isPresentAfterMutation: isPresent });
}

function requireDelegate(person: AdmittedPerson | undefined): SeatedDelegate {
  if (!person) return refuse(new NotFound());
  if (!person.delegate)
    return refuseViewer(
      "DELEGATIONS_ONLY",
      "Only delegates of a delegation with a seat here can check in. Other participants need not check in.",
    );
  requireNotOver(person.roundTable);
  return person.delegate;
}

/** Whether a delegate with this newest record is checked in. */
const isCheckedIn = (newestNumber: number): boolean => newestNumber % 2 === 1;

interface AdmittedPerson {
  readonly roundTable: Pick<RoundTable, "id" | "state"> & { readonly isConferenceClosed: boolean };
  /** Null for people who are not delegates of a delegation with a seat at the round table. */
  readonly delegate: SeatedDelegate | null;
}

interface SeatedDelegate {
  readonly seat: Seat;
  readonly delegateId: string;
  /** Whether the quorum counts the delegation: observers are not members. */
  readonly isMember: boolean;
  readonly isAccredited: boolean;
  readonly isEntitled: boolean;
  /** The number of the delegate's newest stored record, if that is of an earlier day. */
  readonly earlyNumber: number | null;
  /** How often the delegate has checked in during the last `RATE_MINUTES`. */
  readonly recentCheckIns: number;
  /**
   * The number of the newest presence record of each delegate at the seat, by delegate id. All delegates of a seat share this
   * map, which `checkRequest` keeps up to date.
   */
  readonly newestNumbers: Map<string, number>;
}

const admissionsHere = admissionsOf("t.id = $1 AND p.account_id = ANY($2::uuid[])");

const peopleStatement = (seatColumns: string): string => `
  SELECT a.account_id, a.delegate_id, t.state, ${seatColumns}, ${ACCREDITED_DELEGATION} AS is_accredited,
         ${ENTITLED_DELEGATION} AS is_entitled, now() AS now, (SELECT time_zone FROM conference WHERE id = t.conference_id),
         (SELECT at FROM presence_record WHERE seat_id = s.id AND delegate_id = a.delegate_id ORDER BY number DESC LIMIT 1) AS newest_at,
         (SELECT state = 'CLOSED' FROM conference WHERE id = t.conference_id) AS is_conference_closed,
         (SELECT json_object_agg(delegate_id, newest) FROM (
            SELECT delegate_id, max(number) AS newest FROM presence_record WHERE seat_id = s.id GROUP BY delegate_id) p) AS newest_numbers,
         (SELECT count(*)::int FROM presence_record WHERE seat_id = s.id AND delegate_id = a.delegate_id
            AND number % 2 = 1 AND source = 'SELF' AND at > now() - interval '${RATE_MINUTES} minutes') AS recent_check_ins
  FROM (${admissionsHere}) a
  JOIN round_table t ON t.id = a.round_table_id
  LEFT JOIN seat s ON s.id = a.seat_id
  LEFT JOIN delegation d ON d.id = s.delegation_id`;

interface PersonRow {
  account_id: string;
  delegate_id: string | null;
  state: RoundTableState;
  is_conference_closed: boolean;
  /** The id of the seat. */
  id: string | null;
  is_accredited: boolean | null;
  is_entitled: boolean | null;
  now: Date;
  time_zone: string;
  newest_at: Date | null;
  newest_numbers: Record<string, number> | null;
  recent_check_ins: number;
}

/**
 * Takes the write lock of the round table, which keeps its attendance stable until the end of the transaction, and
 * returns the people who are admitted, by account id. If there are none, takes no lock.
 */
async function lockAndReadPeople(
  tx: EntityManager,
  roundTableId: string,
  accountIds: readonly string[],
): Promise<Map<string, AdmittedPerson>> {
  const values = [roundTableId, accountIds];
  const admitted = await queryPrepared(tx, "find_admitted_person", `${admissionsHere} LIMIT 1`, values);
  if (admitted.length === 0) return new Map();
  await acquireRoundTableLock(tx, roundTableId, "write");
  const statement = peopleStatement(columnsOf(tx, Seat, "s"));
  const rows = await queryPrepared<PersonRow>(tx, "read_people_at_round_table", statement, values);
  const bySeat = new Map<string, Map<string, number>>();
  return new Map(
    rows.map((row): [string, AdmittedPerson] => {
      const { account_id: accountId, delegate_id: delegateId, id: seatId, state } = row;
      const roundTable = { id: roundTableId, state, isConferenceClosed: row.is_conference_closed };
      if (!seatId || !delegateId) return [accountId, { roundTable, delegate: null }];
      const newestNumbers = bySeat.get(seatId) ?? new Map(Object.entries(row.newest_numbers ?? {}));
      bySeat.set(seatId, newestNumbers);
      const seat = toEntity(tx, Seat, row);
      const isMember = seat.delegationKind === DelegationKind.MEMBER;
      const isAccredited = row.is_accredited === true;
      const isEarly = row.newest_at !== null && dayOf(row.newest_at, row.time_zone) < dayOf(row.now, row.time_zone);
      const delegate = {
        seat,
        delegateId,
        isMember,
        isAccredited,
        isEntitled: row.is_entitled === true,
        earlyNumber: isEarly ? newestNumbers.get(delegateId)! : null,
        recentCheckIns: row.recent_check_ins,
        newestNumbers,
      };
      return [accountId, { roundTable, delegate }];
    }),
  );
}

export type NewPresenceRecord = Written<
  PresenceRecord,
  "seatId" | "delegationId" | "delegateId" | "number" | "note" | "recordedBy"
>;

function recordsOf({ accountId: recordedBy, delegate, number, isRenewal }: PresenceChange): NewPresenceRecord[] {
  const { seat, delegateId } = delegate;
  const record = { seatId: seat.id, delegationId: seat.delegationId, delegateId, number, note: null, recordedBy };
  return isRenewal ? [{ ...record, number: number - 1 }, record] : [record];
}

/** Inserts presence records that have the same source in one statement. */
export async function insertPresenceRecords(
  tx: EntityManager,
  source: PresenceSource,
  records: readonly NewPresenceRecord[],
): Promise<void> {
  if (records.length === 0) return;
  await tx.query(
    `INSERT INTO presence_record (id, seat_id, delegation_id, delegate_id, number, note, recorded_by, source)
     SELECT *, $8 FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::int[], $6::text[], $7::uuid[])`,
    [
      records.map(() => uuidv7()),
      records.map((one) => one.seatId),
      records.map((one) => one.delegationId),
      records.map((one) => one.delegateId),
      records.map((one) => one.number),
      records.map((one) => one.note),
      records.map((one) => one.recordedBy),
      source,
    ],
  );
}

/**
 * Publishes a check-in or check-out: one event for the delegate and, if the quorum was reached or lost, one for the
 * quorum. `isPresent`: whether the delegation is present after it.
 */
export function publishPresence(
  tx: Transaction,
  { id: seatId, roundTableId: topicId }: Seat,
  { isCheckIn, isPresent }: { readonly isCheckIn: boolean; readonly isPresent: boolean },
  before: QuorumStatus,
  { attendance, quorum }: QuorumStatus,
  options: EventOptions = {},
): void {
  const kind = isCheckIn ? DelegateCheckedInEvent : DelegateCheckedOutEvent;
  const payload = { seatId, isPresent, present: attendance.present, quorum };
  tx.publish(kind, topicId, payload, options);
  publishQuorumChange(tx, topicId, before.quorum, quorum, options);
}
