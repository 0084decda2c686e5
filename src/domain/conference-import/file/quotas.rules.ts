import { MOST } from "../../conference/structure.rules.js";
import { QUOTAS } from "../../quotas.rules.js";
import type { LooseFile } from "./format.rules.js";
import { type Findings, readableItems } from "../../conference/checks/problem.rules.js";
import { PERSON } from "./sentences/people.rules.js";
import { SITTING } from "./sentences/programme.rules.js";
import { RECOMMENDATION } from "./sentences/recommendations.rules.js";

/** Checks the quotas that several lists of a file share. */
export function checkQuotas(found: Findings, file: LooseFile): void {
  const delegates = readableItems(file.delegations).flatMap(([, one]) => one.delegates ?? []);
  if (delegates.length > QUOTAS.delegatesOfConference)
    found.add(["delegations"], PERSON.tooManyDelegates({ maximum: QUOTAS.delegatesOfConference }), "OUT_OF_RANGE");
  const single = readableItems(file.roundTables).filter(([, { room, startsAt }]) => room ?? startsAt);
  const listed = file.sittings?.length ?? 0;
  if (listed <= MOST.sittings && listed + single.length > MOST.sittings)
    found.add(["sittings"], SITTING.tooMany({ maximum: MOST.sittings }), "OUT_OF_RANGE");
  for (const [index, { agenda }] of readableItems(file.roundTables)) {
    const texts = readableItems(agenda).flatMap(([, item]) => item.recommendations ?? []);
    if (texts.length > QUOTAS.textsOfRoundTable)
      found.add(
        ["roundTables", index, "agenda"],
        RECOMMENDATION.tooMany({ maximum: QUOTAS.textsOfRoundTable }),
        "OUT_OF_RANGE",
      );
  }
}
