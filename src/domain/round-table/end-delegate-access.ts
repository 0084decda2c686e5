import { IsNull } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { AccessCodesRevokedEvent } from "../conference/conference.events.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Participation } from "../conference/participation.entity.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import { lockAccounts } from "../identity/lock-accounts.js";
import { refuseViewer } from "../refusals.js";
import { requireNoStaff } from "./require-no-staff.js";

/** Revokes the access codes of a former delegate. Throws `NotEntitled` if the person needs them for something else. */
export async function endDelegateAccess(tx: Transaction, codes: AccessCodeService, id: string): Promise<void> {
  // The lock waits for appointments and delegates of this person that are being inserted.
  const person = await tx.findOneOrFail(Participation, { where: { id }, lock: { mode: "pessimistic_write" } });
  await requireNoStaff(
    tx,
    [id],
    "Withdraw the person without endAccess, or have the secretariat use removeStaff first.",
  );
  const place = await tx.findOneBy(Delegate, { participationId: id, withdrawnAt: IsNull() });
  if (place)
    refuseViewer("PERSON_HAS_DELEGATION", "The person is in a delegation again. Withdraw that delegate.", [place]);
  const { accountId, conferenceId } = person;
  await lockAccounts(tx, [accountId]);
  if ((await codes.revokeAll(tx, [accountId])).length > 0)
    tx.publish(AccessCodesRevokedEvent, conferenceId, { accountId });
}
