import "./text.css";
import type { CorrectionFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";

interface CorrectedProps {
  readonly text: { readonly editorialCorrections: readonly CorrectionFieldsFragment[] };
  /** Null for the title. */
  readonly paragraphId: string | null;
  readonly label?: string | undefined;
}

/** Marks the editorial corrections of a paragraph or of the title, with the words before and after. */
export function Corrected({ text, paragraphId, label }: CorrectedProps) {
  return text.editorialCorrections
    .filter((one) => one.paragraphId === paragraphId && !one.undoneAt)
    .map(({ version, formerWords, words, level }) => (
      <p key={version} className="corrected">
        {label ?? t(paragraphId ? "text.corrected" : "text.correctedTitle")}{" "}
        {words && (
          <bdi>
            <del>{formerWords}</del> <ins>{words}</ins>
          </bdi>
        )}
        {words && level && " · "}
        {level && t("text.correctedLevel")}
      </p>
    ));
}
