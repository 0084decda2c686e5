import type { EntityManager } from "typeorm";
import { refuse } from "../../../platform/kernel/refusal.js";
import { ENTITLED_DELEGATION } from "../../conference/delegations/delegation.policy.js";
import { refuseState } from "../../refusals.js";
import { PRESENT_SEAT } from "../../round-table/quorum-status.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import type { QuorumNotMet } from "../../round-table/round-table.errors.js";

export interface SeatedMember {
  readonly id: string;
  readonly name: string;
  readonly present: boolean;
  readonly isEntitled: boolean;
  readonly isPending: boolean;
}

/** How many delegations a message names. */
const MOST_NAMES = 10;

/**
 * Returns the delegations that may vote at a round table, in their order. Throws a `Refusal` if there is none. It names
 * those with pending credentials, which every participant of the conference may know.
 */
export async function requireEntitledDelegations(tx: EntityManager, roundTable: RoundTable): Promise<SeatedMember[]> {
  const members = await readMembers(tx, roundTable.id);
  const entitled = members.filter(({ isEntitled }) => isEntitled);
  if (entitled.length > 0) return entitled;
  const pending = members.filter(({ isPending }) => isPending);
  const cause = members.length === 0 ? "No member delegation has a seat." : causeOf(pending);
  const message = `No delegation may vote at this round table, so nothing can be decided. ${cause}`;
  return refuseState("NO_ELIGIBLE_DELEGATION", roundTable, message, pending);
}

/** Throws the error with the delegations that do not count for the quorum because their credentials are pending. */
export async function refuseQuorum(
  tx: EntityManager,
  roundTableId: string,
  error: QuorumNotMet,
  objects: readonly { readonly id: string }[] = [],
): Promise<never> {
  const members = await readMembers(tx, roundTableId);
  const pending = members.filter(({ isPending }) => isPending).sort((a, b) => Number(b.present) - Number(a.present));
  if (pending.length > 0) error.message += ` Only delegations that may vote count. ${causeOf(pending)}`;
  else if (members.some(({ present, isEntitled }) => present && !isEntitled))
    error.message += " Those with rejected credentials or suspended voting rights do not count.";
  return refuse(error, [...objects, ...pending]);
}

function readMembers(tx: EntityManager, roundTableId: string): Promise<SeatedMember[]> {
  return tx.query(
    `SELECT d.id, d.country_names ->> 'en' AS name, ${PRESENT_SEAT} AS present,
            ${ENTITLED_DELEGATION} AS "isEntitled", d.credentials = 'PENDING' AS "isPending"
     FROM seat s JOIN delegation d ON d.id = s.delegation_id
     WHERE s.round_table_id = $1 AND s.ended_at IS NULL AND d.kind = 'MEMBER' ORDER BY d.position`,
    [roundTableId],
  );
}

function causeOf(pending: readonly SeatedMember[]): string {
  if (pending.length === 0)
    return "Each member has rejected credentials or suspended voting rights. Use decideCredentials or restoreVotingRights first.";
  const names = pending.slice(0, MOST_NAMES).map(({ name }) => name);
  const more = pending.length > MOST_NAMES ? ` and ${pending.length - MOST_NAMES} more` : "";
  return `The credentials of these delegations are pending: ${names.join(", ")}${more}. The secretariat or a credentials officer can accept them with acceptCredentials.`;
}
