import { readFileSync } from "node:fs";
import { NodeCompiler } from "@myriaddreamin/typst-ts-node-compiler";
import { PDF_FONTS } from "../available-files.js";
import type { Pages } from "../document.js";
import { isolate, isRightToLeft } from "../text-direction.rules.js";

/** Returns a PDF file. The texts reach Typst as JSON and never as part of the template, so markup in them does nothing. */
export function renderPdf({ language, title, blocks }: Pages): Buffer {
  const prepared = blocks.map((block) =>
    block.kind === "table"
      ? { header: null, ...block, rows: block.rows.flat().map((cell) => isolate(cell, language)) }
      : { number: null, ...block, rtl: isRightToLeft(block.text, language) },
  );
  try {
    const inputs = { pages: JSON.stringify({ language, title, blocks: prepared }) };
    return compiler.pdf({ mainFileContent: TEMPLATE, inputs });
  } finally {
    compiler.evictCache(0);
  }
}

/** Whether the fonts have all letters of a text. Typst draws boxes for missing ones, but refuses to do so in PDF/A. */
export function hasFontsFor(text: string): boolean {
  const source = { mainFileContent: "#set document(date: datetime.today())\n#sys.inputs.text", inputs: { text } };
  try {
    compiler.pdf(source, { pdfStandard: "a-2b" });
    return true;
  } catch {
    return false;
  }
}

const compiler = NodeCompiler.create({ fontArgs: [{ fontBlobs: PDF_FONTS!.map((path) => readFileSync(path)) }] });

const TEMPLATE = String.raw`
#let pages = json(bytes(sys.inputs.pages))
#set document(title: pages.title)
#set page(paper: "a4", margin: 22mm, numbering: "1")
#set text(font: "IBM Plex Sans Arabic", size: 10.5pt, lang: pages.language)
#set par(leading: 0.85em, spacing: 1.3em)
#show heading: set text(weight: 600)
#show heading: set block(above: 1.7em, below: 1.1em, width: 100%)
#show heading.where(level: 1): set text(size: 20pt)
// A word that is longer than a line would run off the page.
#show regex("[\\p{L}\\p{N}]{70,}"): word => word.text.clusters().join("\u{200b}")

#for part in pages.blocks {
  if part.kind == "table" {
    set text(size: 9.5pt)
    table(
      columns: part.widths.map(width => width * 1%),
      inset: (x: 4pt, y: 6pt),
      stroke: (x: none, y: 0.4pt + luma(190)),
      ..if part.header != none { (table.header(..part.header.map(cell => text(weight: 600, cell))),) },
      ..part.rows,
    )
  } else {
    set text(dir: if part.rtl { rtl } else { ltr })
    let content = if part.number == none { part.text } else {
      grid(columns: (10mm, 1fr), str(part.number) + ".", part.text)
    }
    let line = block.with(width: 100%)
    if part.kind == "title" { heading(level: 1, content) }
    else if part.kind == "heading" { heading(level: 2, content) }
    else if part.kind == "strong" { line(text(weight: 600, content)) }
    else if part.kind == "small" { line(sticky: true, text(size: 9pt, fill: luma(80), content)) }
    else if part.kind == "note" {
      let side = if part.rtl { "right" } else { "left" }
      line(stroke: ((side): 1.5pt + luma(150)), inset: (x: 10pt, y: 4pt), content)
    }
    else { line(content) }
  }
}
`;
