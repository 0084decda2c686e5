import { groupBy } from "../../platform/kernel/group-by.js";
import { type Line, lineOf, problemOf, type RowProblem } from "./enrolment-problems.rules.js";
import type { CurrentDelegate, DelegationRoster, FormerDelegate } from "./enrolment-rows.rules.js";
import { foldName, looseName, nameProblem, newNameProblem } from "./person-names.rules.js";

interface Identity {
  readonly member?: CurrentDelegate | null;
  readonly former?: FormerDelegate | null;
  readonly problem?: RowProblem;
}

/** The people of a delegation, and those whom the list has named for it so far. */
export class KnownPeople {
  private readonly members: ReadonlyMap<string, readonly CurrentDelegate[]>;
  private readonly similarMembers: ReadonlyMap<string, readonly CurrentDelegate[]>;
  private readonly formerMembers: ReadonlyMap<string, readonly FormerDelegate[]>;
  private readonly firstLines = new Map<CurrentDelegate | string, Line>();

  constructor({ members, formerMembers }: DelegationRoster) {
    this.members = groupBy(members, ({ name }) => foldName(name));
    this.similarMembers = groupBy(members, ({ name }) => looseName(name));
    this.formerMembers = groupBy(formerMembers, ({ name }) => foldName(name));
  }

  identify(name: string, line: Line): Identity {
    const invalid = nameProblem(name);
    if (invalid) return { problem: problemOf("NAME_INVALID", invalid) };
    const [folded, loose] = [foldName(name), looseName(name)];
    const matching = this.members.get(folded) ?? [];
    const member = matching[0] ?? null;
    const unfit = member ? null : newNameProblem(name);
    if (unfit) return { problem: problemOf(unfit) };
    // “BANDA Ada” and “banda ada” have the same folded name, but not the same loose one.
    const keys = member ? [member] : [folded, loose];
    const firstLine = keys.map((key) => this.firstLines.get(key)).find(Boolean);
    if (firstLine) return { member, problem: problemOf("NAME_REPEATED", lineOf(firstLine)) };
    for (const key of keys) this.firstLines.set(key, line);
    if (matching.length > 1) return { member, problem: problemOf("NAME_SHARED") };
    if (member) return { member };
    const [similar] = this.similarMembers.get(loose) ?? [];
    if (!similar) return { former: this.formerMembers.get(folded)?.[0] ?? null };
    return { problem: problemOf("NAME_SIMILAR", similar.name) };
  }
}
