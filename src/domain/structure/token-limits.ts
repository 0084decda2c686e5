/** What an API token with the scope STRUCTURE may not do, although it may send the mutation. People pass all checks. */
import type { Delegation } from "../conference/delegations/delegation.entity.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { refuseViewer } from "../refusals.js";
import { requireNoStaff } from "../round-table/require-no-staff.js";
import type { StructureChange } from "./structure-change.js";

const ASK = "A person of the secretariat must make this change.";

/** Throws `NotEntitled` if one of these fields of the input has a value. */
export function requireNotSentByToken({ viewer }: StructureChange, fields: Readonly<Record<string, unknown>>): void {
  const sent = viewer.apiToken && Object.keys(fields).find((name) => fields[name] != null);
  if (sent) refuseViewer("FIELD_NOT_IN_SCOPE", `API tokens cannot send ${sent}. ${ASK}`);
}

/**
 * Throws `NotEntitled` if one of these delegations, which are to come back or get a seat, has people. Former delegates count
 * while they can sign in: a token could withdraw them, move the delegation and enrol them again.
 */
export async function requireTokenAdmitsNobody(
  { tx, viewer }: StructureChange,
  delegations: readonly Delegation[],
): Promise<void> {
  if (!viewer.apiToken) return;
  const withPeople: { id: string }[] = await tx.query(
    `SELECT DISTINCT d.delegation_id AS id FROM delegate d JOIN participation p ON p.id = d.participation_id
     WHERE d.delegation_id = ANY($1) AND (d.withdrawn_at IS NULL OR EXISTS (
       SELECT FROM account a JOIN access_code c ON c.account_id = a.id WHERE a.id = p.account_id AND ${VALID_CODE}))`,
    [delegations.map(({ id }) => id)],
  );
  const message = `The delegation has delegates, or former ones who can still sign in, and this would admit them somewhere new. ${ASK}`;
  if (withPeople.length > 0) refuseViewer("WOULD_ADMIT_PEOPLE", message, withPeople);
}

/** Throws `NotEntitled` if one of these people, whose functions are to end, belongs to the staff. */
export async function requireTokenRemovesNoStaff(
  { tx, viewer }: StructureChange,
  participationIds: readonly string[],
): Promise<void> {
  if (viewer.apiToken) await requireNoStaff(tx, participationIds, ASK);
}
