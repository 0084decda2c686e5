import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { AccessCodeService } from "../../identity/access-code.service.js";
import { hasFunction } from "../../identity/functions.policy.js";
import { lockAccounts } from "../../identity/lock-accounts.js";
import { AccessCodesRevokedEvent } from "../conference.events.js";
import type { Participation } from "../participation.entity.js";

type Person = Pick<Participation, "id" | "accountId" | "conferenceId" | "displayName">;

/** Returns those of these participations whose access has ended with their last function. */
export function peopleWithoutFunction(tx: EntityManager, ids: readonly string[]): Promise<Person[]> {
  return tx.query(
    `SELECT id, account_id AS "accountId", conference_id AS "conferenceId", display_name AS "displayName"
     FROM participation p WHERE id = ANY($1) AND NOT ${hasFunction("p")} ORDER BY id`,
    [ids],
  );
}

/**
 * A code works again when its person gets a function back, and only the people of the secretariat may let somebody in. So call
 * this before a head or an API token gives one to these participations.
 */
export async function keepAccessEnded(
  tx: Transaction,
  codes: AccessCodeService,
  ids: readonly string[],
): Promise<void> {
  const people = await peopleWithoutFunction(tx, ids);
  if (people.length === 0) return;
  const accountIds = people.map(({ accountId }) => accountId);
  await lockAccounts(tx, accountIds);
  const revoked = new Set((await codes.revokeAll(tx, accountIds)).map(({ accountId }) => accountId));
  for (const { accountId, conferenceId } of people)
    if (revoked.has(accountId)) tx.publish(AccessCodesRevokedEvent, conferenceId, { accountId });
}
