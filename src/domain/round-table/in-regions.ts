import { MAX_FILTER_IDS, readFilterIds } from "../../platform/graphql/filter-ids.js";
import type { RoundTable } from "./round-table.entity.js";

/** The options of the field `regionIds` of a filter. */
export const REGION_IDS = {
  nullable: true,
  description: `Only those of the round tables of these regions, at most ${MAX_FILTER_IDS}. The plenary, panels and drafting groups have no region. An empty list matches nothing.`,
} as const;

/** Returns the round tables that `filterBy.regionIds` selects; all if it is not given. */
export function inRegions(
  roundTables: readonly RoundTable[],
  regionIds: readonly string[] | null | undefined,
): readonly RoundTable[] {
  const wanted = readFilterIds("regionIds", regionIds);
  return wanted ? roundTables.filter(({ regionId }) => regionId !== null && wanted.has(regionId)) : roundTables;
}
