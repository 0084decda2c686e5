import { type EntityManager, In, IsNull, Not } from "typeorm";
import { requireId } from "../../platform/graphql/input.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../conference/delegations/delegation.audit.js";
import { CHAIR_POSITION, Delegation } from "../conference/delegations/delegation.entity.js";
import { reorderDelegations } from "../conference/delegations/insert-delegations.js";
import { Participation } from "../conference/participation.entity.js";
import { recordBureaus } from "../consultation/record-bureaus.js";
import { withdrawDelegate } from "../round-table/appointment.service.js";
import { beginAndEndSeats } from "./change-seats.js";
import type { WithdrawDelegationInput } from "./delegations.inputs.js";
import { endAccess, endFunctions } from "./end-access.js";
import { endWithDelegation } from "./end-with-seats.js";
import {
  claimKey,
  deleteIfUnused,
  findOwn,
  publishToAll,
  requireConferenceNotClosed,
  type StructureChange,
} from "./structure-change.js";
import { DelegationWithdrawnEvent } from "./structure.events.js";
import { requireTokenRemovesNoStaff } from "./token-limits.js";

/** Ends the seats of a delegation and the access of its people. Returns it, or null if it was never used and so is removed. */
export async function withdrawDelegation(
  change: StructureChange,
  input: WithdrawDelegationInput,
): Promise<Delegation | null> {
  const { tx, conference, roundTables } = change;
  const id = requireId(input.delegationId);
  if (await claimKey(change, "withdrawDelegation", input, id)) return tx.findOneBy(Delegation, { id });
  const delegation = await findOwn(change, Delegation, id, { position: Not(CHAIR_POSITION) });
  if (delegation.withdrawnAt) return delegation;
  requireConferenceNotClosed(change);
  await recordBureaus(tx, conference.id);
  for (const content of [DELEGATION_CONTENT, MEMBERSHIP_CONTENT]) await tx.auditChange(content, id);
  const people = await peopleOf(tx, id);
  await requireTokenRemovesNoStaff(
    change,
    people.map((person) => person.id),
  );
  // First, so that the end of the seats ends the subscriptions of these people too.
  for (const person of people) await endFunctions(change, person);
  await beginAndEndSeats(change, {
    end: roundTables.map((roundTable) => ({ roundTableId: roundTable.id, delegation })),
  });
  for (const delegate of await tx.findBy(Delegate, { delegationId: id, withdrawnAt: IsNull() }))
    await withdrawDelegate(tx, change.viewer, delegate);
  await endAccess(change, people);
  await endWithDelegation(tx, id);
  const isRemoved = !(await isNamed(tx, delegation)) && (await deleteIfUnused(tx, () => tx.delete(Delegation, { id })));
  if (isRemoved) await reorderDelegations(tx, conference.id);
  else await tx.update(Delegation, { id }, { withdrawnAt: () => "clock_timestamp()" });
  publishToAll(change, DelegationWithdrawnEvent, { delegationIds: [id] });
  return tx.findOneBy(Delegation, { id });
}

/** Its members, and former ones without another place or function. Members of the secretariat stay. */
async function peopleOf(tx: EntityManager, delegationId: string): Promise<Participation[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT p.id FROM delegate d JOIN participation p ON p.id = d.participation_id
     WHERE d.delegation_id = $1 AND NOT p.is_secretariat AND (d.withdrawn_at IS NULL OR NOT p.is_credentials_officer
       AND NOT EXISTS (SELECT FROM delegate WHERE participation_id = p.id AND withdrawn_at IS NULL)
       AND NOT EXISTS (SELECT FROM translator WHERE participation_id = p.id)
       AND NOT EXISTS (SELECT FROM appointment WHERE participation_id = p.id AND ended_at IS NULL))`,
    [delegationId],
  );
  return tx.find(Participation, { where: { id: In(rows.map(({ id }) => id)) }, order: { id: "ASC" } });
}

/** Whether it had people, or something without a foreign key refers to it: a mention, a notice or an event. */
async function isNamed(tx: EntityManager, { id, conferenceId }: Delegation): Promise<boolean> {
  if (await tx.existsBy(Delegate, { delegationId: id })) return true;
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
