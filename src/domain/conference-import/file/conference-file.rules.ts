import { checkRuleSet } from "../../conference/checks/check-rule-set.rules.js";
import { checkConference, checkKindsOfRoundTables } from "./conference.rules.js";
import { checkConsultations } from "./consultations.rules.js";
import { checkDelegations } from "./delegations.rules.js";
import { type ConferenceFile, conferenceFile, type LooseFile } from "./format.rules.js";
import { messageFor, reportIssues } from "../../conference/checks/issues.rules.js";
import { checkProgramme } from "./programme.rules.js";
import { checkQuotas } from "./quotas.rules.js";
import { checkRefs } from "./references.rules.js";
import { checkSittings } from "./sittings.rules.js";
import { checkStaff } from "./staff.rules.js";
import { scanJson } from "./json-source.rules.js";
import { parseLists } from "../../conference/checks/list.rules.js";
import { Findings, type Path, type Problem } from "../../conference/checks/problem.rules.js";
import { SHIPPED_RULE_SETS } from "../../conference/checks/shipped-rule-sets.rules.js";
import { SOURCE } from "./sentences/source.rules.js";

export type { ConferenceFile } from "./format.rules.js";
export type { Problem } from "../../conference/checks/problem.rules.js";
export { seatedDelegations } from "./seats.rules.js";
export type { BodyRules, RuleSet } from "../../conference/checks/rule-set-format.rules.js";
export { CONSENSUS_RULE_SET, GENERIC_RULE_SET } from "../../conference/checks/shipped-rule-sets.rules.js";

export type ConferenceFileReading = { ok: true; file: ConferenceFile } | { ok: false; problems: Problem[] };

/** Maximum length of a file in UTF-16 code units. A conference with 200 delegations needs about 100,000. */
const MAXIMUM_LENGTH = 16_000_000;

/** Reads a conference file (docs/reference/conference-file.md). Returns the file or all its problems. Never throws. */
export function readConferenceFile(text: string): ConferenceFileReading {
  const found = new Findings();
  const source = text.startsWith("\uFEFF") ? text.slice(1) : text;
  if (source.length > MAXIMUM_LENGTH) {
    found.add([], SOURCE.tooLong({ maximum: MAXIMUM_LENGTH }), "OUT_OF_RANGE");
    return { ok: false, problems: found.report() };
  }
  const { syntaxError, duplicates } = scanJson(source);
  if (syntaxError) {
    found.add([], SOURCE.notJson(syntaxError), "NOT_JSON");
    return { ok: false, problems: found.report() };
  }
  for (const pointer of duplicates) found.problems.push({ pointer, sentence: SOURCE.keyRepeated, kind: "REPEATED" });
  return validate(found, source);
}

function validate(found: Findings, source: string): ConferenceFileReading {
  const raw: unknown = withShippedRules(JSON.parse(source));
  const { parsed, isComplete } = parseLists(() => conferenceFile.safeParse(raw, { error: messageFor }));
  const unreadable = parsed.success ? [] : reportIssues(found, parsed.error.issues);
  if (!isComplete) return { ok: false, problems: found.report(false) };
  if (typeof raw === "object" && raw !== null && !Array.isArray(raw)) {
    for (const path of unreadable) clearValue(raw, path);
    checkReferences(found, raw);
  }
  return parsed.success && found.problems.length === 0
    ? { ok: true, file: parsed.data }
    : { ok: false, problems: found.report() };
}

/** Replaces the name of a shipped rule set with the rule set. An unknown name stays and is reported as invalid. */
function withShippedRules(raw: unknown): unknown {
  if (typeof raw !== "object" || raw === null || !("ruleSet" in raw) || typeof raw.ruleSet !== "string") return raw;
  return Object.hasOwn(SHIPPED_RULE_SETS, raw.ruleSet) ? { ...raw, ruleSet: SHIPPED_RULE_SETS[raw.ruleSet] } : raw;
}

/**
 * Checks the rules that concern several values. Invalid values are ignored, so that one problem does not hide the
 * others.
 */
function checkReferences(found: Findings, file: LooseFile): void {
  checkRefs(found, file);
  checkConference(found, file);
  checkRuleSet(found, file.ruleSet);
  checkKindsOfRoundTables(found, file);
  checkDelegations(found, file);
  checkStaff(found, file);
  checkProgramme(found, file);
  checkSittings(found, file);
  checkConsultations(found, file);
  checkQuotas(found, file);
}

/** Sets the value at a path to undefined, if it exists. The key stays, so that the value does not count as missing. */
function clearValue(root: object, path: Path): void {
  let parent: unknown = root;
  for (const step of path.slice(0, -1)) {
    parent = typeof parent === "object" && parent !== null ? Reflect.get(parent, step) : undefined;
  }
  const key = path.at(-1);
  if (typeof parent !== "object" || parent === null || key === undefined) return;
  if (Object.hasOwn(parent, key)) Reflect.set(parent, key, undefined);
}
