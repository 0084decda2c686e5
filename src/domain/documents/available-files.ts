import { createRequire } from "node:module";
import { FileFormat, FileKind } from "./file.enums.js";

/** The paths of the fonts for PDF files; null if the optional packages for PDF are not installed. */
export const PDF_FONTS = findPdfFonts();

export const PDF_MISSING =
  "This server cannot write PDF files, because its optional PDF packages are missing. Use DOCX or CSV, or print the page of the web app.";

/** Returns the formats in which this server offers a kind of file. */
export function formatsOf(kind: FileKind): FileFormat[] {
  if (kind === FileKind.FOLLOW_UP || kind === FileKind.CONSULTATION) return [FileFormat.CSV];
  if (kind === FileKind.CLEAN_TEXT) return [FileFormat.DOCX];
  const hasOnlyPages = [FileKind.NEGOTIATING_TEXT, FileKind.REPORT, FileKind.FULL_REPORT, FileKind.PROGRAMME].includes(
    kind,
  );
  const formats = hasOnlyPages ? [FileFormat.PDF, FileFormat.DOCX] : Object.values(FileFormat);
  return formats.filter((format) => format !== FileFormat.PDF || PDF_FONTS);
}

/** Returns a kind, language or format as it is written in paths, such as `ballot-result`. */
export const pathSegment = (value: string): string => value.toLowerCase().replaceAll("_", "-");

/** Does not load the compiler, because only the rendering process needs it. */
function findPdfFonts(): string[] | null {
  const require = createRequire(import.meta.url);
  try {
    require.resolve("@myriaddreamin/typst-ts-node-compiler");
    return ["400Regular", "600SemiBold"].map((weight) =>
      require.resolve(`@expo-google-fonts/ibm-plex-sans-arabic/${weight}/IBMPlexSansArabic_${weight}.ttf`),
    );
  } catch {
    return null;
  }
}
