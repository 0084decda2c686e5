/** The rules for ballots in one kind of round table: the defaults, and the values that may be chosen instead. */
export interface BodyRules {
  readonly mode: string;
  readonly majority: string;
  readonly tallyVisibility: string;
  /** Whether conformed translations into all working languages must exist before a vote on a text. */
  readonly languageGate: boolean;
  readonly modes: readonly string[];
  readonly majorities: readonly string[];
  /** Default majority by kind of question, if it differs from `majority`. */
  readonly questions?: { readonly [kind: string]: string | undefined } | undefined;
}

export const QUESTIONS = ["RECOMMENDATION", "AMENDMENT"] as const;
export type QuestionKind = (typeof QUESTIONS)[number];

/** What requires a quorum. The quorum is always checked again when a ballot closes. */
export type QuorumMoment = "OPEN_SITTING" | "OPEN_BALLOT";

/** The quorum: a fraction of the delegations, or a fixed number of them. */
export interface QuorumRule {
  /** MEMBERS: all member delegations with a seat. ACCREDITED: only those with accepted or provisional credentials. */
  readonly basis: "MEMBERS" | "ACCREDITED";
  readonly numerator: number;
  readonly denominator: number;
  /** True: more than the fraction. False: at least the fraction. */
  readonly strict: boolean;
  /** A fixed number of delegations, which replaces the fraction; null if there is none. */
  readonly number: number | null;
  readonly measure: QuorumMeasure;
  readonly at: readonly QuorumMoment[];
}

/**
 * What is compared with the quorum when a ballot closes. PRESENCE: delegations that count as present. CAST: votes for
 * and against. CAST_WITH_ABSTENTIONS: all votes. A consensus has no votes, so its quorum is always measured by presence.
 */
export const QUORUM_MEASURES = ["PRESENCE", "CAST", "CAST_WITH_ABSTENTIONS"] as const;
export type QuorumMeasure = (typeof QUORUM_MEASURES)[number];

/**
 * What a majority is a fraction of. CAST: votes for and against. CAST_WITH_ABSTENTIONS: all votes. PRESENT: eligible
 * delegations that count as present at the close. MEMBERS: all members of the round table at the opening.
 */
export const MAJORITY_BASES = ["CAST", "CAST_WITH_ABSTENTIONS", "PRESENT", "MEMBERS"] as const;
export type MajorityBase = (typeof MAJORITY_BASES)[number];

/** A majority. The votes for must reach the fraction of the base, and there must be more votes for than against. */
export interface MajorityRule {
  readonly name: string;
  readonly numerator: number;
  readonly denominator: number;
  readonly base: MajorityBase;
  /** True: more than the fraction. False: at least the fraction. */
  readonly strict: boolean;
  /** The source of the rule; only for majorities that the rule set defines itself. */
  readonly citation?: string | undefined;
}

/** The majorities that every rule set may use. The votes in a ballot with the majority CONSENSUS must be unanimous. */
export const STANDARD_MAJORITIES: readonly MajorityRule[] = [
  { name: "CONSENSUS", numerator: 1, denominator: 1, base: "CAST", strict: false },
  { name: "SIMPLE", numerator: 1, denominator: 2, base: "CAST", strict: true },
  { name: "TWO_THIRDS", numerator: 2, denominator: 3, base: "CAST", strict: false },
  { name: "ABSOLUTE_OF_MEMBERS", numerator: 1, denominator: 2, base: "MEMBERS", strict: true },
  { name: "TWO_THIRDS_OF_MEMBERS", numerator: 2, denominator: 3, base: "MEMBERS", strict: false },
  { name: "UNANIMITY", numerator: 1, denominator: 1, base: "CAST", strict: false },
];

/** TIE: as many votes for as against. MISSED_MAJORITY: more votes for than against, but too few. */
export const ROUND_REASONS = ["TIE", "MISSED_MAJORITY"] as const;

/** When a question that was not adopted may be voted on again. */
export interface RoundsRule {
  /** Maximum number of ballots on one question, including the first. 1: a decision is final. */
  readonly maximum: number;
  readonly after: readonly (typeof ROUND_REASONS)[number][];
}

/** Rules for the speakers' list. Times are in seconds. */
export interface SpeakingRules {
  /** Speaking time for one intervention; null if there is no limit. */
  readonly seconds: number | null;
  readonly replySeconds: number;
  readonly repliesPerItem: number;
  readonly policy: "FIRST_COME" | "FEWEST_FIRST";
  readonly observersLast: boolean;
}

/** When the tally of a secret ballot is published. Otherwise only its outcome is published. */
export interface DisclosureRule {
  /** Minimum number of sealed papers. */
  readonly papers: number;
  /** Whether unanimous and nearly unanimous tallies are withheld. `outside` defines "nearly". */
  readonly hideUnanimity: boolean;
  /** Minimum number of papers that differ from the most frequent choice. */
  readonly outside: number;
  /**
   * The tally is withheld if at most this number of voters differ from an earlier secret ballot on the same question
   * whose tally was published. -1 turns this rule off.
   */
  readonly repeats: number;
}

