import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { regionsOf } from "../../parts/text/regions-of.js";
import type { TextDetails } from "./types.js";

/** A text of the plenary comes from the round tables that have adopted it, whoever proposed it there. */
export function originOf(text: TextDetails): string {
  const { origins, isChairsText, proposedBy } = text;
  if (origins.some(({ relation }) => relation === "MERGED"))
    return regionsOf(text)
      ? t("text.mergedFrom", { names: regionsOf(text) })
      : t("text.merged", { count: origins.length });
  if (origins[0]) return t("text.adoptedBy", { name: origins[0].bodyTitle });
  return isChairsText ? t("text.chairs") : t("text.proposedBy", { name: nameOf(proposedBy) });
}
