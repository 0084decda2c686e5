import { organisationKey } from "../../conference/structure.rules.js";
import type { LooseFile } from "./format.rules.js";
import { namesIn } from "./references.rules.js";
import { checkUnique, type Findings, readableItems } from "../../conference/checks/problem.rules.js";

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
      found.add(
        ["delegations", index, "credentials"],
        "The conference does without credentials. Leave this key out.",
        "CONFLICT",
      );
  }
  checkUnique(
    found,
    readableItems(file.delegations).map(([index, one]) => [["delegations", index, "country"], one.country]),
    "This country already has a delegation.",
  );
  checkUnique(
    found,
    readableItems(file.delegations).map(([index, one]) => [
      ["delegations", index, "organisation"],
      one.organisation && organisationKey(one.organisation),
    ]),
    "This organisation already has a delegation.",
  );
}

/** Uses `in`, because an invalid country is undefined here: it is reported as invalid, not as missing. */
function checkRepresented(found: Findings, index: number, delegation: Delegation): void {
  const country = "country" in delegation;
  const organisation = "organisation" in delegation;
  if (!country && !organisation)
    found.add(["delegations", index], "A delegation needs a country or an organisation.", "MISSING");
  if (country && organisation) {
    found.add(
      ["delegations", index, "organisation"],
      "A delegation can have a country or an organisation, but not both.",
      "CONFLICT",
    );
  } else if (organisation && "names" in delegation) {
    found.add(
      ["delegations", index, "names"],
      "Only a country can have names. An organisation has one name.",
      "CONFLICT",
    );
  }
  if (organisation && !country && isMember(delegation)) {
    found.add(
      ["delegations", index, "kind"],
      'An organisation can only be an observer. Write "kind": "OBSERVER".',
      "CONFLICT",
    );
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
  if (region != null && regions && !regions.has(region))
    found.add(path, "The file has no region with this code.", "UNKNOWN_REFERENCE");
  if (!("region" in delegation) && hasRegionalRoundTables && member) {
    found.add(path, "A member delegation needs a region, because the conference has regional round tables.", "MISSING");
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
    "The delegation already has a HEAD.",
  );
  for (const [at, { languages }] of readableItems(delegates)) {
    checkUnique(
      found,
      readableItems(languages).map(([nth, language]) => [
        ["delegations", index, "delegates", at, "languages", nth],
        language,
      ]),
      "This language is already listed.",
    );
  }
}
