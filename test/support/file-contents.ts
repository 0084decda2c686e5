import { execFileSync } from "node:child_process";
import JSZip from "jszip";
import { LATIN, letters, roman } from "../../src/domain/recommendation/numbering.rules.js";

export interface PdfWord {
  readonly text: string;
  /** In points from the left edge of the page. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
}

/** Needs `pdftotext` of the package poppler-utils. Words that start outside of the page are missing. */
export function pdfWords(file: Uint8Array): PdfWord[] {
  const html = execFileSync("pdftotext", ["-bbox", "-", "-"], { input: file, encoding: "utf8", maxBuffer: 1e9 });
  const words = html.matchAll(/<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax=".*?">(.*?)<\/word>/gs);
  return [...words].map(([, left, top, right, text]) => ({
    text: unescape(text!),
    left: Number(left),
    right: Number(right),
    top: Number(top),
  }));
}

/**
 * Returns the paragraphs with their automatic numbers, tabs and line breaks. As in Word, a tab within a run of text is only
 * a space.
 */
export async function docxParagraphs(file: Uint8Array, part = "document"): Promise<string[]> {
  const zip = await JSZip.loadAsync(file);
  const [xml, numbering] = await Promise.all(
    [part, "numbering"].map((name) => zip.file(`word/${name}.xml`)!.async("string")),
  );
  const nextLabel = counterOf(numbering!);
  return xml!.split("</w:p>").map((paragraph) => {
    const [, depth, list] = /<w:ilvl w:val="(\d)"\/><w:numId w:val="(.*?)"/.exec(paragraph) ?? [];
    const words = [...paragraph.matchAll(/<w:(tab|br)\/>|<w:t(?: [^>]*)?>([^<]*)/g)]
      .map(([, sign, text]) => (sign ? (sign === "tab" ? "\t" : "\n") : unescape(text!).replace(/[\t\n]/g, " ")))
      .join("");
    return list ? `${nextLabel(list, Number(depth))}\t${words}` : words;
  });
}

export const docxFooter = async (file: Uint8Array): Promise<string> =>
  (await docxParagraphs(file, "footer1")).join("\n");

const FORMATS: Readonly<Record<string, (value: number) => string>> = {
  decimal: String,
  lowerLetter: (value) => letters(LATIN, value),
  lowerRoman: roman,
  upperRoman: (value) => roman(value).toUpperCase(),
  arabicAbjad: (value) => "أبجدهوزحطي"[value - 1]!,
};

function counterOf(numbering: string): (list: string, depth: number) => string {
  const counts = new Map<string, number[]>();
  return (list, depth) => {
    const [, id] = new RegExp(`<w:num w:numId="${list}"><w:abstractNumId w:val="(\\d+)"`).exec(numbering)!;
    const level = numbering.split(`w:abstractNumId="${id}"`)[1]!.split("<w:lvl ")[depth + 1]!;
    const value = (name: string): string => new RegExp(`<w:${name} w:val="(.*?)"`).exec(level)![1]!;
    const values = (counts.get(list) ?? []).slice(0, depth + 1);
    values[depth] = (values[depth] ?? Number(value("start")) - 1) + 1;
    counts.set(list, values);
    return value("lvlText").replace(`%${depth + 1}`, FORMATS[value("numFmt")]!(values[depth]));
  };
}

const ENTITIES: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const unescape = (xml: string): string => xml.replace(/&(\w+);/g, (_, name: string) => ENTITIES[name]!);
