import { type EntityManager, In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Notice } from "../notices/notice.entity.js";
import { notifyEnteredForDelegation } from "../notices/notify.js";
import { RATES } from "../quotas.rules.js";
import { refuseState } from "../refusals.js";
import type { Admission } from "../round-table/admission.policy.js";
import { limitRate } from "../round-table/limit-rate.js";
import { SPOKEN_ENTRY_ROWS } from "./spoken-entry.audit.js";
import type { SpokenEntryKind } from "./spoken-entry.entity.js";
import { SpokenEntry, SpokenEntryState } from "./spoken-entry.entity.js";

const { CURRENT, REPLACED, TAKEN_BACK } = SpokenEntryState;

type EntryKey = Pick<SpokenEntry, "subjectId" | "delegationId">;

/**
 * Records that the viewer has entered something for a delegation, in place of an earlier entry, and tells the delegation.
 * As for all writes here, the caller must hold the lock that guards the delegation's answer, and must publish an event.
 */
export async function addEntry(
  tx: Transaction,
  admission: Admission,
  kind: SpokenEntryKind,
  key: EntryKey,
): Promise<void> {
  const { roundTableId, participationId: enteredById } = admission;
  await limitRate(tx, admission, "spokenEntries", RATES.spokenEntries);
  await replaceEntries(tx, key.subjectId, [key.delegationId]);
  const entry = { id: uuidv7(), roundTableId, kind, ...key, state: CURRENT, enteredById };
  await tx.insert(SpokenEntry, entry);
  await tx.audit(SPOKEN_ENTRY_ROWS, { id: entry.id });
  await notifyEnteredForDelegation(tx, roundTableId, key.delegationId, { spokenEntryId: entry.id });
}

export function findEntry(tx: EntityManager, key: EntryKey): Promise<SpokenEntry | null> {
  return tx.findOneBy(SpokenEntry, { ...key, state: CURRENT });
}

/**
 * Returns the entry behind an existing answer, or refuses because the delegation has sent it. Call it before any comparison
 * with that answer, so that staff cannot find it by guessing.
 */
export async function requireEntry(tx: EntityManager, key: EntryKey): Promise<SpokenEntry> {
  return (await findEntry(tx, key)) ?? refuseOwnAnswer(key.delegationId);
}

export function refuseOwnAnswer(delegationId: string): never {
  const message = "The delegation has answered itself. Only the delegation can change that.";
  return refuseState("ANSWERED_BY_DELEGATION", "ANSWERED", message, [{ id: delegationId }]);
}

/** The delegation may have read the first notice, so it gets a new one. */
export async function takeBackEntry(tx: Transaction, { id, roundTableId, delegationId }: SpokenEntry): Promise<void> {
  await endEntries(tx, [id], TAKEN_BACK);
  await notifyEnteredForDelegation(tx, roundTableId, delegationId, { spokenEntryId: id });
}

/** Ends the entries of delegations that have a newer answer, or none any more. */
export async function replaceEntries(
  tx: Transaction,
  subjectId: string,
  delegationIds: readonly string[],
): Promise<void> {
  if (delegationIds.length === 0) return;
  const entries = await tx.findBy(SpokenEntry, { subjectId, delegationId: In(delegationIds), state: CURRENT });
  const ids = entries.map(({ id }) => id);
  if (ids.length > 0) await endEntries(tx, ids, REPLACED);
}

/** Gives the same entries to a subject that continues theirs. */
export async function copyEntries(
  tx: Transaction,
  entries: readonly SpokenEntry[],
  to: Pick<SpokenEntry, "subjectId" | "roundTableId">,
): Promise<void> {
  if (entries.length === 0) return;
  const copies = entries.map((entry) => ({ ...entry, ...to, id: uuidv7() }));
  await tx.insert(SpokenEntry, copies);
  await tx.audit(SPOKEN_ENTRY_ROWS, { id: copies.map(({ id }) => id) });
}

/** SQL condition: staff have entered the answer. */
export const isEntered = (subjectId: string, delegationId: string): string =>
  `EXISTS (SELECT FROM spoken_entry e WHERE e.subject_id = ${subjectId} AND e.delegation_id = ${delegationId} AND e.state = 'CURRENT')`;

async function endEntries(tx: Transaction, ids: readonly string[], state: SpokenEntryState): Promise<void> {
  await tx.update(SpokenEntry, { id: In(ids) }, { state });
  await tx.audit(SPOKEN_ENTRY_ROWS, { id: ids });
  await tx.delete(Notice, { spokenEntryId: In(ids) });
}
