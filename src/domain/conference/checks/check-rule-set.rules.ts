import { checkUnique, type Findings, type Loose, type Path, readableItems } from "./problem.rules.js";
import { BODY_KINDS, type BodyRules, MAJORITIES, type RuleSet } from "./rule-set-format.rules.js";

/** Checks that quorum and majorities can be reached, that all names exist, and that each default is an allowed value. */
export function checkRuleSet(found: Findings, ruleSet: Loose<RuleSet> | undefined): void {
  const { quorum, bodies, majorities } = ruleSet ?? {};
  if (quorum) checkQuorum(found, quorum);
  const defined = readableItems(majorities);
  const names = defined.map(([index, { name }]): [Path, string | undefined] => [
    ["ruleSet", "majorities", index, "name"],
    name,
  ]);
  checkUnique(found, names, "Another majority already has this name.");
  for (const [path, name] of names)
    if (name && RESERVED.includes(name))
      found.add(path, "This name belongs to a standard majority. Choose another name.", "REPEATED");
  for (const [index, { numerator = 0, denominator = Infinity, strict = false }] of defined)
    if (isImpossible(numerator, denominator, strict))
      found.add(
        ["ruleSet", "majorities", index],
        "This majority can never be reached. It requires more votes than there are.",
        "UNREACHABLE",
      );
  const known: readonly string[] = [...MAJORITIES, ...names.flatMap(([, name]) => name ?? [])];
  for (const kind of BODY_KINDS) {
    const rules = bodies?.[kind];
    if (!rules) continue;
    checkBodyRules(found, ["ruleSet", "bodies", kind], rules);
    for (const [index, name] of readableItems(rules.majorities))
      if (!known.includes(name))
        found.add(
          ["ruleSet", "bodies", kind, "majorities", index],
          `There is no majority ${name}. Define it in ruleSet.majorities, or use one of ${MAJORITIES.join(", ")}.`,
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
    found.add(
      ["ruleSet", "quorum"],
      'The quorum needs either "numerator", "denominator" and "strict", or only "number" for a fixed number.',
      "MISSING",
    );
  else if (isImpossible(numerator ?? 0, denominator ?? Infinity, strict ?? false))
    found.add(
      ["ruleSet", "quorum"],
      "This quorum can never be reached. It requires more delegations than there are.",
      "UNREACHABLE",
    );
}

function checkBodyRules(found: Findings, path: Path, rules: { [Key in keyof BodyRules]?: unknown }): void {
  for (const [value, list] of [
    ["mode", "modes"],
    ["majority", "majorities"],
  ] as const) {
    const allowed = rules[list];
    if (!Array.isArray(allowed)) continue;
    if (rules[value] !== undefined && !allowed.includes(rules[value])) {
      found.add([...path, value], `This value must also be in the list "${list}".`, "CONFLICT");
    }
    checkUnique(
      found,
      readableItems(allowed as (string | undefined)[]).map(([index, item]) => [[...path, list, index], item]),
      "This value is already listed.",
    );
  }
  const { mode, majority } = rules;
  // With the mode CONSENSUS, another majority is allowed: it applies if a vote is requested.
  if (majority === "CONSENSUS" && mode !== undefined && mode !== "CONSENSUS") {
    found.add(
      [...path, "majority"],
      "The majority CONSENSUS is only possible with the mode CONSENSUS. Choose another majority.",
      "CONFLICT",
    );
  }
}
