import { createRequire } from "node:module";
import { FileFormat, type FileKind } from "./file.enums.js";

/** The paths of the fonts for PDF files; null if the optional packages for PDF are not installed. */
export const PDF_FONTS = findPdfFonts();

export const PDF_MISSING =
  "This server cannot write PDF files, because its optional PDF packages are missing. Use DOCX or CSV, or print the page of the web app.";

/** Returns the formats in which this server offers a kind of file. */
export function formatsOf(kind: FileKind): FileFormat[] {
  const formats = FEWER_FORMATS[kind] ?? Object.values(FileFormat);
  return formats.filter((format) => format !== PDF || PDF_FONTS);
}

const { PDF, DOCX, CSV } = FileFormat;
const FEWER_FORMATS: Partial<Record<FileKind, readonly FileFormat[]>> = {
  FOLLOW_UP: [CSV],
  INTERNAL_FOLLOW_UP: [CSV],
  CONSULTATION: [CSV],
  INTERNAL_CONSULTATION: [CSV],
  CLEAN_TEXT: [DOCX],
  NEGOTIATING_TEXT: [PDF, DOCX],
  REPORT: [PDF, DOCX],
  FULL_REPORT: [PDF, DOCX],
  PROGRAMME: [PDF, DOCX],
  INTERNAL_PROGRAMME: [PDF, DOCX],
};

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
