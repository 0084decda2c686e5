import { languageTag } from "../../platform/graphql/locale.js";
import { canonicalJson } from "../../platform/kernel/json.js";
import { BODY_KINDS, type BodyRules, type RuleSet } from "../conference/checks/rule-set-format.rules.js";
import { DEFAULT_RULES, majorityFor, QUESTIONS } from "../conference/rule-sets/rule-set.rules.js";
import type { BodyRulesInput, ChangeRulesInput, QuorumRuleInput, RuleCitationInput } from "./rules.inputs.js";

/** Returns the rules with the changes of the input, as a conference file would have them. The result is not checked. */
export function mergeRules(before: RuleSet, input: ChangeRulesInput): RuleSet {
  const { quorum, bodies, majorities, rounds, disclosure, speaking, minimumSponsors, allowsSubAmendments } = input;
  const texts = given({ minimumSponsors, subAmendments: allowsSubAmendments });
  const merged = {
    ...before,
    ...given({
      title: input.title,
      citation: input.citation,
      quorum: quorum && mergeQuorum(before.quorum, quorum),
      bodies: bodies?.reduce(mergeBodies, before.bodies),
      majorities: majorities?.map(({ isStrict: strict, ...rule }) => ({ ...rule, strict })),
      rounds: rounds && { ...rounds },
      allowVoteChange: input.allowsVoteChange,
      changeUntil: input.changeUntil,
      headMayOverride: input.headMayOverride,
      mayCast: input.mayCast,
      lateAdmission: input.allowsLateAdmission,
      lockSeconds: input.lockSeconds,
      disclosure: disclosure && {
        ...DEFAULT_RULES.disclosure,
        ...before.disclosure,
        ...given({
          papers: disclosure.minimumPapers,
          hideUnanimity: disclosure.hideUnanimity,
          outside: disclosure.minimumDissent,
          repeats: disclosure.repeatDifference,
        }),
      },
      texts: Object.keys(texts).length > 0 ? { ...DEFAULT_RULES.texts, ...before.texts, ...texts } : null,
      speaking: speaking && {
        ...DEFAULT_RULES.speaking,
        ...before.speaking,
        ...given(speaking),
        ...(speaking.seconds === null && { seconds: null }),
      },
      alphabeticalOrder: input.alphabeticalOrder && languageTag(input.alphabeticalOrder),
    }),
  } as RuleSet;
  // The format says these by leaving the key out.
  if (merged.majorities?.length === 0) delete merged.majorities;
  if (merged.rounds?.maximum === 1) delete merged.rounds;
  return withCitations(before, merged, input.citations ?? []);
}

/** Returns the properties that have a value. */
function given<Values extends object>(values: Values): { [Key in keyof Values]?: NonNullable<Values[Key]> } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value != null)) as never;
}

function mergeQuorum(before: RuleSet["quorum"], { isStrict, number, ...input }: QuorumRuleInput): object {
  const { numerator, denominator, strict, number: numberBefore, ...rest } = before;
  const changes = given({ ...input, strict: isStrict, number });
  const hasFraction = input.numerator != null || input.denominator != null;
  if (number != null) return { ...rest, ...changes };
  if (numberBefore !== undefined && !hasFraction) return { ...before, ...changes };
  return { ...rest, ...given({ numerator, denominator }), strict: strict ?? true, ...changes };
}

function mergeBodies(before: RuleSet["bodies"], input: BodyRulesInput): RuleSet["bodies"] {
  const kinds = input.kind ? [input.kind] : BODY_KINDS.filter((kind) => before[kind]);
  return {
    ...before,
    ...Object.fromEntries(kinds.map((kind) => [kind, mergeBody(before[kind] ?? before.PLENARY, input)])),
  };
}

function mergeBody({ questions: questionsBefore, ...before }: BodyRules, input: BodyRulesInput): BodyRules {
  const { mode, majority, tallyVisibility, hasLanguageGate: languageGate } = input;
  const asked = input.questions && Object.fromEntries(input.questions.map((one) => [one.question, one.majority]));
  const questions = asked ?? (majority == null ? questionsBefore : undefined);
  const named = [majority ?? [], Object.values(asked ?? {})].flat();
  return {
    ...before,
    ...given({ mode, majority, tallyVisibility, languageGate, questions }),
    modes: input.modes ?? [...new Set([...before.modes, ...(mode ? [mode] : [])])],
    majorities: input.majorities ?? [...new Set([...before.majorities, ...named])],
  };
}

/** Each decision cites the sources of its quorum and majority, which must not be those of a former rule. */
function withCitations(before: RuleSet, after: RuleSet, added: readonly RuleCitationInput[]): RuleSet {
  const majoritiesOf = ({ bodies }: RuleSet): string =>
    BODY_KINDS.map((kind) => QUESTIONS.map((question) => majorityFor(bodies[kind] ?? bodies.PLENARY, question))).join();
  const citations = { ...before.citations };
  if (canonicalJson(before.quorum) !== canonicalJson(after.quorum)) delete citations.quorum;
  if (majoritiesOf(before) !== majoritiesOf(after)) delete citations.majority;
  if (!before.citations && added.length === 0) return after;
  return {
    ...after,
    citations: { ...citations, ...Object.fromEntries(added.map((one) => [one.topic, one.citation])) },
  };
}
