import { In } from "typeorm";
import { requireDistinct } from "../../platform/graphql/input.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BallotMode } from "../ballot/ballot.enums.js";
import { checkRuleSet } from "../conference/checks/check-rule-set.rules.js";
import { messageFor, reportIssues } from "../conference/checks/issues.rules.js";
import { parseLists } from "../conference/checks/list.rules.js";
import { Findings } from "../conference/checks/problem.rules.js";
import {
  CITABLE_TOPICS,
  ruleSet as format,
  type RuleSet as WrittenRuleSet,
} from "../conference/checks/rule-set-format.rules.js";
import { SHIPPED_RULE_SETS } from "../conference/checks/shipped-rule-sets.rules.js";
import { CONFERENCE_CONTENT } from "../conference/conference.audit.js";
import { Conference } from "../conference/conference.entity.js";
import { reorderDelegations } from "../conference/delegations/insert-delegations.js";
import { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import type { DisclosureRule } from "../conference/rule-sets/rule-set.rules.js";
import { readWrittenRuleSet, storeRuleSet } from "../conference/rule-sets/store-rule-set.js";
import { REASONS } from "../error-reason.enums.js";
import { QUOTAS } from "../quotas.rules.js";
import { refuseInput, refuseValue, requireRoom } from "../refusals.js";
import { quorumStatusesOf } from "../round-table/quorum-status.js";
import { publishQuorumChange } from "../round-table/round-table.events.js";
import { addRoundTableConsequences, requireBallotsDeclared } from "./affected-round-tables.js";
import { mergeRules } from "./merge-rules.js";
import { requireLength } from "./require-values.js";
import type { ChangeRulesInput } from "./rules.inputs.js";
import { publishToAll, requireConferenceNotClosed, type StructureChange } from "./structure-change.js";
import { RulesChangedEvent } from "./structure.events.js";

/** Gives the conference another version of its rules, and returns it. */
export async function changeRules(change: StructureChange, input: ChangeRulesInput): Promise<RuleSet> {
  const { tx, conference, roundTables } = change;
  const { id, seriesId } = conference;
  const before = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  requireConferenceNotClosed(change);
  requireLists(input);
  const base = input.basedOn == null ? await readWrittenRuleSet(tx, before.id) : requireShipped(input.basedOn);
  const written = requireValid(mergeRules(base, input), input);
  await tx.query("SELECT FROM series WHERE id = $1 FOR NO KEY UPDATE", [seriesId]);
  const ruleSet = await tx.findOneByOrFail(RuleSet, { id: await storeRuleSet(tx, seriesId, written) });
  if (ruleSet.id === before.id) return before;
  requireRoom(
    "QUOTA_REACHED",
    ruleSet.version - 1,
    QUOTAS.versionsOfRules,
    "Rules can have {quota} versions in a series.",
  );
  const ids = roundTables.map((roundTable) => roundTable.id);
  await requireBallotsDeclared(tx, ids);
  const laxer = laxerField(before.rules.disclosure, ruleSet.rules.disclosure);
  if (laxer && (await tx.existsBy(Ballot, { roundTableId: In(ids), mode: BallotMode.SECRET })))
    refuseInput("DISCLOSURE_ONLY_STRICTER", `disclosure.${laxer}`, REASONS.DISCLOSURE_ONLY_STRICTER);
  const quorumBefore = await quorumStatusesOf(tx, ids);
  await tx.auditChange(CONFERENCE_CONTENT, id);
  await tx.update(Conference, { id }, { ruleSetId: ruleSet.id });
  await reorderDelegations(tx, id);
  publishToAll(change, RulesChangedEvent, { ruleSetId: ruleSet.id });
  for (const { entry, quorum } of await addRoundTableConsequences(change, quorumBefore))
    publishQuorumChange(tx, entry.roundTable.id, quorumBefore.get(entry.roundTable.id)!.quorum, quorum);
  return ruleSet;
}

/** `mergeRules()` turns these lists into objects, which would drop a repeated or unknown key without a word. */
function requireLists({ bodies, citations }: ChangeRulesInput): void {
  if (bodies?.length) requireLength("bodies", bodies, 8);
  for (const [index, body] of (bodies ?? []).entries()) {
    const questions = (body.questions ?? []).map(({ question }) => question);
    requireDistinct(`bodies.${index}.questions`, questions, "Name each kind of question only once.");
  }
  const topics = (citations ?? []).map(({ topic }) => topic);
  if (topics.some((topic) => !CITABLE_TOPICS.some((known) => known === topic)))
    refuseInput("VALUE_INVALID", "citations", `The topic must be one of ${CITABLE_TOPICS.join(", ")}.`);
  requireDistinct("citations", topics, "Name each topic only once.");
}

function requireShipped(code: string): WrittenRuleSet {
  if (Object.hasOwn(SHIPPED_RULE_SETS, code)) return SHIPPED_RULE_SETS[code]!;
  return refuseInput("VALUE_UNKNOWN", "basedOn", `Send ${Object.keys(SHIPPED_RULE_SETS).join(" or ")}.`);
}

/** Checks the rules as those of a conference file. Throws `InvalidInput` for the first problem. */
function requireValid(merged: WrittenRuleSet, input: ChangeRulesInput): WrittenRuleSet {
  const found = new Findings();
  const { parsed } = parseLists(() => format.safeParse(merged, { error: messageFor }));
  if (parsed.success) checkRuleSet(found, parsed.data);
  else reportIssues(found, parsed.error.issues, ["ruleSet"]);
  const [problem] = found.problems;
  if (!problem) return parsed.data!;
  const field = fieldOf(problem.pointer.split("/").slice(2), input);
  return refuseValue(field, problem.sentence, `${field}: ${problem.sentence.en}`);
}

/** The fields of the input whose names differ from the keys in a conference file. */
const FIELDS: Readonly<Record<string, string>> = {
  strict: "isStrict",
  papers: "minimumPapers",
  outside: "minimumDissent",
  repeats: "repeatDifference",
};

/** Returns the field of the input for a place in the rules, such as `bodies.0.majority` for bodies/PLENARY/majority. */
function fieldOf(steps: readonly string[], { bodies }: ChangeRulesInput): string {
  const [first, kind, key] = steps;
  if (first === "citations") return first;
  if (first !== "bodies") return steps.flatMap((step) => (step === "texts" ? [] : (FIELDS[step] ?? step))).join(".");
  const index = bodies?.findLastIndex((one) => (one.kind ?? kind) === kind) ?? -1;
  // Without a change of these rules, a majority that they name is no longer defined.
  if (index < 0) return "majorities";
  return `bodies.${index}.${key === "majorities" && !bodies![index]!.majorities ? "majority" : key}`;
}

/** Returns the field in which the new rule publishes more; undefined if there is none. */
function laxerField(before: DisclosureRule, after: DisclosureRule): string | undefined {
  const key = (["papers", "hideUnanimity", "outside", "repeats"] as const).find((one) => after[one] < before[one]);
  return key && (FIELDS[key] ?? key);
}
