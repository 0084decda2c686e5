import type { LooseFile } from "./format.rules.js";
import { checkUnique, type Findings, readableItems } from "../../conference/checks/problem.rules.js";
import { CONFERENCE } from "./sentences/conference.rules.js";
import { ROUND_TABLE } from "./sentences/programme.rules.js";

/** Checks dates, working languages and regions of the conference. */
export function checkConference(found: Findings, file: LooseFile): void {
  const { startsOn, endsOn, workingLanguages } = file.conference ?? {};
  if (startsOn && endsOn && endsOn < startsOn) {
    found.add(["conference", "endsOn"], CONFERENCE.endsBeforeStart, "ENDS_BEFORE_START");
  }
  checkUnique(
    found,
    readableItems(workingLanguages).map(([index, language]) => [["conference", "workingLanguages", index], language]),
    CONFERENCE.languageRepeated,
  );
  checkUnique(
    found,
    readableItems(file.regions).map(([index, region]) => [["regions", index, "code"], region.code]),
    CONFERENCE.regionRepeated,
  );
  for (const [index, { names }] of readableItems(file.regions)) {
    for (const [, language] of names ? readableItems(workingLanguages) : []) {
      if (!names || language in names) continue;
      found.add(["regions", index, "names", language], CONFERENCE.regionNeedsName, "MISSING");
    }
  }
}

/** Checks that the rule set has rules for each kind of round table in the file. */
export function checkKindsOfRoundTables(found: Findings, file: LooseFile): void {
  const bodies = file.ruleSet?.bodies;
  for (const [index, { kind }] of readableItems(file.roundTables)) {
    if (!bodies || !kind || kind === "REGIONAL" || kind === "PLENARY" || bodies[kind]) continue;
    found.add(["roundTables", index, "kind"], ROUND_TABLE.noRules({ kind }), "UNKNOWN_REFERENCE");
  }
}
