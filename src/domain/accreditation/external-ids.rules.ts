import { normalizeText, textProblem } from "../../platform/kernel/text.js";
import { type Line, lineOf, problemOf, type RowProblem } from "./enrolment-problems.rules.js";
import type { PlannedRow } from "./enrolment-rows.rules.js";

/** The limit of OpenID Connect for subjects, which often serve as external ids. */
export const EXTERNAL_ID_LENGTH = 255;

/** The person of the conference who has an external id. */
export interface Holder {
  readonly participationId: string;
  readonly name: string;
  readonly externalId: string;
}

/** The external id of a line, with its holder unless it is new. */
export interface ListedId {
  readonly externalId: string;
  readonly holder?: Holder | undefined;
  readonly problem?: RowProblem;
}

/** Returns the external id of each line, and null for lines without one. */
export function readExternalIds(
  lines: readonly (Line & { readonly given: string | null | undefined })[],
  holders: readonly Holder[],
): (ListedId | null)[] {
  const byId = new Map(holders.map((holder) => [holder.externalId, holder]));
  const firstLines = new Map<string, Line>();
  return lines.map((line) => {
    if (line.given == null) return null;
    const externalId = normalizeText(line.given);
    const invalid = textProblem(externalId, EXTERNAL_ID_LENGTH);
    if (invalid) return { externalId, problem: problemOf("EXTERNAL_ID_INVALID", invalid) };
    const firstLine = firstLines.get(externalId);
    if (firstLine) return { externalId, problem: problemOf("EXTERNAL_ID_REPEATED", lineOf(firstLine)) };
    firstLines.set(externalId, line);
    return { externalId, holder: byId.get(externalId) };
  });
}

/** Returns the stored name if the line replaces it, and otherwise null. Only a line with an external id changes a name. */
export function replacedName({ externalId, name, member, former }: Omit<PlannedRow, "action">): string | null {
  const before = (member ?? former)?.name;
  return externalId === undefined || before === undefined || before === name ? null : before;
}

/** Whether the line gives an external id to an existing person. */
export function setsExternalId({ externalId, member, former }: Omit<PlannedRow, "action">): boolean {
  const person = member ?? former;
  return externalId !== undefined && person !== null && person.externalId !== externalId;
}
