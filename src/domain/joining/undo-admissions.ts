import { In, IsNull } from "typeorm";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Participation } from "../conference/participation.entity.js";
import type { Delegation } from "../conference/delegations/delegation.entity.js";
import { REASONS } from "../error-reason.enums.js";
import { releaseSecrets } from "../identity/write-access-codes.js";
import { lockContacts } from "../conference/contacts/lock-contacts.js";
import { forgetPeople } from "../personal-data/forget-people.js";
import { refuseState } from "../refusals.js";
import { withdrawDelegates } from "../round-table/attendance/withdraw-delegates.js";
import { revokeAccess, endFunctions } from "../structure/end-access.js";
import { requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import { withdrawDelegations } from "../structure/delegations/withdraw-delegation.js";
import { correctAttendance } from "./correct-attendance.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinAdmissionUndoneEvent } from "./joining.events.js";
import type { UndoJoinAdmissionsInput } from "./joining.inputs.js";
import { delegationFor, delegationsByIdentity } from "./joining.loaders.js";
import { JOINING_LIMITS } from "./joining.rules.js";
import { lockRequests } from "./lock-requests.js";

/** Ends what recent admissions have begun, and lets their requests wait again. What the people have done meanwhile stays. */
export async function undoAdmissions(change: StructureChange, input: UndoJoinAdmissionsInput): Promise<JoinRequest[]> {
  const { tx, conference } = change;
  const requests = await lockRequests(tx, conference.id, input);
  if (requests.length === 0) refuseState("JOIN_REQUEST_GONE", "ADMITTED", REASONS.JOIN_REQUEST_GONE);
  requireConferenceNotClosed(change);
  await lockContacts(tx, conference.id);
  // A delegation can go only after the people who came to it later.
  const inOrder = requests.toSorted((one, other) => Number(one.hasAddedDelegation) - Number(other.hasAddedDelegation));
  const admitted = inOrder.filter(({ isAdmitted }) => isAdmitted);
  if (admitted.length > 0) await undo(change, admitted);
  return tx.find(JoinRequest, {
    where: { id: In(requests.map(({ id }) => id)) },
    order: { askedAt: "ASC", id: "ASC" },
  });
}

/** Somebody who has only got a new device loses the access and the request, and keeps everything else. */
async function undo(change: StructureChange, requests: readonly JoinRequest[]): Promise<void> {
  const { tx, codes, actor, conference } = change;
  const ids = requests.map(({ participationId }) => participationId!);
  const byId = new Map((await tx.findBy(Participation, { id: In(ids) })).map((person) => [person.id, person]));
  const people = ids.map((id) => byId.get(id)!);
  const colleague = people.find(({ isSecretariat }) => isSecretariat);
  if (colleague)
    refuseState("JOIN_REQUEST_GONE", "ADMITTED", "This person belongs to the secretariat now.", [colleague]);
  const creating = requests.filter(({ isNewDevice }) => !isNewDevice);
  const created = creating.map(({ participationId }) => byId.get(participationId!)!);
  await endFunctions(change, created);
  const leave = (): Promise<void> => leaveDelegations(change, creating);
  const leaving = { participationId: In(created.map(({ id }) => id)), withdrawnAt: IsNull() };
  await correctAttendance(change, await tx.findBy(Delegate, leaving), leave);
  await revokeAccess(change, people);
  await releaseSecrets(
    tx,
    requests.map(({ secretHash }) => secretHash),
  );
  // Its typed name is gone. With that of the person, a stranger's request would look like the right one.
  await tx.delete(JoinRequest, { participationId: In(ids), isNewDevice: true });
  // The name goes back from the person to the request, so that a refusal leaves none.
  await tx.query(
    `UPDATE join_request r SET is_admitted = false, name = p.display_name, participation_id = NULL,
       has_added_delegation = false, expires_at = now() + make_interval(hours => $2)
     FROM participation p WHERE p.id = ANY($1) AND r.participation_id = p.id`,
    [ids, JOINING_LIMITS.requestHours],
  );
  for (const { accountId } of people) tx.publish(JoinAdmissionUndoneEvent, conference.id, { accountId });
  if (created.length > 0) await forgetPeople(tx, codes, actor, created);
}

/** A delegation goes with the person with whom it came, if nobody else is left in it. */
async function leaveDelegations(change: StructureChange, requests: readonly JoinRequest[]): Promise<void> {
  const { tx, conference } = change;
  const delegations = (await findIn(tx, delegationsByIdentity, conference.id))!;
  const delegates = await tx.findBy(Delegate, { conferenceId: conference.id, withdrawnAt: IsNull() });
  const delegateOf = new Map(delegates.map((delegate) => [delegate.participationId, delegate]));
  const sizes = new Map<string, number>();
  for (const { delegationId } of delegates) sizes.set(delegationId, (sizes.get(delegationId) ?? 0) + 1);
  const leavingAlone: string[] = [];
  const emptied: Delegation[] = [];
  for (const request of requests) {
    const delegate = delegateOf.get(request.participationId!);
    if (!delegate) continue;
    const remaining = sizes.get(delegate.delegationId)! - 1;
    sizes.set(delegate.delegationId, remaining);
    const added = request.hasAddedDelegation ? delegationFor(request, delegations) : undefined;
    if (added?.id === delegate.delegationId && remaining === 0) emptied.push(added);
    else leavingAlone.push(delegate.id);
  }
  await withdrawDelegates(tx, leavingAlone);
  await withdrawDelegations(change, emptied);
}
