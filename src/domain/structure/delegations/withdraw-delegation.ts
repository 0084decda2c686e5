import { type EntityManager, In, Not } from "typeorm";
import { requireId } from "../../../platform/graphql/input.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../../conference/delegations/delegation.audit.js";
import { CHAIR_POSITION, Delegation } from "../../conference/delegations/delegation.entity.js";
import { reorderDelegations } from "../../conference/delegations/insert-delegations.js";
import { Participation } from "../../conference/participation.entity.js";
import { hasFunction } from "../../identity/functions.policy.js";
import { withdrawDelegates } from "../../round-table/attendance/withdraw-delegates.js";
import { beginAndEndSeats } from "../round-tables/change-seats.js";
import type { WithdrawDelegationInput } from "./delegations.inputs.js";
import { revokeAccess, endFunctions } from "../end-access.js";
import { endWithDelegations } from "../round-tables/end-with-seats.js";
import { keepRegions } from "./keep-regions.js";
import {
  deleteIfUnused,
  findOwn,
  publishToAll,
  requireConferenceNotClosed,
  type StructureChange,
} from "../structure-change.js";
import { DelegationWithdrawnEvent } from "../structure.events.js";
import { requireTokenRemovesNoStaff } from "../token-limits.js";

/** Ends the seats of a delegation and the access of its people. Returns it, or null if it was never used and so is removed. */
export async function withdrawDelegation(
  change: StructureChange,
  input: WithdrawDelegationInput,
): Promise<Delegation | null> {
  const { tx } = change;
  const id = requireId(input.delegationId);
  const delegation = await findOwn(change, Delegation, id, { position: Not(CHAIR_POSITION) });
  if (delegation.withdrawnAt) return delegation;
  requireConferenceNotClosed(change);
  await withdrawDelegations(change, [delegation]);
  return tx.findOneBy(Delegation, { id });
}

/** Withdraws or removes delegations that take part. Each has its own events. */
export async function withdrawDelegations(change: StructureChange, delegations: readonly Delegation[]): Promise<void> {
  if (delegations.length === 0) return;
  const { tx, conference, roundTables } = change;
  const ids = delegations.map(({ id }) => id);
  await change.hooks.onDelegationsChange(tx, conference.id);
  await keepRegions(tx, ids);
  for (const content of [DELEGATION_CONTENT, MEMBERSHIP_CONTENT]) await tx.auditChange(content, ids);
  const people = await peopleOf(tx, ids);
  await requireTokenRemovesNoStaff(
    change,
    people.map((person) => person.id),
  );
  // First, so that the end of the seats ends the subscriptions of these people too.
  await endFunctions(change, people);
  const end = roundTables.flatMap(({ id }) => delegations.map((delegation) => ({ roundTableId: id, delegation })));
  await beginAndEndSeats(change, { end, inTurn: delegations.length > 1 });
  const delegates = await tx.find(Delegate, { where: { delegationId: In(ids) }, order: { id: "ASC" } });
  await withdrawDelegates(
    tx,
    delegates.map(({ id }) => id),
  );
  await revokeAccess(change, people);
  await endWithDelegations(tx, ids);
  const hadPeople = new Set(delegates.map(({ delegationId }) => delegationId));
  for (const delegation of delegations) if (!hadPeople.has(delegation.id)) await removeIfUnused(tx, delegation);
  await tx.update(Delegation, { id: In(ids) }, { withdrawnAt: () => "clock_timestamp()" });
  for (const id of ids) publishToAll(change, DelegationWithdrawnEvent, { delegationIds: [id] });
}

/** Their members, and former ones without another place or function. Members of the secretariat stay. */
async function peopleOf(tx: EntityManager, delegationIds: readonly string[]): Promise<Participation[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT p.id FROM delegate d JOIN participation p ON p.id = d.participation_id
     WHERE d.delegation_id = ANY($1) AND NOT p.is_secretariat AND (d.withdrawn_at IS NULL OR NOT ${hasFunction("p")})`,
    [delegationIds],
  );
  return tx.find(Participation, { where: { id: In(rows.map(({ id }) => id)) }, order: { id: "ASC" } });
}

async function removeIfUnused(tx: EntityManager, delegation: Delegation): Promise<void> {
  const { id, conferenceId } = delegation;
  if (await isNamed(tx, delegation)) return;
  if (await deleteIfUnused(tx, () => tx.delete(Delegation, { id }))) await reorderDelegations(tx, conferenceId);
}

/** Whether something without a foreign key refers to it: a mention, a notice or an event. */
async function isNamed(tx: EntityManager, { id, conferenceId }: Delegation): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    `SELECT FROM round_table t WHERE t.conference_id = $2 AND (
       EXISTS (SELECT FROM comment WHERE round_table_id = t.id AND mentions @> jsonb_build_array(jsonb_build_object('delegationId', $1::text)))
       OR EXISTS (SELECT FROM live_event WHERE topic_id = t.id AND body ->> 'delegationId' = $1::text))
     UNION ALL SELECT FROM participation p JOIN notice n ON n.participation_id = p.id
     WHERE p.conference_id = $2 AND n.delegation_id = $1::uuid LIMIT 1`,
    [id, conferenceId],
  );
  return rows.length > 0;
}
