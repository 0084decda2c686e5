import { execFileSync } from "node:child_process";
import JSZip from "jszip";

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

/** Returns the paragraphs with their tabs and line breaks. As in Word, a tab within a run of text is only a space. */
export async function docxParagraphs(file: Uint8Array): Promise<string[]> {
  const xml = await (await JSZip.loadAsync(file)).file("word/document.xml")!.async("string");
  return xml
    .split("</w:p>")
    .map((paragraph) =>
      [...paragraph.matchAll(/<w:(tab|br)\/>|<w:t(?: [^>]*)?>([^<]*)/g)]
        .map(([, sign, text]) => (sign ? (sign === "tab" ? "\t" : "\n") : unescape(text!).replace(/[\t\n]/g, " ")))
        .join(""),
    );
}

const ENTITIES: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const unescape = (xml: string): string => xml.replace(/&(\w+);/g, (_, name: string) => ENTITIES[name]!);
