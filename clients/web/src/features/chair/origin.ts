import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { mergedFrom } from "../../parts/text/merge-difference.js";
import type { TextDetails } from "./types.js";

/** A text of the plenary comes from the round tables that have adopted it, whoever proposed it there. */
export function originOf(text: TextDetails): string {
  const { origins, isChairsText, proposedBy } = text;
  if (text.isFromMerge) return mergedFrom(text) ?? t("text.merged", { count: origins.length });
  if (origins[0])
    return t(text.currentVersion.number > 1 ? "text.changedFrom" : "text.adoptedBy", { name: origins[0].bodyTitle });
  return isChairsText ? t("text.chairs") : t("text.proposedBy", { name: nameOf(proposedBy) });
}
