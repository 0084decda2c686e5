import { QUOTAS } from "../../quotas.rules.js";
import type { LooseFile } from "./format.rules.js";
import { type Findings, readableItems } from "../../conference/checks/problem.rules.js";

/** Checks the quotas that several lists of a file share. */
export function checkQuotas(found: Findings, file: LooseFile): void {
  const delegates = readableItems(file.delegations).flatMap(([, one]) => one.delegates ?? []);
  if (delegates.length > QUOTAS.delegatesOfConference)
    found.add(["delegations"], `A conference can have ${QUOTAS.delegatesOfConference} delegates.`);
  for (const [index, { agenda }] of readableItems(file.roundTables)) {
    const texts = readableItems(agenda).flatMap(([, item]) => item.recommendations ?? []);
    if (texts.length > QUOTAS.textsOfRoundTable)
      found.add(["roundTables", index, "agenda"], `A round table can have ${QUOTAS.textsOfRoundTable} texts.`);
  }
}
