import { organisationKey } from "../../conference/structure.rules.js";
import type { LooseFile } from "./format.rules.js";
import { namesIn } from "./references.rules.js";
import { checkUnique, type Findings, readableItems } from "../../conference/checks/problem.rules.js";
import { CONFERENCE } from "./sentences/conference.rules.js";
import { DELEGATION } from "./sentences/people.rules.js";

type Delegation = NonNullable<NonNullable<LooseFile["delegations"]>[number]>;

/**
 * Checks that each delegation represents one country or organisation, is the only one to do so, and has at most one
 * head.
 */
export function checkDelegations(found: Findings, file: LooseFile): void {
  const regions = namesIn(file.regions?.map((region) => region?.code));
  const hasRegionalRoundTables = readableItems(file.roundTables).some(
    ([, roundTable]) => roundTable.kind === "REGIONAL",
  );
  for (const [index, delegation] of readableItems(file.delegations)) {
    checkRepresented(found, index, delegation);
    checkRegion(found, index, delegation, regions, hasRegionalRoundTables);
    checkDelegates(found, index, delegation);
    if (file.conference?.requiresCredentials === false && (delegation.credentials ?? "ACCEPTED") !== "ACCEPTED")
      found.add(["delegations", index, "credentials"], DELEGATION.noCredentials, "CONFLICT");
  }
  checkUnique(
    found,
    readableItems(file.delegations).map(([index, one]) => [["delegations", index, "country"], one.country]),
    DELEGATION.countryRepeated,
  );
  checkUnique(
    found,
    readableItems(file.delegations).map(([index, one]) => [
      ["delegations", index, "organisation"],
      one.organisation && organisationKey(one.organisation),
    ]),
    DELEGATION.organisationRepeated,
  );
}

/** Uses `in`, because an invalid country is undefined here: it is reported as invalid, not as missing. */
function checkRepresented(found: Findings, index: number, delegation: Delegation): void {
  const country = "country" in delegation;
  const organisation = "organisation" in delegation;
  if (!country && !organisation) found.add(["delegations", index], DELEGATION.representsNobody, "MISSING");
  if (country && organisation) {
    found.add(["delegations", index, "organisation"], DELEGATION.representsBoth, "CONFLICT");
  } else if (organisation && "names" in delegation) {
    found.add(["delegations", index, "names"], DELEGATION.namesOfOrganisation, "CONFLICT");
  }
  if (organisation && !country && isMember(delegation)) {
    found.add(["delegations", index, "kind"], DELEGATION.organisationAsMember, "CONFLICT");
  }
}

function checkRegion(
  found: Findings,
  index: number,
  delegation: Delegation,
  regions: ReadonlySet<string> | null,
  hasRegionalRoundTables: boolean,
): void {
  const { region } = delegation;
  const member = isMember(delegation) && !("organisation" in delegation);
  const path = ["delegations", index, "region"];
  if (region != null && regions && !regions.has(region)) found.add(path, CONFERENCE.unknownRegion, "UNKNOWN_REFERENCE");
  if (!("region" in delegation) && hasRegionalRoundTables && member) {
    found.add(path, DELEGATION.needsRegion, "MISSING");
  }
}

/** An invalid kind is undefined here, and neither of the two. */
function isMember(delegation: Delegation): boolean {
  return delegation.kind === "MEMBER" || !("kind" in delegation);
}

function checkDelegates(found: Findings, index: number, { delegates }: Delegation): void {
  checkUnique(
    found,
    readableItems(delegates).map(([at, one]) => [
      ["delegations", index, "delegates", at, "function"],
      one.function === "HEAD" ? "HEAD" : undefined,
    ]),
    DELEGATION.headRepeated,
  );
  for (const [at, { languages }] of readableItems(delegates)) {
    checkUnique(
      found,
      readableItems(languages).map(([nth, language]) => [
        ["delegations", index, "delegates", at, "languages", nth],
        language,
      ]),
      CONFERENCE.languageRepeated,
    );
  }
}
