import type { Loads } from "../../platform/graphql/row-loaders.js";
import { regionById } from "../conference/conference.loaders.js";
import type { Region } from "../conference/regions/region.entity.js";
import { roundTableById } from "./round-table.loaders.js";

/** Returns the region of a round table, if it has one. Regions are known in the whole conference, so it needs no admission. */
export async function loadRegionOf(loads: Loads, roundTableId: string): Promise<Region | null> {
  const { regionId } = (await loads.load(roundTableById, roundTableId))!;
  return regionId === null ? null : loads.load(regionById, regionId);
}
