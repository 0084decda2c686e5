/** Word and PDF files that are written directly, for shapes and sizes that no saved file has. The benchmarks use them too. */
import { constants, deflateRawSync, deflateSync } from "node:zlib";
import { strToU8, zipSync } from "fflate";

const WORD = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";
const TYPES = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

export const run = (text: string, properties = ""): string =>
  `<w:r><w:rPr>${properties}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;

/** `content` is XML, or plain words. */
export const paragraph = (content: string, properties = ""): string =>
  `<w:p><w:pPr>${properties}</w:pPr>${content.startsWith("<") ? content : run(content)}</w:p>`;

/** `parts` has the content of further parts by their type, such as "numbering". */
export function docxOf(body: string, parts: Readonly<Record<string, string>> = {}): Buffer {
  const part = (name: string, xml: string): Uint8Array => strToU8(`<w:${name} xmlns:w="${WORD}">${xml}</w:${name}>`);
  const link = (type: string, path: string): string => `<Relationship Type="${TYPES}/${type}" Target="${path}"/>`;
  const list = (links: string[]): Uint8Array => strToU8(`<Relationships>${links.join("")}</Relationships>`);
  const files = {
    "_rels/.rels": list([link("officeDocument", "word/document.xml")]),
    "word/document.xml": part("document", `<w:body>${body}</w:body>`),
    "word/_rels/document.xml.rels": list(Object.keys(parts).map((type) => link(type, `${type}.xml`))),
    ...Object.fromEntries(Object.entries(parts).map(([type, xml]) => [`word/${type}.xml`, part(type, xml)])),
  };
  return Buffer.from(zipSync(files, { level: 1 }));
}

/** Draws a line on an A4 page; `y` counts from the top. Each letter is 0.6 times as wide as its size. */
export const line = (text: string, x: number, y: number, size = 10, font: "Plain" | "Bold" = "Plain"): string =>
  `BT /${font} ${size} Tf ${x} ${842 - y} Td (${text.replace(/[()\\]/g, "\\$&")}) Tj ET\n`;

/** Each page is its operators, or their compressed bytes. `entries` are added to each page. */
export function pdfOf(pages: readonly (string | Buffer)[], entries = ""): Buffer {
  const font = (name: string): string =>
    `<< /Type /Font /Subtype /Type1 /BaseFont /${name} /Encoding /WinAnsiEncoding >>`;
  const objects = [
    "<< /Type /Catalog /Pages 2 0 R >>",
    `<< /Type /Pages /Count ${pages.length} /Kids [${pages.map((_, index) => `${5 + 2 * index} 0 R`).join(" ")}]
      /MediaBox [0 0 595 842] /Resources << /Font << /Plain 3 0 R /Bold 4 0 R >> >> >>`,
    font("Courier"),
    font("Courier-Bold"),
    ...pages.flatMap((page, index) => {
      const bytes = typeof page === "string" ? deflateSync(Buffer.from(page, "latin1")) : page;
      return [
        `<< /Type /Page /Parent 2 0 R /Contents ${6 + 2 * index} 0 R ${entries} >>`,
        `<< /Length ${bytes.length} /Filter /FlateDecode >>\nstream\n${bytes.toString("latin1")}\nendstream`,
      ];
    }),
  ];
  let [file, table] = ["%PDF-1.7\n", `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`];
  for (const [index, object] of objects.entries()) {
    table += `${String(file.length).padStart(10, "0")} 00000 n \n`;
    file += `${index + 1} 0 obj\n${object}\nendobj\n`;
  }
  const end = `trailer\n<< /Size ${objects.length + 1} /Root 1 0 R >>\nstartxref\n${file.length}\n%%EOF\n`;
  return Buffer.from(file + table + end, "latin1");
}

/** A PDF of 2 MB whose page unpacks to 2 GiB. */
export function swellingPdf(): Buffer {
  const block = deflateRawSync(Buffer.alloc(2 ** 24, " "), { finishFlush: constants.Z_FULL_FLUSH });
  return pdfOf([Buffer.concat([Buffer.from([0x78, 0x9c]), ...new Array<Buffer>(128).fill(block), deflateRawSync("")])]);
}

/** A text with four paragraphs and 3,400 characters on each page, as dense as a resolution. */
export function longFile(format: "DOCX" | "PDF", pageCount: number): Buffer {
  const middle = new Array<string>(11).fill(
    "to compare the register of each harbour with the shared list of boats and",
  );
  const pages = Array.from({ length: pageCount }, (_, page) =>
    [1, 2, 3, 4].map((nth) => [
      `${4 * page + nth}. Urges the bureaus of all coastal countries, where their laws allow,`,
      ...middle,
      "to report;",
    ]),
  );
  if (format === "DOCX") {
    const xmlOf = (lines: string[], index: number): string =>
      paragraph(lines.map((text) => run(`${text} `)).join(""), index === 0 ? "<w:pageBreakBefore/>" : "");
    return docxOf(pages.flatMap((page) => page.map(xmlOf)).join(""));
  }
  const draw = (lines: string[], nth: number): string[] =>
    lines.map((text, index) => line(text, 72, 90 + 164 * nth + 12 * index));
  return pdfOf(pages.map((page, index) => page.flatMap(draw).join("") + line(`Page ${index + 1}`, 280, 800)));
}
