import { readAddress } from "../conference/contacts/address.rules.js";
import type { Contact, ListedRow, PlannedRow } from "./enrolment-rows.rules.js";
import { lineOf, problemOf, type ProblemKind } from "./enrolment-problems.rules.js";

export interface StoredContact extends Contact {
  readonly participationId: string;
  readonly name: string;
  readonly address: string;
  /** True for somebody who was withdrawn and has no other task. The address is then free for another person. */
  readonly hasLeft: boolean;
}

/**
 * Adds the changes of addresses and languages to the planned lines. Two people cannot share an address, because its owner
 * could sign in as both. `listed` has the same order as `planned`.
 */
export function planContacts(
  planned: readonly PlannedRow[],
  listed: readonly ListedRow[],
  stored: readonly StoredContact[],
): PlannedRow[] {
  const byPerson = new Map(stored.map((one) => [one.participationId, one]));
  const owners = new Map(stored.filter(({ hasLeft }) => !hasLeft).map((one) => [one.address.toLowerCase(), one]));
  const firstLines = new Map<string, PlannedRow>();
  return planned.map((row, index) => {
    if (row.problem) return row;
    const { email, language } = listed[index]!;
    const own = byPerson.get((row.member ?? row.former)?.participationId ?? "");
    const before = { address: own?.address ?? null, language: own?.language ?? null };
    const address = email == null ? before.address : readAddress(email);
    if (email && address === null) return withProblem(row, "EMAIL_INVALID");
    const key = email && address!.toLowerCase();
    if (key && (own?.hasLeft || key !== before.address?.toLowerCase())) {
      const [firstLine, owner] = [firstLines.get(key), owners.get(key)];
      if (firstLine) return withProblem(row, "EMAIL_REPEATED", lineOf(firstLine));
      if (owner) return withProblem(row, "EMAIL_TAKEN", owner.name);
      firstLines.set(key, row);
    }
    const after = { address, language: address === null ? null : (language ?? before.language) };
    if (after.address === before.address && after.language === before.language) return row;
    return { ...row, action: row.action === "UNCHANGED" ? "CHANGE_CONTACT" : row.action, contact: { before, after } };
  });
}

function withProblem(row: PlannedRow, kind: ProblemKind, detail?: string): PlannedRow {
  return { ...row, action: "PROBLEM", problem: problemOf(kind, detail) };
}
