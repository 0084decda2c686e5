import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { DataRejected } from "../../platform/database/batch-insert.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { holdStructure, lockConference } from "../conference/lock-conference.js";
import { keepAccessEnded } from "../conference/access/people-without-function.js";
import { Participation } from "../conference/participation.entity.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { readAddress } from "../conference/contacts/address.rules.js";
import { lockContacts } from "../conference/contacts/lock-contacts.js";
import { storeContacts } from "../conference/contacts/store-contacts.js";
import { refuseInput } from "../refusals.js";
import { acquireRoundTableLock } from "../round-table/access.js";
import { requireNoStaff } from "../round-table/require-no-staff.js";
import { EnrolmentHasProblems } from "./accreditation.errors.js";
import { DelegateAddedEvent, DelegateFunctionChangedEvent, HeadHandedOverEvent } from "./accreditation.events.js";
import type { EnrolDelegatesInput } from "./accreditation.inputs.js";
import { correctNames } from "./correct-names.js";
import { requireRoomForDelegates } from "./delegate-quota.js";
import { requireSecretariat } from "./delegation-access.js";
import type { DelegationRoster, PlannedRow } from "./enrolment-rows.rules.js";
import { HEAD, MOST_ROWS, planEnrolment } from "./enrolment.rules.js";
import { problemOf } from "./enrolment-problems.rules.js";
import { EnrolmentRow } from "./enrolment.types.js";
import { type AddedDelegate, writeEnrolment } from "./write-enrolment.js";
import { contactsOf, delegationsOf, holdersOf, rostersOf, roundTablesOf } from "./delegation-rosters.js";
import { replacedName, setsExternalId } from "./external-ids.rules.js";
import { delegationFinder } from "./find-delegations.rules.js";

/** A dry run of more lines only checks them: writing them would hold up votes for seconds. */
const MOST_TRIED_ROWS = 500;

/** Enrols delegates from a list: adds new people and changes functions and names, but removes nobody. */
export class EnrolmentService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
  ) {}

  /**
   * Applies all lines of the list, or none if one has a problem, and returns what each line changed. Repeating it changes
   * nothing. A dry run applies all lines without problems, rolls back, and returns the same. Until then, votes at the round
   * tables of the delegations wait, as they do for the real enrolment: about a tenth of a second for 500 lines.
   */
  async enrol(viewer: Viewer, list: EnrolDelegatesInput): Promise<EnrolmentRow[]> {
    const id = requireId(list.conferenceId);
    if (list.dryRun) return this.transactions.dryRun(viewer, (tx) => this.enrolIn(tx, viewer, id, list));
    return this.transactions.run(viewer, (tx) => this.enrolIn(tx, viewer, id, list));
  }

  private async enrolIn(
    tx: Transaction,
    viewer: Viewer,
    id: string,
    { rows, dryRun }: EnrolDelegatesInput,
  ): Promise<EnrolmentRow[]> {
    await requireSecretariat(tx, viewer, id);
    if (rows.length < 1 || rows.length > MOST_ROWS)
      refuseInput("VALUE_OUT_OF_RANGE", "rows", `Send 1 to ${MOST_ROWS} lines.`);
    await holdStructure(tx, id);
    const externalIds = rows.flatMap(({ externalId }) => externalId ?? []);
    // As in a correction or an anonymisation, which must not overlap with a change of names or external ids.
    if (externalIds.length > 0) await lockConference(tx, viewer, id, "Enrolling delegates");
    const delegations = await delegationsOf(tx, id);
    const find = delegationFinder(delegations);
    const delegationIds = [...new Set(rows.flatMap(({ country }) => find(country).found.map((one) => one.id)))];
    // This also refuses API tokens, before a problem of a line could tell them whose an address is.
    const hasContacts = rows.some(({ email, language }) => email != null || language != null);
    if (hasContacts) await lockContacts(tx, id);
    const isWritten = !dryRun || rows.length <= MOST_TRIED_ROWS;
    const roundTables = isWritten ? await this.lock(tx, viewer, id, delegationIds) : null;
    const addresses = rows.flatMap(({ email }) => readAddress(email ?? "") ?? []);
    const contacts = hasContacts ? await contactsOf(tx, id, delegationIds, addresses) : [];
    const rosters = await rostersOf(tx, delegations, delegationIds);
    const planned = planEnrolment(rows, rosters, contacts, await holdersOf(tx, id, externalIds));
    const valid = planned.filter((row) => !row.problem);
    if (!dryRun && valid.length < planned.length)
      refuse(new EnrolmentHasProblems(planned.map((row) => new EnrolmentRow(row))));
    if (viewer.apiToken) await requireNoIdForStaff(tx, valid);
    await requireRoomForDelegates(tx, id, valid.filter(({ member }) => !member).length);
    if (!roundTables) return planned.map((row) => new EnrolmentRow(row));
    const returning = valid.flatMap(({ member, former }) => (!member && former ? former.participationId : []));
    if (viewer.apiToken) await keepAccessEnded(tx, this.codes, returning);
    const added = await writeEnrolment(tx, id, valid).catch((error: unknown) => refuseRejected(error, planned, valid));
    const contactChanges = valid.flatMap((row) =>
      row.contact ? { participationId: (row.member ?? added.get(row)!).participationId, ...row.contact.after } : [],
    );
    await storeContacts(tx, this.codes, id, contactChanges);
    for (const [roster, own] of Map.groupBy(valid, (row) => row.delegation!))
      publishEnrolment(tx, [id, ...(roundTables.get(roster.id) ?? [])], roster, own, added);
    await correctListedNames(tx, viewer, valid);
    // After a dry run, the added delegates do not exist.
    return planned.map((row) => new EnrolmentRow(row, dryRun ? undefined : added.get(row)?.delegateId));
  }

  /**
   * Locks the round tables, the delegations, the viewer's participation and those of former members, each in ascending order.
   * All mutations of delegations use this order. Returns the ids of the round tables by delegation.
   */
  private async lock(
    tx: EntityManager,
    viewer: Viewer,
    conferenceId: string,
    delegationIds: readonly string[],
  ): Promise<ReadonlyMap<string, readonly string[]>> {
    const roundTables = await roundTablesOf(tx, delegationIds);
    for (const roundTableId of [...new Set([...roundTables.values()].flat())].sort())
      await acquireRoundTableLock(tx, roundTableId, "write");
    await tx.query("SELECT FROM delegation WHERE id = ANY($1) ORDER BY id FOR UPDATE", [delegationIds]);
    await requireSecretariat(tx, viewer, conferenceId, "lock");
    await tx.query(
      `SELECT FROM participation WHERE id IN (SELECT participation_id FROM delegate WHERE delegation_id = ANY($1) AND withdrawn_at IS NOT NULL)
       ORDER BY id FOR UPDATE`,
      [delegationIds],
    );
    return roundTables;
  }
}

