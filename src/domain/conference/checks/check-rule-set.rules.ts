import { checkUnique, type Findings, type Loose, type Path, readableItems } from "./problem.rules.js";
import { BODY_KINDS, type BodyRules, MAJORITIES, type RuleSet } from "./rule-set-format.rules.js";
import { RULE_SET } from "./rule-set-sentences.rules.js";

/** Checks that quorum and majorities can be reached, that all names exist, and that each default is an allowed value. */
export function checkRuleSet(found: Findings, ruleSet: Loose<RuleSet> | undefined): void {
  const { quorum, bodies, majorities } = ruleSet ?? {};
  if (quorum) checkQuorum(found, quorum);
  const defined = readableItems(majorities);
  const names = defined.map(([index, { name }]): [Path, string | undefined] => [
    ["ruleSet", "majorities", index, "name"],
    name,
  ]);
  checkUnique(found, names, RULE_SET.nameRepeated);
  for (const [path, name] of names)
    if (name && RESERVED.includes(name)) found.add(path, RULE_SET.nameReserved, "REPEATED");
  for (const [index, { numerator = 0, denominator = Infinity, strict = false }] of defined)
    if (isImpossible(numerator, denominator, strict))
      found.add(["ruleSet", "majorities", index], RULE_SET.majorityUnreachable, "UNREACHABLE");
  const known: readonly string[] = [...MAJORITIES, ...names.flatMap(([, name]) => name ?? [])];
  for (const kind of BODY_KINDS) {
    const rules = bodies?.[kind];
    if (!rules) continue;
    checkBodyRules(found, ["ruleSet", "bodies", kind], rules);
    for (const [index, name] of readableItems(rules.majorities))
      if (!known.includes(name))
        found.add(
          ["ruleSet", "bodies", kind, "majorities", index],
          RULE_SET.unknownMajority({ name, standard: MAJORITIES.join(", ") }),
          "UNKNOWN_REFERENCE",
        );
  }
}

/** Names that a rule set cannot define. OTHER is the value of `Majority` for all majorities that it defines. */
const RESERVED: readonly string[] = [...MAJORITIES, "OTHER"];

const isImpossible = (numerator: number, denominator: number, strict: boolean): boolean =>
  numerator > denominator || (strict && numerator === denominator);

function checkQuorum(found: Findings, quorum: Loose<RuleSet["quorum"]>): void {
  const { numerator, denominator, strict, number } = quorum;
  const parts = [numerator, denominator, strict].filter((one) => one !== undefined).length;
  if (number === undefined ? parts !== 3 : parts !== 0)
    found.add(["ruleSet", "quorum"], RULE_SET.quorumIncomplete, "MISSING");
  else if (isImpossible(numerator ?? 0, denominator ?? Infinity, strict ?? false))
    found.add(["ruleSet", "quorum"], RULE_SET.quorumUnreachable, "UNREACHABLE");
}

function checkBodyRules(found: Findings, path: Path, rules: { [Key in keyof BodyRules]?: unknown }): void {
  for (const [value, list] of [
    ["mode", "modes"],
    ["majority", "majorities"],
  ] as const) {
    const allowed = rules[list];
    if (!Array.isArray(allowed)) continue;
    if (rules[value] !== undefined && !allowed.includes(rules[value])) {
      found.add([...path, value], RULE_SET.notInList({ list }), "CONFLICT");
    }
    checkUnique(
      found,
      readableItems(allowed as (string | undefined)[]).map(([index, item]) => [[...path, list, index], item]),
      RULE_SET.valueRepeated,
    );
  }
  const { mode, majority } = rules;
  // With the mode CONSENSUS, another majority is allowed: it applies if a vote is requested.
  if (majority === "CONSENSUS" && mode !== undefined && mode !== "CONSENSUS") {
    found.add([...path, "majority"], RULE_SET.consensusNeedsMode, "CONFLICT");
  }
}
