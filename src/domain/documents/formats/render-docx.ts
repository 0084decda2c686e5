import {
  DeletedTextRun,
  Document,
  InsertedTextRun,
  type IParagraphOptions,
  Packer,
  Paragraph,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from "docx";
import type { Pages, Revision, Revisions, TableBlock, TextBlock, TrackedPart } from "../document.js";
import { isolateLines, isRightToLeft } from "../text-direction.rules.js";
import { INDENT, WordLists } from "./docx-lists.js";
import { mastheadTable, pageMargins, TEXT_WIDTH } from "./docx-masthead.js";
import { runOptions, runs } from "./docx-runs.js";
import { printable } from "./printable.rules.js";
import { isShortRow } from "./short-row.rules.js";

// Distances are in twentieths of a point, and sizes of letters in halves of a point.
/** A generous width of one letter, and the gap between columns that tabs separate. */
const LETTER_WIDTH = 140;
const COLUMN_GAP = 280;
const RULE = { style: "single", size: 4, color: "BEBEBE" } as const;

const STYLES: Record<TextBlock["kind"], IParagraphOptions> = {
  title: { heading: "Title" },
  heading: { heading: "Heading1" },
  subheading: { heading: "Heading2" },
  paragraph: { style: "Normal" },
  strong: { style: "Important" },
  small: { style: "Details" },
  note: { style: "Normal", border: { left: { ...RULE, size: 12, space: 8 }, right: { ...RULE, size: 12, space: 8 } } },
};

export function renderDocx(pages: Pages): Promise<Buffer> {
  const { language, title, blocks, versionMark } = pages;
  const tracker = new Tracker();
  const lists = new WordLists();
  const children = blocks.flatMap((block, index): (Table | Paragraph)[] => {
    if (block.kind !== "table") return paragraphs(block, language, tracker, lists);
    // Word joins tables that touch each other.
    return [...(blocks[index - 1]?.kind === "table" ? [new Paragraph({})] : []), table(block, language)];
  });
  const document = new Document({
    title,
    creator: "Rotunda",
    lastModifiedBy: "Rotunda",
    customProperties: versionMark ? [{ name: "Rotunda", value: versionMark }] : [],
    numbering: lists.definitions(),
    styles: {
      default: {
        document: {
          run: {
            font: "Arial",
            size: 21,
            language: { value: language === "ar" ? "en" : language, bidirectional: "ar-SA" },
          },
        },
        title: { run: { size: 34, bold: true }, paragraph: { spacing: { before: 240, after: 120 } } },
        heading1: {
          run: { size: 25, bold: true },
          paragraph: { keepNext: true, outlineLevel: 0, spacing: { before: 320, after: 120 } },
        },
        heading2: {
          run: { size: 22, bold: true },
          paragraph: { keepNext: true, outlineLevel: 1, spacing: { before: 240, after: 100 } },
        },
      },
      paragraphStyles: [
        { id: "Normal", name: "Normal", paragraph: { spacing: { before: 100, after: 100 } } },
        {
          id: "Important",
          name: "Important",
          basedOn: "Normal",
          run: { bold: true },
          paragraph: { spacing: { before: 200, after: 100 } },
        },
        {
          id: "Details",
          name: "Details",
          basedOn: "Normal",
          run: { size: 18, color: "505050" },
          paragraph: { keepNext: true },
        },
      ],
    },
    sections: [{ ...pageMargins(pages), children: versionMark ? children : [mastheadTable(pages), ...children] }],
  });
  return Packer.toBuffer(document);
}

function paragraphs(block: TextBlock, language: string, tracker: Tracker, lists: WordLists): Paragraph[] {
  const { kind, text, label, indent = 0, tracked } = block;
  const rightToLeft = isRightToLeft(text, language);
  const hanging = label ? Math.max(INDENT, (label.length - 1) * LETTER_WIDTH) : 0;
  const left = indent * INDENT + hanging;
  const options: IParagraphOptions = {
    ...STYLES[kind],
    ...(left > 0 ? { indent: { left, hanging } } : {}),
    tabStops: tabStops(text, left).map((position) => ({ type: "left", position })),
    bidirectional: rightToLeft,
  };
  if (!tracked) {
    const numbering = lists.add(block, rightToLeft);
    const children = runs(label && !numbering ? `${label}\t${text}` : text, rightToLeft);
    return [new Paragraph({ ...options, ...(numbering && { numbering }), children })];
  }
  // Word would count proposed paragraphs and alternatives too, but people cite the numbers of the present text.
  const { parts, ...own } = tracked;
  const lines = splitAtInsertions([{ ...own, text: label ? `${label}\t` : "" }, ...parts], own, label ? "\t" : "");
  return lines.map(({ parts: ofLine, end }) => {
    const children = ofLine.flatMap((part) => tracker.runs(part, rightToLeft));
    return new Paragraph({ ...options, run: tracker.paragraphMark(end), children });
  });
}

/** Word tracks a split as an inserted end of a paragraph. Each further paragraph begins with `start`. */
function splitAtInsertions(parts: readonly TrackedPart[], end: Revisions, start: string) {
  const lines = [{ parts: [] as TrackedPart[], end }];
  for (const part of parts)
    for (const [index, text] of (part.inserted ? part.text.split("\n\n") : [part.text]).entries()) {
      if (index > 0) {
        lines.at(-1)!.end = part;
        lines.push({ parts: [], end });
      }
      lines.at(-1)!.parts.push({ ...part, text: index > 0 ? start + text : text });
    }
  return lines;
}

/** Writes tracked changes. Each needs an id that is unique in the file. */
class Tracker {
  private lastId = 0;

  runs({ text, inserted, deleted }: TrackedPart, rightToLeft: boolean): (TextRun | InsertedTextRun | DeletedTextRun)[] {
    return runOptions(text, rightToLeft).map((run) => {
      if (!deleted) return inserted ? new InsertedTextRun({ ...run, ...this.change(inserted) }) : new TextRun(run);
      const deletion = new DeletedTextRun({ ...run, ...this.change(deleted) });
      if (!inserted) return deletion;
      const insertion = new InsertedTextRun(this.change(inserted));
      insertion.addChildElement(deletion);
      return insertion;
    });
  }

  paragraphMark({ inserted, deleted }: Revisions): NonNullable<IParagraphOptions["run"]> {
    return {
      ...(inserted && { insertion: this.change(inserted) }),
      ...(deleted && { deletion: this.change(deleted) }),
    };
  }

  /** Word writes its own times without fractions of a second. */
  private change({ author, date }: Revision): Revision & { id: number } {
    return { id: (this.lastId += 1), author: printable(author), date: date.replace(/\.\d+/, "") };
  }
}

/** Returns the positions at which the columns of lines with tabs start; none if they are wider than the page. */
function tabStops(text: string, left: number): number[] {
  const letters: number[] = [];
  for (const line of printable(text).split("\n"))
    for (const [column, cell] of line.split("\t").slice(0, -1).entries())
      letters[column] = Math.max(letters[column] ?? 0, cell.length);
  let position = left;
  const stops = letters.map((count) => (position += count * LETTER_WIDTH + COLUMN_GAP));
  return position < TEXT_WIDTH - INDENT ? stops : [];
}

function table({ widths, header, rows }: TableBlock, language: string): Table {
  const bidirectional = language === "ar";
  const cell = (text: string, bold: boolean): TableCell => {
    const children = runs(isolateLines(text, language), bidirectional, { bold, size: 19 });
    return new TableCell({
      children: [
        new Paragraph({ bidirectional, ...(bold && { keepNext: true }), spacing: { before: 50, after: 50 }, children }),
      ],
    });
  };
  const row = (texts: readonly string[]): TableRow =>
    new TableRow({
      ...(texts === header ? { tableHeader: true } : {}),
      ...(isShortRow(texts, widths) ? { cantSplit: true } : {}),
      children: texts.map((text) => cell(text, texts === header)),
    });
  const none = { style: "none" } as const;
  return new Table({
    visuallyRightToLeft: bidirectional,
    layout: "fixed",
    width: { size: TEXT_WIDTH, type: "dxa" },
    columnWidths: widths.map((percent) => Math.round((TEXT_WIDTH * percent) / 100)),
    borders: { top: RULE, bottom: RULE, insideHorizontal: RULE, left: none, right: none, insideVertical: none },
    rows: (header ? [header, ...rows] : rows).map(row),
  });
}
