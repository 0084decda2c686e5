import type { TextRegionsFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";

/** Returns the regions from which a text has come, such as "Africa and Americas"; empty if there are none. */
export function regionsOf({ lineage }: Pick<TextRegionsFragment, "lineage">): string {
  const regional = lineage.ancestors.filter(({ bodyKind }) => bodyKind === "REGIONAL");
  return list([...new Set(regional.map(({ bodyTitle }) => bodyTitle))]);
}
