import { readFileSync } from "node:fs";
import { NodeCompiler } from "@myriaddreamin/typst-ts-node-compiler";
import { PDF_FONTS } from "../available-files.js";
import { codesOf } from "./printable.rules.js";

/** Has Rotunda's fonts and those of the machine. */
export const compiler = NodeCompiler.create({
  fontArgs: [{ fontBlobs: PDF_FONTS!.map((path) => readFileSync(path)) }],
});

/**
 * The start of a Typst template. If a font has an accent but not its letter, as in the Yoruba "ọ́", Typst drops the letter. So
 * such letters get other fonts, of which the compiler brings the second.
 */
export const SET_FONTS = String.raw`
#set text(font: "IBM Plex Sans Arabic")
#show regex("[\p{Latin}\p{Greek}\p{Cyrillic}]\p{M}+|[Ạ-ỹ]"): set text(font: ("Noto Sans", "Libertinus Serif"))`;

/** Whether the fonts have all letters of a text. */
export const hasFontsFor = (text: string): boolean => fontErrors(text) === "";

/** Returns a function that writes codes instead of those characters of `text` that Typst would draw as boxes. */
export function replacingBoxes(text: string): (part: string) => string {
  const missing = missingCharacters([...new Set(text.match(NOT_ASCII))]);
  const replace = (part: string): string => part.replace(NOT_ASCII, (one) => (missing.has(one) ? codesOf(one) : one));
  // A letter and its accents must come from one font.
  const mixed = new Set(withoutFont([...new Set(replace(text).match(WITH_MARKS))]));
  const replaceMarks = (one: string): string =>
    mixed.has(one) || FOREIGN_ACCENT.test(one) ? one.replace(/\p{M}/gu, codesOf) : one;
  return (part) => replace(part).replace(WITH_MARKS, replaceMarks);
}

/** The time that Typst needs grows with the square of the number of missing characters. */
const BATCH = 500;
const NOT_ASCII = /[^\p{ASCII}\p{Default_Ignorable_Code_Point}]/gu;
/** A Latin or Arabic accent on a character of another script, which Typst would drop. */
const FOREIGN_ACCENT =
  /^[^\p{ASCII}\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\u0600-\u06ff].*[\u0300-\u036f\u064b-\u065f]/u;
const WITH_MARKS = /\P{M}?\p{M}+/gu;

/** Typst's errors quote each missing character, either as it is or in the form \u{1ac5}. */
function missingCharacters(characters: readonly string[]): Set<string> {
  let errors = "";
  for (let start = 0; start < characters.length; start += BATCH)
    errors += fontErrors(characters.slice(start, start + BATCH).join(" "));
  return new Set(errors.replace(/u\{(\w+)\}/g, (_, code: string) => String.fromCodePoint(parseInt(code, 16))));
}

/** Returns the texts that have boxes. It halves the list only eight times, so a long one can include their neighbours. */
function withoutFont(texts: readonly string[], halvings = 8): readonly string[] {
  if (texts.length === 0 || hasFontsFor(texts.join(" "))) return [];
  if (texts.length === 1 || halvings === 0) return texts;
  const middle = texts.length >> 1;
  return [texts.slice(0, middle), texts.slice(middle)].flatMap((half) => withoutFont(half, halvings - 1));
}

/** Typst draws boxes for missing characters, but refuses to do so in PDF/A. Returns its errors; empty if there are none. */
function fontErrors(text: string): string {
  const mainFileContent = `${SET_FONTS}\n#set document(date: datetime.today())\n#sys.inputs.text`;
  try {
    compiler.pdf({ mainFileContent, inputs: { text } }, { pdfStandard: "a-2b" });
    return "";
  } catch (error) {
    return String(error);
  }
}
