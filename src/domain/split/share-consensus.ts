import { canonicalJson } from "../../platform/kernel/json.js";
import { BallotMode } from "../ballot/ballot.enums.js";
import { GENERIC_RULE_SET, ROUND_TABLE_RULES_CODE } from "../conference/checks/shipped-rule-sets.rules.js";
import { readWrittenRuleSet } from "../conference/rule-sets/store-rule-set.js";
import { RoundTableKind } from "../round-table/round-table.entity.js";
import { changeRules } from "../structure/change-rules.js";
import type { StructureChange } from "../structure/structure-change.js";

/**
 * Lets the first regions of a single round table decide by consensus if it does, unless they have rules of their own.
 * startRoundTable cannot do this: programs that create regional round tables themselves rely on a vote there.
 */
export async function shareConsensus(change: StructureChange): Promise<void> {
  const { tx, conference, roundTables } = change;
  if (roundTables.some(({ regionId }) => regionId !== null)) return;
  const { code, bodies } = await readWrittenRuleSet(tx, conference.ruleSetId);
  if (code !== ROUND_TABLE_RULES_CODE || bodies.PLENARY.mode !== "CONSENSUS") return;
  if (canonicalJson(bodies.REGIONAL) !== canonicalJson(GENERIC_RULE_SET.bodies.REGIONAL)) return;
  await changeRules(change, {
    conferenceId: conference.id,
    bodies: [{ kind: RoundTableKind.REGIONAL, mode: BallotMode.CONSENSUS, majority: "CONSENSUS" }],
    dryRun: false,
  });
}
