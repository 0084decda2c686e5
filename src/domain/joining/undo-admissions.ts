import { randomBytes } from "node:crypto";
import { IsNull } from "typeorm";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { REASONS } from "../error-reason.enums.js";
import { AccessCode } from "../identity/access-code.entity.js";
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
  for (const request of requests) if (request.isAdmitted) await undo(change, request);
  return requests.map((request) => Object.assign(request, { isAdmitted: false }));
}

async function undo(change: StructureChange, request: JoinRequest): Promise<void> {
  const { tx, viewer } = change;
  const { id, conferenceId, secretHash } = request;
  const person = await tx.findOneByOrFail(Participation, { id: request.participationId! });
  if (person.isSecretariat)
    refuseState("JOIN_REQUEST_GONE", "ADMITTED", "This person belongs to the secretariat now.", [person]);
  const delegate = await tx.findOneBy(Delegate, { participationId: person.id, withdrawnAt: IsNull() });
  await endFunctions(change, person);
  if (delegate) {
    const { delegationId } = delegate;
    const isAlone = (await tx.countBy(Delegate, { delegationId, withdrawnAt: IsNull() })) === 1;
    if (request.hasAddedDelegation && isAlone) await withdrawDelegation(change, { delegationId, dryRun: false });
    else await withdrawDelegate(tx, viewer, delegate);
  }
  await endAccess(change, [person]);
  // The revoked code stays on record, but gives up the secret for the next admission.
  await tx.update(AccessCode, { codeHash: secretHash }, { codeHash: randomBytes(32) });
  const expiresAt = (): string => `now() + interval '${JOINING_LIMITS.requestHours} hours'`;
  await tx.update(JoinRequest, id, { isAdmitted: false, hasAddedDelegation: false, expiresAt });
  tx.publish(JoinAdmissionUndoneEvent, conferenceId, { accountId: person.accountId });
}
