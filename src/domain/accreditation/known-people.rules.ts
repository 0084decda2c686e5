import { type Line, lineOf, problemOf, type RowProblem } from "./enrolment-problems.rules.js";
import type { CurrentDelegate, DelegationRoster, FormerDelegate } from "./enrolment-rows.rules.js";
import type { Holder, ListedId } from "./external-ids.rules.js";
import { areSimilar, exactName, nameProblem, newNameProblem, type Spelling, spellingOf } from "./person-names.rules.js";

/** STRICT reports names that are probably mistakes. EXACT accepts them, and matches no other spelling. */
export type NameCheck = "STRICT" | "EXACT";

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
  private readonly linesWithId = new Set<Line>();

  /** `names`: all that the list has for this delegation. */
  constructor(
    private readonly roster: DelegationRoster,
    names: readonly string[],
  ) {
    const { members, formerMembers } = roster;
    this.members = members.map(withSpelling);
    this.formerMembers = Map.groupBy(formerMembers.map(withSpelling), ({ folded }) => folded);
    this.listedNames = new Set(names.filter((name) => !nameProblem(name)).map(exactName));
  }

  identify(name: string, line: Line, check: NameCheck, id: ListedId | null): Identity {
    const invalid = nameProblem(name);
    if (invalid) return { problem: problemOf("NAME_INVALID", invalid) };
    if (id?.problem) return { problem: id.problem };
    if (id) this.linesWithId.add(line);
    if (id?.holder) return this.identifyHolder(id.holder, name, line, check);
    const spelling = spellingOf(name);
    const [member = null, namesake] = this.find(this.candidates(this.members, line), spelling, check);
    if (!member && name.includes("\n")) return { problem: problemOf("NAME_SEVERAL_LINES") };
    const unfit = member || check !== "STRICT" ? null : newNameProblem(name);
    if (unfit) return { problem: confirmable(problemOf(unfit)) };
    const repeated = this.repetition(spelling.exact, line, check) ?? (member && this.repetition(member, line, check));
    if (repeated) return { member, problem: repeated };
    this.firstLines.set(spelling.exact, line);
    if (namesake) return { member, problem: problemOf("NAME_SHARED") };
    if (!member) return this.identifyNew(spelling, line, check);
    this.firstLines.set(member, line);
    return { member };
  }

  /** A list never moves a person to another delegation: with the access that they have, they could cast its vote. */
  private identifyHolder(holder: Holder, name: string, line: Line, check: NameCheck): Identity {
    const isHolder = (one: FormerDelegate): boolean => one.participationId === holder.participationId;
    const member = this.roster.members.find(isHolder) ?? null;
    const departures = this.roster.formerMembers.filter(isHolder); // one for each time that the person has left
    const former = departures.find(({ hasLaterPlace }) => !hasLaterPlace) ?? null;
    const person = member ?? former;
    if (!person) return { problem: problemOf("EXTERNAL_ID_TAKEN", holder.name) };
    for (const key of [person, ...departures, exactName(name)]) this.firstLines.set(key, line);
    if (!member && name.includes("\n")) return { problem: problemOf("NAME_SEVERAL_LINES") };
    const unfit = check === "STRICT" && name !== person.name ? newNameProblem(name) : null;
    return unfit ? { member, problem: confirmable(problemOf(unfit)) } : { member, former };
  }

  /** The people whom a line can mean. With a new external id, these are only people who can still get one. */
  private candidates<Person extends FormerDelegate>(
    people: readonly Spelt<Person>[],
    line: Line,
  ): readonly Spelt<Person>[] {
    if (!this.linesWithId.has(line)) return people;
    return people.filter(
      ({ person }) =>
        person.externalId == null && !person.isAnonymised && !person.hasLaterPlace && !this.firstLines.has(person),
    );
  }

  /** Two lines with external ids can have the same name, if the second confirms it. */
  private repetition(key: FormerDelegate | string, line: Line, check: NameCheck): RowProblem | null {
    const firstLine = this.firstLines.get(key);
    if (!firstLine) return null;
    const problem = problemOf("NAME_REPEATED", lineOf(firstLine));
    if (!this.linesWithId.has(line) || !this.linesWithId.has(firstLine)) return problem;
    return check === "EXACT" ? null : confirmable(problem);
  }

  private identifyNew(spelling: Spelling, line: Line, check: NameCheck): Identity {
    // If the other system has given somebody a second id, this would be a second voter.
    const isSuspect = this.linesWithId.has(line) && check !== "EXACT";
    const other =
      isSuspect && this.members.find(({ exact, person }) => exact === spelling.exact && !this.firstLines.has(person));
    if (other) return { problem: confirmable(problemOf("EXTERNAL_ID_DIFFERS", other.person.name)) };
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
    const [former = null] = this.find(
      this.candidates(this.formerMembers.get(spelling.folded) ?? [], line),
      spelling,
      check,
    );
    const repeated = former && this.repetition(former, line, check);
    if (repeated) return { problem: repeated };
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
