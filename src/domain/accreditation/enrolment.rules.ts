import { normalizeText } from "../../platform/kernel/text.js";
import { planContacts, type StoredContact } from "./enrolment-contacts.rules.js";
import { type Line, lineOf, problemOf, type RowProblem } from "./enrolment-problems.rules.js";
import { delegationFinder, type FoundDelegations } from "./find-delegations.rules.js";
import type { CurrentDelegate, DelegationRoster, ListedRow, PlannedRow } from "./enrolment-rows.rules.js";
import { replacedName, type Holder, type ListedId, readExternalIds, setsExternalId } from "./external-ids.rules.js";
import { KnownPeople } from "./known-people.rules.js";

/** A delegation has at most one delegate with this function. */
export const HEAD = "HEAD";
/** The people on one list. */
export const MOST_ROWS = 5_000;
/** The same limit as for delegations in a conference file. */
export const MOST_DELEGATES = 50;

/**
 * Returns what each line of a list would change. People are identified by their external id, or else by their delegation and name. A head can only be
 * replaced by another head, never removed. The lines without problems have the same effect if they are enrolled alone.
 */
export function planEnrolment(
  rows: readonly ListedRow[],
  rosters: readonly DelegationRoster[],
  contacts: readonly StoredContact[] = [],
  holders: readonly Holder[] = [],
): PlannedRow[] {
  const find = delegationFinder(rosters);
  const listed = Map.groupBy(rows, ({ country }) => find(country).isClear && find(country).found[0]);
  const namesFor = (roster: DelegationRoster): string[] =>
    (listed.get(roster) ?? []).map(({ name }) => normalizeText(name));
  const people = new Map(rosters.map((roster) => [roster, new KnownPeople(roster, namesFor(roster))]));
  const lines = rows.map((row, index) => ({ number: row.line ?? index + 1, sheet: row.sheet ?? null }));
  const ids = readExternalIds(
    lines.map((line, index) => ({ ...line, given: rows[index]!.externalId })),
    holders,
  );
  const identified = new Array<PlannedRow>(rows.length);
  // Known ids come first, so that no other line takes their person by a name that is about to be corrected.
  for (const isKnown of [true, false])
    for (const [index, row] of rows.entries())
      if (Boolean(ids[index]?.holder) === isKnown)
        identified[index] = identify(row, lines[index]!, ids[index]!, find(row.country), people);
  let planned = planContacts(identified, rows, contacts);
  // A line can depend on another one, such as the old head on the new head. So each new problem can cause others.
  for (let problems = -1; problems < countProblems(planned);) {
    problems = countProblems(planned);
    planned = checkDelegations(planned);
  }
  return planned;
}

const countProblems = (rows: readonly PlannedRow[]): number => rows.filter(({ problem }) => problem).length;

/** Checks the lines without problems against the rules that concern a whole delegation. */
function checkDelegations(rows: readonly PlannedRow[]): PlannedRow[] {
  const heads = new Map<string, Heads>();
  for (const [roster, own] of Map.groupBy(rows, (row) => row.delegation))
    if (roster) heads.set(roster.id, headsIn(own, roster));
  const added = new Map<string, number>();
  return rows.map((row) => {
    if (row.problem || !row.delegation) return row;
    const problem = headProblem(row, heads.get(row.delegation.id)!) ?? capacityProblem(row, row.delegation, added);
    return problem ? { ...row, action: "PROBLEM", problem } : row;
  });
}

function identify(
  row: ListedRow,
  line: Line,
  id: ListedId | null,
  { found, isClear }: FoundDelegations<DelegationRoster>,
  people: ReadonlyMap<DelegationRoster, KnownPeople>,
): PlannedRow {
  const delegation = isClear ? found[0]! : null;
  const name = normalizeText(row.name);
  const check = row.isNameConfirmed ? "EXACT" : "STRICT";
  const identity = delegation
    ? people.get(delegation)!.identify(name, line, check, id)
    : { problem: countryProblem(row.country, found) };
  const { member = null, former = null, problem = null } = identity;
  const plain = { ...line, delegation, name, function: row.function, member, former, problem };
  const planned = id ? { ...plain, externalId: id.externalId } : plain;
  return { ...planned, action: actionOf(planned) };
}

/** A line can make several changes. Its action is the first of them. */
function actionOf(row: Omit<PlannedRow, "action">): PlannedRow["action"] {
  if (row.problem) return "PROBLEM";
  if (!row.member) return "ADD";
  if (row.member.function !== row.function) return "CHANGE_FUNCTION";
  if (replacedName(row) !== null) return "CHANGE_NAME";
  return setsExternalId(row) ? "SET_EXTERNAL_ID" : "UNCHANGED";
}

function countryProblem(text: string, found: readonly DelegationRoster[]): RowProblem {
  if (text.trim() === "") return problemOf("COUNTRY_MISSING");
  if (found.length === 0) return problemOf("COUNTRY_UNKNOWN");
  return problemOf("COUNTRY_AMBIGUOUS", found.map(({ country, names }) => country ?? names[0]).join(" or "));
}

/** The current head of a delegation and the head that the list names. */
interface Heads {
  readonly current: CurrentDelegate | null;
  /** The line that lists the current head. */
  readonly currentRow: PlannedRow | null;
  /** The first line that lists a head. */
  readonly newRow: PlannedRow | null;
}

function headsIn(rows: readonly PlannedRow[], { members }: DelegationRoster): Heads {
  const validRows = rows.filter((row) => !row.problem);
  const current = members.find((one) => one.function === HEAD) ?? null;
  return {
    current,
    currentRow: (current && validRows.find((row) => row.member === current)) ?? null,
    newRow: validRows.find((row) => row.function === HEAD) ?? null,
  };
}

/** The same rules as for single delegates: a delegation has one head, who can only be replaced by another delegate. */
function headProblem(row: PlannedRow, { current, currentRow, newRow }: Heads): RowProblem | null {
  if (row.function === HEAD && newRow !== row) return problemOf("HEAD_REPEATED", lineOf(newRow!));
  if (row.function === HEAD && current && row.member !== current && !currentRow)
    return problemOf("OLD_HEAD_MISSING", current.name);
  if (row === currentRow && row.function !== HEAD && !newRow) return problemOf("NEW_HEAD_MISSING");
  return null;
}

function capacityProblem(
  row: PlannedRow,
  { id, members }: DelegationRoster,
  added: Map<string, number>,
): RowProblem | null {
  if (row.member) return null;
  const count = (added.get(id) ?? 0) + 1;
  added.set(id, count);
  if (members.length + count <= MOST_DELEGATES) return null;
  return problemOf("DELEGATION_FULL", String(MOST_DELEGATES));
}
