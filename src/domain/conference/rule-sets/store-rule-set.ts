import type { EntityManager } from "typeorm";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { canonicalJson } from "../../../platform/kernel/json.js";
import type { RuleSet as WrittenRuleSet } from "../checks/rule-set-format.rules.js";

/**
 * Returns the id of the rule set. Rule sets never change: identical rules are reused, different rules become the next
 * version. The series must be locked.
 */
export async function storeRuleSet(tx: EntityManager, seriesId: string, ruleSet: WrittenRuleSet): Promise<string> {
  const { code, title, citation, ...rules } = ruleSet;
  const known: { id: string; version: number; title: string; citation: string; rules: typeof rules }[] = await tx.query(
    "SELECT id, version, title, citation, rules FROM rule_set WHERE series_id = $1 AND code = $2 ORDER BY version DESC",
    [seriesId, code],
  );
  const same = known.find(
    (one) => one.title === title && one.citation === citation && canonicalJson(one.rules) === canonicalJson(rules),
  );
  if (same) return same.id;
  const id = uuidv7();
  await tx.query(
    "INSERT INTO rule_set (id, series_id, code, version, title, citation, rules) VALUES ($1, $2, $3, $4, $5, $6, $7)",
    [id, seriesId, code, (known[0]?.version ?? 0) + 1, title, citation, JSON.stringify(rules)],
  );
  return id;
}

/** Returns a rule set as a conference file has it. The entity would add the defaults. */
export async function readWrittenRuleSet(tx: EntityManager, id: string): Promise<WrittenRuleSet> {
  const [row]: { ruleSet: WrittenRuleSet }[] = await tx.query(
    `SELECT jsonb_build_object('code', code, 'title', title, 'citation', citation) || rules AS "ruleSet" FROM rule_set WHERE id = $1`,
    [id],
  );
  return row!.ruleSet;
}
