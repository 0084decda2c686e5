import type { DifferingFigures } from "../../../../../common/figures/figures.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";

/** Says which figures only the original has, and which only the translation. */
export function sentencesAbout({ onlyInOriginal, onlyInTranslation }: DifferingFigures): string {
  return [
    t("queue.figures.differ"),
    ...(onlyInOriginal.length > 0 ? [t("queue.figures.inOriginal", { figures: list(onlyInOriginal) })] : []),
    ...(onlyInTranslation.length > 0 ? [t("queue.figures.inTranslation", { figures: list(onlyInTranslation) })] : []),
  ].join(" ");
}
