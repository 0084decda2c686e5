import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { mergedFrom } from "../../parts/text/merge-difference.js";
import type { TextDetails } from "./types.js";

/** A text of the plenary comes from the round tables that have adopted it, whoever proposed it there. */
export function originOf(text: TextDetails): string {
  const { origins, isChairsText, proposedBy } = text;
  if (text.isFromMerge) return mergedFrom(text) ?? t("text.merged", { count: origins.length });
  const name = origins[0]?.bodyTitle;
  // The region has adopted only the first version.
  if (name) return text.currentVersion.number > 1 ? t("ending.from", { names: name }) : t("text.adoptedBy", { name });
  return isChairsText ? t("text.chairs") : t("text.proposedBy", { name: nameOf(proposedBy) });
}
