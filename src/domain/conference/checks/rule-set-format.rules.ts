import { z } from "zod";
import { MAJORITY_BASES, QUORUM_MEASURES, ROUND_REASONS } from "../rule-sets/rule-set.rules.js";
import { LANGUAGES } from "../countries/country-names.rules.js";
import { list } from "./list.rules.js";
import { code, line, prose } from "./plain-text.rules.js";
import { FORM } from "./value-sentences.rules.js";

export const BALLOT_MODES = ["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"] as const;
export const MAJORITIES = [
  "CONSENSUS",
  "SIMPLE",
  "TWO_THIRDS",
  "ABSOLUTE_OF_MEMBERS",
  "TWO_THIRDS_OF_MEMBERS",
  "UNANIMITY",
] as const;
export const TALLY_VISIBILITIES = ["LIVE", "TURNOUT", "HIDDEN"] as const;
/** Topics of a rule set for which the file may name a source. */
export const CITABLE_TOPICS = [
  "quorum",
  "majority",
  "casting",
  "languageGate",
  "locking",
  "texts",
  "speaking",
  "disclosure",
  "rounds",
  "alphabeticalOrder",
] as const;
export const BODY_KINDS = ["REGIONAL", "PLENARY", "DRAFTING_GROUP", "PANEL"] as const;

const mode = z.enum(BALLOT_MODES);
/** The name of a standard majority, or of one in `majorities` of the rule set. `checkRuleSet` checks that it exists. */
const majority = code(/^[A-Z][A-Z0-9_]{1,39}$/, FORM.majority);
const share = z.int().min(1).max(1000);

/** Maximum number of majorities that a rule set may define itself. */
const MAX_DEFINED = 20;

/** A fraction of the delegations, or a fixed number of them. `checkRuleSet` checks that there is exactly one of them. */
const quorum = z.strictObject({
  numerator: z.exactOptional(share),
  denominator: z.exactOptional(share),
  strict: z.exactOptional(z.boolean()),
  number: z.exactOptional(share),
  basis: z.exactOptional(z.enum(["MEMBERS", "ACCREDITED"])),
  measure: z.exactOptional(z.enum(QUORUM_MEASURES)),
  at: z.exactOptional(list(z.enum(["OPEN_SITTING", "OPEN_BALLOT"]), 2)),
});

const majorityRule = z.strictObject({
  name: majority,
  numerator: share,
  denominator: share,
  base: z.enum(MAJORITY_BASES),
  strict: z.boolean(),
  citation: prose(1000),
});

/** The rules for ballots in one kind of round table: the defaults, and the values that may be chosen instead. */
const bodyRules = z.strictObject({
  mode,
  majority,
  tallyVisibility: z.enum(TALLY_VISIBILITIES),
  languageGate: z.boolean(),
  modes: list(mode, BALLOT_MODES.length, 1),
  majorities: list(majority, MAJORITIES.length + MAX_DEFINED, 1),
  questions: z.exactOptional(
    z.strictObject({ RECOMMENDATION: z.exactOptional(majority), AMENDMENT: z.exactOptional(majority) }),
  ),
});

const seconds = z.int().min(5).max(7200);
const speaking = z.strictObject({
  seconds: seconds.nullable(),
  replySeconds: seconds,
  repliesPerItem: z.int().min(0).max(20),
  policy: z.enum(["FIRST_COME", "FEWEST_FIRST"]),
  observersLast: z.boolean(),
});

export const ruleSet = z.strictObject({
  code: code(/^[A-Z][A-Z0-9_-]{1,39}$/, FORM.ruleSetCode),
  title: line(200),
  citation: prose(1000),
  quorum,
  majorities: z.exactOptional(list(majorityRule, MAX_DEFINED, 1)),
  rounds: z.exactOptional(
    z.strictObject({ maximum: z.int().min(2).max(20), after: list(z.enum(ROUND_REASONS), 2, 1) }),
  ),
  bodies: z.strictObject({
    REGIONAL: bodyRules,
    PLENARY: bodyRules,
    DRAFTING_GROUP: z.exactOptional(bodyRules),
    PANEL: z.exactOptional(bodyRules),
  }),
  allowVoteChange: z.boolean(),
  changeUntil: z.exactOptional(z.enum(["LOCK", "CLOSE"])),
  headMayOverride: z.exactOptional(z.boolean()),
  mayCast: z.exactOptional(list(z.enum(["HEAD", "ALTERNATE", "DELEGATE", "ADVISER"]), 4, 1)),
  lateAdmission: z.exactOptional(z.boolean()),
  lockSeconds: z.exactOptional(z.int().min(3).max(600)),
  disclosure: z.exactOptional(
    z.strictObject({
      papers: z.int().min(2).max(1000),
      hideUnanimity: z.boolean(),
      outside: z.exactOptional(z.int().min(2).max(1000)),
      repeats: z.exactOptional(z.int().min(-1).max(1000)),
    }),
  ),
  texts: z.exactOptional(z.strictObject({ minimumSponsors: z.int().min(1).max(100), subAmendments: z.boolean() })),
  speaking: z.exactOptional(speaking),
  alphabeticalOrder: z.exactOptional(z.enum(LANGUAGES)),
  citations: z.exactOptional(z.partialRecord(z.enum(CITABLE_TOPICS), prose(1000))),
});

export type BodyRules = z.infer<typeof bodyRules>;
export type RuleSet = z.infer<typeof ruleSet>;
