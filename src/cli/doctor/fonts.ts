import { PDF_FONTS } from "../../domain/documents/available-files.js";
import { findMissingFonts } from "../../domain/documents/formats/find-missing-fonts.js";
import { packageFile } from "../../platform/package-root.js";
import { type AsyncFindings, ok, warning } from "./finding.js";

/** Names in scripts for which Rotunda has no font of its own. */
const NAMES: Readonly<Record<string, string>> = {
  Chinese: "王小明",
  Japanese: "さくら",
  Korean: "김민준",
  Thai: "สมชาย",
  Amharic: "አበበ",
  Hindi: "शर्मा",
  Bengali: "রহমান",
};

export async function* checkFonts(names = NAMES): AsyncFindings {
  if (!PDF_FONTS) return; // the check of the installation reports this
  const missing = await findMissingFonts(Object.values(names));
  const languages = Object.keys(names).filter((language) => missing.includes(names[language]!));
  yield languages.length === 0
    ? ok("fonts", `PDF files can show names in ${Object.keys(names).join(", ")}.`)
    : warning(
        "fonts",
        `PDF files show codes such as [U+738B] for names in ${languages.join(", ")}. On Debian, install fonts-noto-core and fonts-noto-cjk. See ${packageFile("docs/reference/formats.md")}.`,
      );
}
