import type { ParagraphKind, ParagraphLevel, VersionFieldsFragment } from "../../api/generated/types.js";
import { language, t } from "../../messages/messages.js";
import { enumLabel } from "../forms/action.js";
import { ParagraphLine } from "./paragraph-line.js";

interface Wording {
  readonly label: string | null;
  readonly text: string | null;
}

interface ParagraphsProps {
  /** In the current language. */
  readonly paragraphs: readonly (Wording & { readonly kind: ParagraphKind; readonly level: ParagraphLevel })[];
  /** The same paragraphs in the original language. */
  readonly original: readonly Wording[];
  /** If it is given, each paragraph without a translation has a note. */
  readonly originalLocale?: VersionFieldsFragment["originalLocale"];
  readonly headingLevel?: number;
}

/** A text in the current language. Paragraphs without a translation are shown in the original language. */
export function Paragraphs({ paragraphs, original, originalLocale, headingLevel = 3 }: ParagraphsProps) {
  return (
    <div className="paragraphs">
      {paragraphs.map((paragraph, index) => {
        const isMissing = paragraph.text === null;
        const { label, text } = isMissing ? original[index]! : paragraph;
        const lang = isMissing ? originalLocale?.toLowerCase() : language();
        return (
          <div key={index} data-kind={paragraph.kind}>
            {isMissing && originalLocale && (
              <p className="paragraph-note">
                {t("paragraph.original", { language: enumLabel("language", originalLocale) })}
              </p>
            )}
            <ParagraphLine level={paragraph.level} label={label} lang={lang} headingLevel={headingLevel}>
              {text}
            </ParagraphLine>
          </div>
        );
      })}
    </div>
  );
}
