import { type EntityManager, In, IsNull } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { mayManage } from "../conference/conference.policy.js";
import { holdStructure } from "../conference/lock-conference.js";
import { Participation } from "../conference/participation.entity.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Delegation, TAKING_PART } from "../conference/delegations/delegation.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { acquireRoundTableLock, lockRoundTablesOf } from "../round-table/access.js";
import { type QuorumStatus, quorumStatusesOf } from "../round-table/quorum-status.js";
import type { ErrorReason } from "../error-reason.enums.js";
import { publishQuorumChange } from "../round-table/round-table.events.js";
import { roundTablesOf } from "./delegation-rosters.js";

/** A locked delegation, the locked round tables where it has a seat, and the person who sent the mutation. */
export interface DelegationAccess {
  readonly delegation: Delegation;
  readonly actor: Participation;
  /** The actor's own place in this delegation; null if the actor is not a member of it. */
  readonly own: Delegate | null;
  readonly roundTableIds: readonly string[];
}

/** Who may use a mutation, and the error for everyone else. */
export interface Permission {
  readonly may: (actor: Participation, own: Delegate | null) => boolean;
  readonly reason: ErrorReason;
  readonly message: string;
}

/**
 * Locks the round tables of a delegation, the delegation and the viewer's participation, in the order that all mutations use.
 * Throws `NotFound` if the viewer does not take part in the conference, and `NotEntitled` without the permission. Both are
 * checked before locking, because the viewer may not be admitted to these round tables, and again afterwards. The locks also
 * prevent changes to a delegation while a ballot that copies its voting rights is being opened.
 */
export async function lockDelegation(
  tx: EntityManager,
  viewer: Viewer,
  delegationId: string,
  permission: Permission,
): Promise<DelegationAccess> {
  const where = { id: delegationId, ...TAKING_PART };
  const existing = await tx.findOneBy(Delegation, where);
  // Read without a lock: the participation must be locked after the round tables.
  const { accountId } = viewer;
  const viewerParticipation =
    existing && (await tx.findOneBy(Participation, { accountId, conferenceId: existing.conferenceId }));
  if (!existing || !viewerParticipation) return refuse(new NotFound());
  requirePermission(permission, viewerParticipation, await ownDelegate(tx, viewerParticipation, delegationId));
  await holdStructure(tx, existing.conferenceId);
  const seats = await lockRoundTablesOf(tx, delegationId);
  const delegation = await tx.findOne(Delegation, { where, lock: { mode: "pessimistic_write" } });
  if (!delegation) return refuse(new NotFound());
  const actor = await lockViewerParticipation(tx, viewer, delegation.conferenceId);
  if (!actor) return refuse(new NotFound());
  const own = await ownDelegate(tx, actor, delegationId);
  requirePermission(permission, actor, own);
  return { delegation, actor, own, roundTableIds: seats.map((seat) => seat.roundTableId) };
}

/** Like `lockDelegation` for several delegations, with a permission that does not depend on them. Keeps the order of `ids`. */
export async function lockDelegations(
  tx: EntityManager,
  viewer: Viewer,
  ids: readonly string[],
  permission: Permission,
): Promise<DelegationAccess[]> {
  const seen = await tx.findOneBy(Participation, { accountId: viewer.accountId });
  if (!seen) return refuse(new NotFound());
  await holdStructure(tx, seen.conferenceId);
  const where = { id: In([...ids]), conferenceId: seen.conferenceId, ...TAKING_PART };
  if ((await tx.countBy(Delegation, where)) < ids.length) return refuse(new NotFound());
  requirePermission(permission, seen, null);
  const roundTables = await roundTablesOf(tx, ids);
  for (const id of [...new Set([...roundTables.values()].flat())].sort()) await acquireRoundTableLock(tx, id, "write");
  const locked = await tx.find(Delegation, { where, order: { id: "ASC" }, lock: { mode: "pessimistic_write" } });
  const actor = await lockViewerParticipation(tx, viewer, seen.conferenceId);
  if (!actor) return refuse(new NotFound());
  requirePermission(permission, actor, null);
  const place = await tx.findOneBy(Delegate, { participationId: actor.id, withdrawnAt: IsNull() });
  const byId = new Map(locked.map((delegation) => [delegation.id, delegation]));
  return ids.map((id) => ({
    delegation: byId.get(id)!,
    actor,
    own: place?.delegationId === id ? place : null,
    roundTableIds: roundTables.get(id) ?? [],
  }));
}

/** Throws unless the viewer belongs to the secretariat of the conference. Can lock the participation until the commit. */
export async function requireSecretariat(
  tx: EntityManager,
  viewer: Viewer,
  conferenceId: string,
  mode?: "lock",
): Promise<void> {
  const where = { accountId: viewer.accountId, conferenceId };
  const actor = mode
    ? await lockViewerParticipation(tx, viewer, conferenceId)
    : await tx.findOneBy(Participation, where);
  if (!actor) return refuse(new NotFound());
  if (!mayManage(actor)) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can enrol lists of delegates.");
}

function ownDelegate(tx: EntityManager, { id }: Participation, delegationId: string): Promise<Delegate | null> {
  return tx.findOneBy(Delegate, { delegationId, participationId: id, withdrawnAt: IsNull() });
}

function requirePermission({ may, reason, message }: Permission, actor: Participation, own: Delegate | null): void {
  if (!may(actor, own)) refuseViewer(reason, message);
}

/** A shared lock, so that a credentials officer cannot be dismissed while a decision of this officer is being written. */
function lockViewerParticipation(
  tx: EntityManager,
  viewer: Viewer,
  conferenceId: string,
): Promise<Participation | null> {
  const where = { accountId: viewer.accountId, conferenceId };
  return tx.findOne(Participation, { where, lock: { mode: "pessimistic_read" } });
}

/** Publishes an event in each round table in `before` where the quorum was reached or lost since then. */
export async function publishQuorumChangesSince(
  tx: Transaction,
  before: ReadonlyMap<string, QuorumStatus>,
): Promise<void> {
  const after = await quorumStatusesOf(tx, [...before.keys()]);
  for (const [id, { quorum }] of before) publishQuorumChange(tx, id, quorum, after.get(id)!.quorum);
}
