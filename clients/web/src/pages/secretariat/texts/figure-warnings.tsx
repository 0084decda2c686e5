import { differingFigures } from "../../../../../../common/figures/figures.js";
import { differingUnits } from "../../../../../../common/figures/units-of-time.js";
import type { Locale } from "../../../api/generated/types.js";
import { sentencesAbout } from "../../../parts/languages/differing-figures.js";
import { labelOf } from "./translation-row.js";
import type { Row, Text } from "./translation.js";

interface FigureWarningsProps {
  readonly text: Text;
  readonly to: Locale;
  readonly rows: readonly Row[];
}

/** Names the paragraphs whose figures differ from those of the original, before somebody calls the translation checked. */
export function FigureWarnings({ text, to, rows }: FigureWarningsProps) {
  return rows.map((row) => {
    const original = { text: row.original, locale: text.currentVersion.originalLocale };
    const translation = { text: row.translation, locale: to };
    const found = [differingFigures(original, translation), differingUnits(original, translation)];
    const onlyInOriginal = found.flatMap((one) => one.onlyInOriginal);
    const onlyInTranslation = found.flatMap((one) => one.onlyInTranslation);
    if (row.translation === "" || onlyInOriginal.length + onlyInTranslation.length === 0) return null;
    return (
      <div key={row.key} className="notice is-warning">
        <strong>{labelOf(row)}</strong>
        <p>{sentencesAbout({ onlyInOriginal, onlyInTranslation })}</p>
      </div>
    );
  });
}
