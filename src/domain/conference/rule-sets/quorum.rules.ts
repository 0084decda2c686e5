/** The delegations that a quorum is based on: all members of the round table, or only those with valid credentials. */
export type QuorumBasis = "MEMBERS" | "ACCREDITED";

/** A fraction of the members that must be present, or a fixed number of them. */
export interface Quorum {
  readonly numerator: number;
  readonly denominator: number;
  /** True: more than the fraction must be present. False: at least the fraction. */
  readonly strict: boolean;
  /** Defaults to MEMBERS. */
  readonly basis?: QuorumBasis;
  /** A fixed number of delegations, which replaces the fraction. */
  readonly number?: number | null;
}

/** Numbers of member delegations of a round table. `accredited` ones have accepted or provisional credentials. */
export interface Attendance {
  readonly members: number;
  readonly present: number;
  readonly accredited: number;
  readonly accreditedPresent: number;
  /** Those that are present and may vote. */
  readonly entitledPresent: number;
}

/** The state of a round table's quorum. Integers only, because it is stored in events. */
export type QuorumCount = {
  readonly basis: QuorumBasis;
  /** Number of delegations that the quorum is based on. `present` is how many of them are present and may vote. */
  readonly base: number;
  readonly present: number;
  readonly required: number;
  /** How many more of them are present, but may not vote. They count for the opening of a sitting. Missing in older events. */
  readonly withoutVote?: number;
};

/** Returns how many delegations must be present. `members`: number of delegations that the quorum is based on. */
export function requiredPresence(quorum: Quorum, members: number): number {
  if (quorum.number != null) return quorum.number;
  const scaled = members * quorum.numerator;
  const atLeast = Math.ceil(scaled / quorum.denominator);
  return quorum.strict ? Math.floor(scaled / quorum.denominator) + 1 : atLeast;
}

/** Returns whether enough delegations are present or have voted, depending on what the rule set measures. */
export function hasQuorum(quorum: Quorum, members: number, counted: number): boolean {
  return counted >= requiredPresence(quorum, members);
}

export function countQuorum(quorum: Quorum, attendance: Attendance): QuorumCount {
  const basis = quorum.basis ?? "MEMBERS";
  const { members, present, accredited, accreditedPresent, entitledPresent } = attendance;
  const [base, inRoom] = basis === "MEMBERS" ? [members, present] : [accredited, accreditedPresent];
  const required = requiredPresence(quorum, base);
  return { basis, base, present: entitledPresent, required, withoutVote: inRoom - entitledPresent };
}

export function isMet({ present, required }: QuorumCount): boolean {
  return present >= required;
}

const NUMBER_NAMES = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

const inWords = (count: number): string => NUMBER_NAMES[count] ?? String(count);
const sentence = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns the state of the quorum as a sentence: how many delegations may still leave, or must still check in. */
export function quorumMessage(count: QuorumCount): string {
  const { base, present, required, withoutVote } = count;
  const others = withoutVote ? ` Present without the right to vote, and not counted: ${withoutVote}.` : "";
  const numbers = `Quorum: ${present} of ${base} present, ${required} required.${others}`;
  const more = isMet(count) ? present - required + 1 : required - present;
  const delegations = more === 1 ? "delegation" : "delegations";
  if (required > base) return `${numbers} The round table has too few delegations to decide.`;
  if (present === 0 && required === 0) return `${numbers} No quorum is needed.`;
  if (!isMet(count))
    return `${numbers} ${sentence(inWords(more))} more ${delegations} must check in${withoutVote ? " or get that right" : ""}.`;
  return more > present
    ? `${numbers} The round table can decide.`
    : `${numbers} If ${inWords(more)} more ${delegations} ${more === 1 ? "leaves" : "leave"}, the round table cannot decide.`;
}
