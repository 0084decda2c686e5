import { isFromOtherRegion } from "../../conference/structure.rules.js";
import type { LooseFile } from "./format.rules.js";
import { checkPresentation } from "./presentations.rules.js";
import { checkRecommendations } from "./recommendations.rules.js";
import { checkLanguages, namesIn } from "./references.rules.js";
import { checkDay } from "./sittings.rules.js";
import { checkUnique, type Findings, readableItems } from "../../conference/checks/problem.rules.js";
import { CONFERENCE } from "./sentences/conference.rules.js";
import { DELEGATION } from "./sentences/people.rules.js";
import { ROUND_TABLE, AGENDA } from "./sentences/programme.rules.js";

type FileRoundTable = NonNullable<NonNullable<LooseFile["roundTables"]>[number]>;

/**
 * Checks round tables with their seats, times and recommendations. A member cannot have seats in two regional round
 * tables, because each region has only one and a member may sit only in that of its own region.
 */
export function checkProgramme(found: Findings, file: LooseFile): void {
  const roundTables = readableItems(file.roundTables);
  const at = (key: keyof FileRoundTable, value: (roundTable: FileRoundTable) => string | undefined) =>
    roundTables.map(([index, roundTable]) => [["roundTables", index, key], value(roundTable)] as const);
  checkUnique(
    found,
    at("code", (roundTable) => roundTable.code),
    ROUND_TABLE.codeRepeated,
  );
  checkUnique(
    found,
    at("kind", ({ kind }) => (kind === "PLENARY" ? kind : undefined)),
    ROUND_TABLE.plenaryRepeated,
  );
  checkUnique(
    found,
    at("region", ({ kind, region }) => (kind === "REGIONAL" ? region : undefined)),
    ROUND_TABLE.regionRepeated,
  );
  for (const [index, roundTable] of roundTables) {
    const path = ["roundTables", index];
    checkLanguages(found, [...path, "titles"], roundTable.titles ?? {}, file);
    for (const [item, { titles = {}, presentation, earlierConclusions }] of readableItems(roundTable.agenda)) {
      checkUnique(
        found,
        readableItems(earlierConclusions).map(([index, symbol]) => [
          [...path, "agenda", item, "earlierConclusions", index],
          symbol,
        ]),
        AGENDA.conclusionRepeated,
      );
      checkLanguages(found, [...path, "agenda", item, "titles"], titles, file);
      if (presentation) checkPresentation(found, [...path, "agenda", item, "presentation"], presentation, file);
    }
    checkRoundTableRegion(found, index, roundTable, file);
    checkDay(found, [...path, "startsAt"], roundTable.startsAt, file);
    checkSeats(found, index, roundTable, file);
    checkRecommendations(found, index, roundTable, file);
  }
}

function checkRoundTableRegion(found: Findings, index: number, roundTable: FileRoundTable, file: LooseFile): void {
  const path = ["roundTables", index, "region"];
  const regions = namesIn(file.regions?.map((region) => region?.code));
  if (roundTable.kind === "REGIONAL" && !("region" in roundTable)) found.add(path, ROUND_TABLE.needsRegion, "MISSING");
  if (roundTable.kind && roundTable.kind !== "REGIONAL" && "region" in roundTable) {
    found.add(path, ROUND_TABLE.regionNotAllowed, "CONFLICT");
  }
  if (roundTable.region !== undefined && regions && !regions.has(roundTable.region)) {
    found.add(path, CONFERENCE.unknownRegion, "UNKNOWN_REFERENCE");
  }
}

function checkSeats(found: Findings, index: number, roundTable: FileRoundTable, file: LooseFile): void {
  const path = ["roundTables", index, "seats"];
  const { kind, seats } = roundTable;
  if (kind && kind !== "REGIONAL" && seats === "REGION") found.add(path, ROUND_TABLE.regionSeatsNotAllowed, "CONFLICT");
  if (kind === "REGIONAL" && seats === "ALL") found.add(path, ROUND_TABLE.allSeatsNotAllowed, "CONFLICT");
  if (!Array.isArray(seats)) return;
  const places = readableItems(seats).map(([seat, ref]) => [[...path, seat], ref] as const);
  checkUnique(found, places, ROUND_TABLE.seatRepeated);
  for (const [place, ref] of places) {
    if (!file.delegations) continue;
    const delegation = file.delegations.find((one) => one?.ref === ref);
    if (!delegation) found.add(place, DELEGATION.unknown, "UNKNOWN_REFERENCE");
    else if (kind === "REGIONAL" && isFromOtherRegion(delegation, roundTable.region)) {
      found.add(place, ROUND_TABLE.otherRegion, "CONFLICT");
    }
  }
}
