import { groupBy } from "../../platform/kernel/group-by.js";
import type { CurrentDelegate, DelegationRoster, FormerDelegate, PlannedRow } from "./enrolment.rules.js";
import { foldName, looseName, nameProblem, placeholderProblem } from "./person-names.rules.js";

type Line = Pick<PlannedRow, "number" | "sheet">;

interface Identity {
  readonly member?: CurrentDelegate | null;
  readonly former?: FormerDelegate | null;
  /** The problem of the name. */
  readonly message?: string | null;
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
    if (invalid) return { message: invalid };
    const [folded, loose] = [foldName(name), looseName(name)];
    const matching = this.members.get(folded) ?? [];
    const member = matching[0] ?? null;
    const placeholder = member ? null : placeholderProblem(name);
    if (placeholder) return { message: placeholder };
    // “BANDA Ada” and “banda ada” have the same folded name, but not the same loose one.
    const keys = member ? [member] : [folded, loose];
    const firstLine = keys.map((key) => this.firstLines.get(key)).find(Boolean);
    if (firstLine) return { member, message: `The list has this person in ${lineOf(firstLine)} already.` };
    for (const key of keys) this.firstLines.set(key, line);
    if (matching.length > 1)
      return { member, message: "Several delegates of the delegation have this name. Change them one by one." };
    if (member) return { member };
    const [similar] = this.similarMembers.get(loose) ?? [];
    if (!similar) return { former: this.formerMembers.get(folded)?.[0] ?? null };
    return {
      message: `The delegation has ${similar.name}. Use this spelling. If it is another person, add this one separately.`,
    };
  }
}

/** Returns "line 3", with the sheet if there is one. */
export function lineOf({ number, sheet }: Line): string {
  return sheet === null ? `line ${number}` : `line ${number} of the sheet “${sheet.slice(0, 100)}”`;
}
