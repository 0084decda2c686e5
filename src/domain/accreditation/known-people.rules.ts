import { groupBy } from "../../platform/kernel/group-by.js";
import { type Line, lineOf, problemOf, type RowProblem } from "./enrolment-problems.rules.js";
import type { CurrentDelegate, DelegationRoster, FormerDelegate } from "./enrolment-rows.rules.js";
import { areSimilar, exactName, nameProblem, newNameProblem, type Spelling, spellingOf } from "./person-names.rules.js";

/** STRICT reports names that are probably mistakes, and LENIENT accepts them. EXACT also matches no other spelling. */
export type NameCheck = "STRICT" | "LENIENT" | "EXACT";

interface Identity {
  readonly member?: CurrentDelegate | null;
  readonly former?: FormerDelegate | null;
  readonly problem?: RowProblem;
}

type Spelt<Person> = Spelling & { readonly person: Person };

/** The people of a delegation, and those whom the list has named for it so far. */
export class KnownPeople {
  private readonly members: readonly Spelt<CurrentDelegate>[];
  private readonly formerMembers: ReadonlyMap<string, readonly Spelt<FormerDelegate>[]>;
  private readonly listedNames: ReadonlySet<string>;
  /** By person and by exact spelling. */
  private readonly firstLines = new Map<FormerDelegate | string, Line>();
  /** The lines of new people, by folded and by loose spelling. */
  private readonly newLines = new Map<string, (Spelling & Line)[]>();

  /** `names`: all that the list has for this delegation. */
  constructor({ members, formerMembers }: DelegationRoster, names: readonly string[]) {
    this.members = members.map(withSpelling);
    this.formerMembers = groupBy(formerMembers.map(withSpelling), ({ folded }) => folded);
    this.listedNames = new Set(names.filter((name) => !nameProblem(name)).map(exactName));
  }

  identify(name: string, line: Line, check: NameCheck): Identity {
    const invalid = nameProblem(name);
    if (invalid) return { problem: problemOf("NAME_INVALID", invalid) };
    const spelling = spellingOf(name);
    const [member = null, namesake] = this.find(this.members, spelling, check);
    const unfit = member || check !== "STRICT" ? null : newNameProblem(name);
    if (unfit) return { problem: confirmable(problemOf(unfit)) };
    const firstLine = this.firstLines.get(spelling.exact);
    if (firstLine) return { member, problem: problemOf("NAME_REPEATED", lineOf(firstLine)) };
    this.firstLines.set(spelling.exact, line);
    if (namesake) return { member, problem: problemOf("NAME_SHARED") };
    if (!member) return this.identifyNew(spelling, line, check);
    this.firstLines.set(member, line);
    return { member };
  }

  private identifyNew(spelling: Spelling, line: Line, check: NameCheck): Identity {
    const keys = [...new Set([spelling.folded, spelling.loose])];
    if (check === "STRICT") {
      const isSimilar = (other: Spelling): boolean => areSimilar(spelling, other);
      const earlier = keys.map((key) => this.newLines.get(key)?.find(isSimilar)).find(Boolean);
      if (earlier) return { problem: confirmable(problemOf("NAME_REPEATED", lineOf(earlier))) };
      const similar = this.members.find(isSimilar);
      if (similar) return { problem: confirmable(problemOf("NAME_SIMILAR", similar.person.name)) };
    }
    for (const key of keys) {
      if (!this.newLines.has(key)) this.newLines.set(key, []);
      this.newLines.get(key)!.push({ ...spelling, ...line });
    }
    const [former = null] = this.find(this.formerMembers.get(spelling.folded) ?? [], spelling, check);
    if (former) this.firstLines.set(former, line);
    return { former };
  }

  /** Returns the people with exactly this name, or else the only one who types it differently and has no other line. */
  private find<Person extends FormerDelegate>(
    people: readonly Spelt<Person>[],
    name: Spelling,
    check: NameCheck,
  ): Person[] {
    const same = people.filter(({ exact }) => exact === name.exact);
    if (same.length > 0 || check === "EXACT") return same.map(({ person }) => person);
    const [one, other] = people.filter(({ folded }) => folded === name.folded);
    return !one || other || this.listedNames.has(one.exact) || this.firstLines.has(one.person) ? [] : [one.person];
  }
}

function withSpelling<Person extends FormerDelegate>(person: Person): Spelt<Person> {
  return { ...spellingOf(person.name), person };
}

function confirmable(problem: RowProblem): RowProblem {
  return { ...problem, mayConfirmName: true };
}
