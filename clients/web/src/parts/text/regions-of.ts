import type { TextRegionsFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";

/** Returns the regions from which a text has come, such as "Africa and Americas"; empty if there are none. */
export const regionsOf = ({ originRegions }: Pick<TextRegionsFragment, "originRegions">): string =>
  regionNames(originRegions);

export const regionNames = (regions: readonly { readonly name: string }[]): string =>
  list(regions.map(({ name }) => name));
