import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { detectLanguage } from "../../../../../common/detect-language.js";

type Paragraphs = readonly { readonly text: string }[];

/** Says that a file seems to be in another language than the translation; nothing if it does not. */
export function LanguageWarning({ paragraphs, wanted }: { readonly paragraphs: Paragraphs; readonly wanted: Locale }) {
  const detected = languageOf(paragraphs, wanted);
  if (detected === wanted) return null;
  return (
    <p className="notice is-warning" role="alert">
      {t("textFile.otherLanguage", { detected: t(`language.${detected}`), wanted: t(`language.${wanted}`) })}
    </p>
  );
}

export const languageOf = (paragraphs: Paragraphs, wanted: Locale): Locale =>
  detectLanguage(paragraphs.map(({ text }) => text).join("\n"), wanted);
