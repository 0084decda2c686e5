import { type Block, type Masthead, type Pages, type TextBlock, textsOf } from "../document.js";
import { isolate, isolateLines, isRightToLeft } from "../text-direction.rules.js";
import { compiler, replacingBoxes, SET_FONTS } from "./pdf-fonts.js";
import { splitLines, withGaps } from "./pdf-lines.rules.js";
import { placeEmblem } from "./place-emblem.rules.js";
import { printable } from "./printable.rules.js";
import { isShortRow } from "./short-row.rules.js";

/** Returns a PDF file. The texts reach Typst as JSON and never as part of the template, so markup in them does nothing. */
export function renderPdf(pages: Pages): Buffer {
  try {
    return compile(pages);
  } catch (error) {
    // Uploads are converted, so this needs a damaged database. Even then, a conference must get its files.
    if (!pages.masthead.emblem) throw error;
    return compile({ ...pages, masthead: { ...pages.masthead, emblem: null } });
  }
}

function compile({ language, title, masthead, blocks, smallPrint = [] }: Pages): Buffer {
  try {
    const { organisation, conference, symbol, details } = masthead;
    const whole = printable([organisation, conference, symbol, ...details, ...blocks.flatMap(textsOf)].join("\n"));
    const replaceBoxes = replacingBoxes(whole);
    const hasColumns = whole.split("\t").length <= MAX_ALIGNED_TABS;
    const show = (text: string): string => replaceBoxes(printable(hasColumns ? text : withGaps(text)));
    const prepared = blocks.map((block) => prepare(block, language, show));
    const top = prepareMasthead(masthead, (text) => isolate(show(text), language));
    const inputs = { pages: JSON.stringify({ language, title, masthead: top, blocks: prepared, smallPrint }) };
    return compiler.pdf({ mainFileContent: TEMPLATE, inputs });
  } finally {
    compiler.evictCache(0);
  }
}

/** Each cell takes about a millisecond. A file with more tabs shows all of them as gaps. */
const MAX_ALIGNED_TABS = 10_000;

/** Distances and sizes are in points. This is A4 without its margins. */
const TEXT_WIDTH = 470;
const INDENT = 28;
const CELL = { size: 9.5, inset: 4 };
const SIZES: Partial<Record<TextBlock["kind"], number>> = { title: 17, heading: 12.6, subheading: 11, small: 9 };

const SYMBOL_WIDTH = 150;
const GAP = 14;

function prepareMasthead(masthead: Masthead, show: (text: string) => string): object {
  const emblem = masthead.emblem && placeEmblem(masthead.emblem);
  const part = (text: string, size: number, width: number): object => ({
    size,
    width,
    lines: splitLines(show(text), width / size),
  });
  const rest = TEXT_WIDTH - SYMBOL_WIDTH - GAP;
  return {
    organisation: part(masthead.organisation, 12, rest),
    symbol: show(masthead.symbol),
    conference: part(masthead.conference, 15, rest - (emblem ? emblem.width + GAP : 0)),
    details: masthead.details.map((text) => part(text, 9, SYMBOL_WIDTH)),
    emblem: emblem && { bytes: [...emblem.png], width: emblem.width, height: emblem.height },
  };
}

function prepare(block: Block, language: string, show: (text: string) => string): object {
  if (block.kind === "table") {
    const cells = (row: readonly string[]): object[] =>
      row.map((text, column) => {
        const width = (TEXT_WIDTH * block.widths[column]!) / 100 - 2 * CELL.inset;
        return { width, lines: splitLines(isolateLines(show(text), language), width / CELL.size) };
      });
    const rows = block.rows.flatMap((row) => {
      const isShort = isShortRow(row, block.widths);
      return cells(row).map((cell) => ({ ...cell, isShort }));
    });
    return { ...block, header: block.header ? cells(block.header) : null, rows };
  }
  const { kind, text, label = null, indent = 0 } = block;
  const size = SIZES[kind] ?? 10.5;
  const hanging = label ? Math.max(INDENT, label.length * size * 0.55) : 0;
  const width = TEXT_WIDTH - indent * INDENT - hanging - (kind === "note" ? 20 : 0);
  const lines = splitLines(show(text), width / size);
  return { kind, label, size, indent: indent * INDENT, hanging, width, lines, rtl: isRightToLeft(text, language) };
}

