import type { ConferenceFile, LooseFile } from "./format.rules.js";

type FileRoundTable = Pick<NonNullable<NonNullable<LooseFile["roundTables"]>[number]>, "kind" | "region" | "seats">;

/**
 * Returns the delegations with a seat at a round table of a valid file, in the order of `seats` if it is a list,
 * otherwise in the order of the file. REGION and ALL include only members. An observer has a seat only if a list
 * contains it.
 */
export function seatedDelegations(
  file: Pick<ConferenceFile, "delegations">,
  roundTable: ConferenceFile["roundTables"][number],
): ConferenceFile["delegations"] {
  return seatedIndexes(file.delegations, roundTable).flatMap((index) => file.delegations[index] ?? []);
}

/** Returns the same as indexes in `delegations`. The file may be invalid: unknown delegations are skipped. */
export function seatedIndexes(
  delegations: NonNullable<LooseFile["delegations"]>,
  roundTable: FileRoundTable,
): number[] {
  const { seats } = roundTable;
  if (Array.isArray(seats)) {
    return seats
      .map((seat) => delegations.findIndex((one) => seat !== undefined && one?.ref === seat))
      .filter((at) => at >= 0);
  }
  if (seats === undefined || (seats === "REGION" && roundTable.region === undefined)) return [];
  return [...delegations.entries()]
    .filter(([, one]) => one && !isObserver(one) && (seats === "ALL" || one.region === roundTable.region))
    .map(([index]) => index);
}

export function isObserver(delegation: { kind?: "MEMBER" | "OBSERVER" | undefined }): boolean {
  return delegation.kind === "OBSERVER";
}