/** The complete rules of a rule set. All numbers are integers. */
export interface Rules {
  readonly quorum: QuorumRule;
  readonly bodies: { readonly [kind: string]: BodyRules | undefined };
  /** The majorities that this rule set defines in addition to the standard ones. */
  readonly majorities: readonly MajorityRule[];
  readonly rounds: RoundsRule;
  /** Whether a delegation may change its recorded vote, until `changeUntil`. */
  readonly allowVoteChange: boolean;
  /** LOCK: until the countdown before the close starts. CLOSE: until the ballot closes. */
  readonly changeUntil: "LOCK" | "CLOSE";
  /** Whether the head may replace the vote that another member of the delegation cast, until the countdown starts. */
  readonly headMayOverride: boolean;
  /** Functions in a delegation (`DelegateFunction`) that may cast its vote. */
  readonly mayCast: readonly string[];
  /** Whether the chair may admit a delegation to an open ballot. */
  readonly lateAdmission: boolean;
  /** Length of the countdown before a ballot closes, in seconds. */
  readonly lockSeconds: number;
  readonly disclosure: DisclosureRule;
  readonly texts: { readonly minimumSponsors: number; readonly subAmendments: boolean };
  readonly speaking: SpeakingRules;
  /**
   * The language in whose alphabetical order delegations are listed, seated and called: ar, en, fr or es. If the rule set
   * does not say, `orderLanguage()` chooses.
   */
  readonly alphabeticalOrder?: string;
  /** Sources of the rules, by topic: quorum, majority, casting, languageGate, locking, texts, speaking, disclosure, rounds, alphabeticalOrder. */
  readonly citations: { readonly [topic: string]: string | undefined };
}

/** Rules as stored. Rule sets never change, so those that an older version of Rotunda stored lack newer rules. */
export type StoredRules = Pick<Rules, "bodies" | "allowVoteChange"> &
  Partial<Omit<Rules, "bodies" | "allowVoteChange" | "quorum" | "disclosure">> & {
    readonly disclosure?: Pick<DisclosureRule, "papers" | "hideUnanimity"> & Partial<DisclosureRule>;
    readonly quorum: Omit<QuorumRule, "basis" | "at" | "number" | "measure"> & Partial<QuorumRule>;
  };

/** Defaults for missing rules. They match how Rotunda behaved before the rule existed. */
export const DEFAULT_RULES: Omit<Rules, "bodies" | "allowVoteChange" | "quorum"> & Pick<Rules, "quorum"> = {
  quorum: {
    basis: "MEMBERS",
    numerator: 1,
    denominator: 2,
    strict: true,
    number: null,
    measure: "PRESENCE",
    at: ["OPEN_BALLOT"],
  },
  majorities: [],
  rounds: { maximum: 1, after: [] },
  changeUntil: "CLOSE",
  headMayOverride: true,
  mayCast: ["HEAD", "ALTERNATE", "DELEGATE"],
  lateAdmission: true,
  lockSeconds: 10,
  disclosure: { papers: 10, hideUnanimity: true, outside: 3, repeats: 4 },
  texts: { minimumSponsors: 1, subAmendments: true },
  speaking: { seconds: null, replySeconds: 120, repliesPerItem: 2, policy: "FIRST_COME", observersLast: true },
  citations: {},
};

/** Returns the stored rules, completed with defaults. */
export function readRules(stored: StoredRules): Rules {
  return {
    ...DEFAULT_RULES,
    ...stored,
    quorum: { ...DEFAULT_RULES.quorum, ...stored.quorum },
    disclosure: { ...DEFAULT_RULES.disclosure, ...stored.disclosure },
  };
}

/** Returns the rules for a kind of round table. If the rule set has none, the rules of the plenary apply. */
export function rulesOf(rules: Pick<Rules, "bodies">, kind: string): BodyRules {
  const found = rules.bodies[kind] ?? rules.bodies["PLENARY"];
  if (!found) throw new Error(`The rule set has no rules for ${kind} and none for the plenary`);
  return found;
}

/** Returns the default majority for a kind of question. */
export function majorityFor(rules: BodyRules, question: QuestionKind): string {
  return rules.questions?.[question] ?? rules.majority;
}

/** Returns the definition of a majority. Throws an error if the rule set does not know the name. */
export function majorityNamed(rules: Pick<Rules, "majorities">, name: string): MajorityRule {
  const found = [...STANDARD_MAJORITIES, ...rules.majorities].find((one) => one.name === name);
  if (!found) throw new Error(`The rule set has no majority ${name}`);
  return found;
}
