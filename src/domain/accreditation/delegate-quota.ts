import { type EntityManager, IsNull } from "typeorm";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { QUOTAS } from "../quotas.rules.js";
import { requireRoom } from "../refusals.js";

/** Refuses if the conference cannot have `added` more delegates. Changes of other delegations at the same moment are not counted. */
export async function requireRoomForDelegates(tx: EntityManager, conferenceId: string, added: number): Promise<void> {
  if (added === 0) return;
  const count = await tx.countBy(Delegate, { conferenceId, withdrawnAt: IsNull() });
  const message = `A conference can have {quota} delegates, and this one has ${count}.`;
  requireRoom("QUOTA_REACHED", count + added - 1, QUOTAS.delegatesOfConference, message);
}
