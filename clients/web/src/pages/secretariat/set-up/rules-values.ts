import type {
  BodyRulesInput,
  ChangeRulesInput,
  QuorumBasis,
  QuorumRuleInput,
  RoundTableKind,
} from "../../../api/generated/types.js";
import type { Effect } from "../../../features/structure/effects.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { majorityLabel } from "../../../parts/ballot/majority-label.js";
import { changedValues, type SetUpConference } from "./structure.js";

export type RuleSet = SetUpConference["ruleSet"];
export type Body = Omit<RuleSet["bodies"][number], "__typename">;
export type BodyKey = Exclude<keyof Body, "kind">;

/** The rules as the form holds them. Numbers are texts while somebody types them. */
export interface RuleValues {
  readonly bodies: readonly Body[];
  readonly quorum: {
    readonly kind: "MORE" | "AT_LEAST" | "NUMBER";
    readonly numerator: string;
    readonly denominator: string;
    readonly number: string;
    readonly basis: QuorumBasis;
  };
  readonly allowsVoteChange: boolean;
  readonly allowsLateAdmission: boolean;
  readonly lockSeconds: string;
  readonly minimumSponsors: string;
}

export const BODY_KEYS: readonly BodyKey[] = ["mode", "majority", "tallyVisibility", "hasLanguageGate"];

export function valuesOf(ruleSet: RuleSet): RuleValues {
  const { quorum, bodies, allowsVoteChange, allowsLateAdmission } = ruleSet;
  return {
    bodies,
    quorum: {
      kind: quorum.number !== null ? "NUMBER" : quorum.isStrict ? "MORE" : "AT_LEAST",
      numerator: String(quorum.numerator),
      denominator: String(quorum.denominator),
      number: String(quorum.number ?? ""),
      basis: quorum.basis,
    },
    allowsVoteChange,
    allowsLateAdmission,
    lockSeconds: String(ruleSet.lockSeconds),
    minimumSponsors: String(ruleSet.minimumSponsors),
  };
}

/** Returns what has changed, as the API expects it. */
export function toRulesInput(first: RuleValues, values: RuleValues): Omit<ChangeRulesInput, "conferenceId"> {
  const { bodies, quorum, lockSeconds, minimumSponsors, ...switches } = changedValues(first, values);
  return {
    ...switches,
    ...(bodies && { bodies: toBodiesInput(first.bodies, bodies) }),
    ...(quorum && { quorum: toQuorumInput(first.quorum, quorum) }),
    ...(lockSeconds && { lockSeconds: Number(lockSeconds) }),
    ...(minimumSponsors && { minimumSponsors: Number(minimumSponsors) }),
  };
}

/** A kind without rules of its own follows the plenary. So all others are named first, which gives them their own. */
function toBodiesInput(first: readonly Body[], bodies: readonly Body[]): BodyRulesInput[] {
  return bodies
    .map((body, index) => ({ ...changedValues(first[index]!, body), kind: body.kind }))
    .sort((a, b) => Number(a.kind === "PLENARY") - Number(b.kind === "PLENARY"));
}

/** The figures make sense only together, so a change of one sends all. */
function toQuorumInput(first: RuleValues["quorum"], quorum: RuleValues["quorum"]): QuorumRuleInput {
  const { basis, ...figures } = changedValues(first, quorum);
  const { kind, numerator, denominator, number } = quorum;
  const size =
    kind === "NUMBER"
      ? { number: Number(number) }
      : { numerator: Number(numerator), denominator: Number(denominator), isStrict: kind === "MORE" };
  return { ...(basis && { basis }), ...(Object.keys(figures).length > 0 && size) };
}

/** Says each rule that changes, with what it was. */
export function describeRules(first: RuleValues, values: RuleValues, ruleSet: RuleSet): Effect[] {
  const before = sentencesOf(first);
  const general = sentencesOf(values).flatMap((title, index): Effect[] =>
    title === before[index] ? [] : [{ icon: "pen", title, words: t("effect.before", { value: before[index]! }) }],
  );
  return [...BODY_KEYS.flatMap((key) => describeBodies(first.bodies, values.bodies, key, ruleSet)), ...general];
}

function describeBodies(first: readonly Body[], bodies: readonly Body[], key: BodyKey, ruleSet: RuleSet): Effect[] {
  const kindsByTitle = new Map<string, RoundTableKind[]>();
  for (const [index, body] of bodies.entries()) {
    if (body[key] === first[index]![key]) continue;
    const title = t("effect.value", { label: t(`rules.${key}`), value: labelOf(key, body[key], ruleSet) });
    kindsByTitle.set(title, [...(kindsByTitle.get(title) ?? []), body.kind]);
  }
  return Array.from(kindsByTitle, ([title, kinds]) => ({
    icon: "pen",
    title,
    words:
      kinds.length === bodies.length ? t("rules.allKinds") : list(kinds.map((kind) => enumLabel("tableKind", kind))),
  }));
}

/** Returns a rule for ballots in words. */
export function labelOf(key: BodyKey, value: string | boolean, { majorities }: RuleSet): string {
  if (typeof value === "boolean") return t(value ? "rules.gate" : "rules.noGate");
  if (key === "majority")
    return majorityLabel(
      value,
      majorities.find(({ name }) => name === value),
    );
  return enumLabel(key === "mode" ? "mode" : "tallyShown", value);
}

/** The rules that are the same at all round tables, the quorum first. */
export function sentencesOf(values: RuleValues): string[] {
  const { kind, numerator, denominator, number, basis } = values.quorum;
  const share = { share: `${numerator}/${denominator}`, basis: enumLabel("basis", basis) };
  return [
    kind === "NUMBER"
      ? t("rule.quorumNumber", { number: Number(number) })
      : t(kind === "MORE" ? "rule.quorumMore" : "rule.quorumAtLeast", share),
    t(values.allowsVoteChange ? "rule.change" : "rule.noChange"),
    t(values.allowsLateAdmission ? "rule.late" : "rule.notLate"),
    t("rule.lock", { seconds: Number(values.lockSeconds) }),
    t("rule.sponsors", { count: Number(values.minimumSponsors) }),
  ];
}
