import { In, IsNull } from "typeorm";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { REASONS } from "../error-reason.enums.js";
import { releaseSecret } from "../identity/write-access-codes.js";
import { lockContacts } from "../mail/lock-contacts.js";
import { forgetPerson } from "../personal-data/forget-person.js";
import { refuseState } from "../refusals.js";
import { withdrawDelegate } from "../round-table/appointment.service.js";
import { endAccess, endFunctions } from "../structure/end-access.js";
import { requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import { withdrawDelegation } from "../structure/withdraw-delegation.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinAdmissionUndoneEvent } from "./joining.events.js";
import type { UndoJoinAdmissionsInput } from "./joining.inputs.js";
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
  for (const request of inOrder) if (request.isAdmitted) await undo(change, request);
  return tx.find(JoinRequest, {
    where: { id: In(requests.map(({ id }) => id)) },
    order: { askedAt: "ASC", id: "ASC" },
  });
}

/** The name goes back from the person to the request, so that a refusal leaves none. */
async function undo(change: StructureChange, request: JoinRequest): Promise<void> {
  const { tx, codes, actor } = change;
  const person = await tx.findOneByOrFail(Participation, { id: request.participationId! });
  if (person.isSecretariat)
    refuseState("JOIN_REQUEST_GONE", "ADMITTED", "This person belongs to the secretariat now.", [person]);
  await endFunctions(change, person);
  await leaveDelegation(change, request);
  await endAccess(change, [person]);
  await releaseSecret(tx, request.secretHash);
  await tx.update(JoinRequest, request.id, {
    isAdmitted: false,
    name: person.displayName,
    participationId: null,
    hasAddedDelegation: false,
    expiresAt: () => `now() + interval '${JOINING_LIMITS.requestHours} hours'`,
  });
  tx.publish(JoinAdmissionUndoneEvent, request.conferenceId, { accountId: person.accountId });
  await forgetPerson(tx, codes, actor, person);
}

async function leaveDelegation(change: StructureChange, request: JoinRequest): Promise<void> {
  const { tx, viewer } = change;
  const delegate = await tx.findOneBy(Delegate, { participationId: request.participationId!, withdrawnAt: IsNull() });
  if (!delegate) return;
  const { delegationId } = delegate;
  const goesWithPerson =
    request.hasAddedDelegation &&
    (await tx.existsBy(Delegation, { id: delegationId, countryCode: request.countryCode })) &&
    (await tx.countBy(Delegate, { delegationId, withdrawnAt: IsNull() })) === 1;
  if (goesWithPerson) await withdrawDelegation(change, { delegationId, dryRun: false });
  else await withdrawDelegate(tx, viewer, delegate);
}