const TEMPLATE = String.raw`
#let pages = json(bytes(sys.inputs.pages))
#set document(title: pages.title)
#let masthead = pages.masthead
#set page(
  paper: "a4",
  margin: (x: 22mm, top: 25mm, bottom: 22mm + pages.smallPrint.len() * 3mm),
  header: context if here().page() > 1 {
    block(width: 100%, inset: (bottom: 5pt), stroke: (bottom: 0.5pt), align(end, text(8.5pt, weight: 600, masthead.symbol)))
  },
  footer: context align(center, stack(
    spacing: 5pt,
    ..pages.smallPrint.map(line => text(6.5pt, fill: luma(80), line)),
    text(8.5pt, dir: ltr, counter(page).display("1/1", both: true)),
  )),
)
${SET_FONTS}
#set text(size: 10.5pt, lang: pages.language)
#set par(leading: 0.85em, spacing: 1.3em)
#show heading: set text(weight: 600)
#show heading: set block(above: 1.7em, below: 1.1em, width: 100%)

// A run that is wider than a line would leave the page. A line can break after a space of zero width.
#let wrapped(pieces, width) = for (index, piece) in pieces.enumerate() {
  if calc.even(index) { piece } else {
    context if measure(piece).width > width { piece.clusters().join("\u{200b}") } else { piece }
  }
}

#let aligned(lines, width) = context {
  let columns = grid(columns: lines.rows.first().len(), column-gutter: 1.5em, row-gutter: 0.85em, ..lines.rows.flatten())
  if measure(columns).width <= width { columns } else { wrapped(lines.pieces, width) }
}

#let body(part) = {
  let width = part.width * 1pt
  let groups = part.lines.map(lines => if lines.rows == none { wrapped(lines.pieces, width) } else { aligned(lines, width) })
  if groups.len() == 1 { groups.first() } else { for group in groups { block(width: 100%, spacing: 0.85em, group) } }
}

#{
  set par(leading: 0.6em, spacing: 0pt)
  let sized(part, weight) = text(part.size * 1pt, weight: weight, body(part))
  let emblem = masthead.emblem
  let picture = if emblem == none { () } else {
    (image(bytes(emblem.bytes), format: "png", width: emblem.width * 1pt, height: emblem.height * 1pt),)
  }
  block(below: 0pt, inset: (bottom: 7pt), stroke: (bottom: 0.5pt), grid(
    columns: (1fr, auto), column-gutter: ${GAP}pt, align: (start + bottom, end + bottom),
    sized(masthead.organisation, 600), text(12pt, weight: 600, masthead.symbol),
  ))
  block(above: 0pt, below: 18pt, inset: (y: 11pt), stroke: (bottom: 1.75pt), grid(
    columns: picture.map(_ => auto) + (1fr, ${SYMBOL_WIDTH}pt), column-gutter: ${GAP}pt, align: start + horizon,
    ..picture,
    sized(masthead.conference, 600),
    align(end, stack(spacing: 6pt, ..masthead.details.map(one => sized(one, 400)))),
  ))
}

#for part in pages.blocks {
  if part.kind == "table" {
    set text(size: ${CELL.size}pt)
    table(
      columns: part.widths.map(width => width * 1%),
      inset: (x: ${CELL.inset}pt, y: 6pt),
      stroke: (x: none, y: 0.4pt + luma(190)),
      ..if part.header != none { (table.header(..part.header.map(cell => text(weight: 600, body(cell)))),) },
      ..part.rows.map(cell => table.cell(breakable: not cell.isShort, body(cell))),
    )
  } else {
    set text(dir: if part.rtl { rtl } else { ltr }, size: part.size * 1pt)
    show heading: set text(size: part.size * 1pt)
    let content = if part.label == none and part.indent == 0 { body(part) } else {
      grid(columns: (part.indent * 1pt, part.hanging * 1pt, 1fr), none, part.label, body(part))
    }
    let line = block.with(width: 100%)
    if part.kind == "title" { heading(level: 1, content) }
    else if part.kind == "heading" { heading(level: 2, content) }
    else if part.kind == "subheading" { heading(level: 3, content) }
    else if part.kind == "strong" { line(text(weight: 600, content)) }
    else if part.kind == "small" { line(sticky: true, text(fill: luma(80), content)) }
    else if part.kind == "note" {
      let side = if part.rtl { "right" } else { "left" }
      line(stroke: ((side): 1.5pt + luma(150)), inset: (x: 10pt, y: 4pt), content)
    }
    else { line(content) }
  }
}
`;