/** An external id may become the subject with which a person signs in, so a program must not choose it for the staff. */
async function requireNoIdForStaff(tx: EntityManager, rows: readonly PlannedRow[]): Promise<void> {
  const ids = rows.filter(setsExternalId).map((row) => (row.member ?? row.former)!.participationId);
  await requireNoStaff(tx, ids, "The secretariat must give this person the id with setExternalId.");
}

async function correctListedNames(tx: Transaction, { accountId }: Viewer, rows: readonly PlannedRow[]): Promise<void> {
  const corrected = rows.filter((row) => replacedName(row) !== null);
  if (corrected.length === 0) return;
  const names = new Map(corrected.map((row) => [(row.member ?? row.former)!.participationId, row.name]));
  await correctNames(tx, await tx.findOneByOrFail(Participation, { accountId }), names);
}

/** Marks the line that the database did not accept. Throws other errors. */
function refuseRejected(error: unknown, planned: readonly PlannedRow[], written: readonly PlannedRow[]): never {
  if (!(error instanceof DataRejected)) throw error;
  const problem = problemOf("NAME_INVALID", error.message);
  const marked = planned.map((row) =>
    row === written[error.path[0] as number] ? { ...row, action: "PROBLEM" as const, problem } : row,
  );
  return refuse(new EnrolmentHasProblems(marked.map((row) => new EnrolmentRow(row))));
}

/** Publishes the events for one delegation: the same that the mutations for single delegates would publish. */
function publishEnrolment(
  tx: Transaction,
  topicIds: readonly string[],
  roster: DelegationRoster,
  own: readonly PlannedRow[],
  added: ReadonlyMap<PlannedRow, AddedDelegate>,
): void {
  const idOf = (row: PlannedRow): string => row.member?.delegateId ?? added.get(row)!.delegateId;
  const currentHead = roster.members.find((one) => one.function === HEAD);
  const newHead = own.find((row) => row.function === HEAD && row.member?.function !== HEAD);
  const isHandedOver = newHead !== undefined && currentHead !== undefined;
  for (const row of own) {
    const delegate = added.get(row);
    if (!delegate) continue;
    const options = delegate.existingAccountId ? { rechecks: [delegate.existingAccountId] } : {};
    tx.publish(DelegateAddedEvent, topicIds, { delegationId: roster.id, delegateId: delegate.delegateId }, options);
  }
  if (isHandedOver) {
    const payload = { delegationId: roster.id, delegateId: idOf(newHead), previousId: currentHead.delegateId };
    tx.publish(HeadHandedOverEvent, topicIds, payload);
  }
  for (const row of own) {
    if (row.action !== "CHANGE_FUNCTION" || (row === newHead && isHandedOver)) continue;
    // HEAD_HANDED_OVER has already made the previous head an alternate.
    const before = row.member === currentHead && isHandedOver ? DelegateFunction.ALTERNATE : row.member!.function;
    if (before === row.function) continue;
    const change = { before: before as DelegateFunction, function: row.function as DelegateFunction };
    tx.publish(DelegateFunctionChangedEvent, topicIds, { delegationId: roster.id, delegateId: idOf(row), ...change });
  }
}
