import {
  Document,
  Footer,
  type IParagraphOptions,
  type IRunOptions,
  Packer,
  PageNumber,
  Paragraph,
  Tab,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from "docx";
import type { Pages, TableBlock, TextBlock } from "../document.js";
import { directionRuns, isolate, isRightToLeft } from "../text-direction.rules.js";

/** Distances are in twentieths of a point, and sizes of letters in halves of a point. This is A4 without its margins. */
const TEXT_WIDTH = 9026;
const INDENT = 567;
const RULE = { style: "single", size: 4, color: "BEBEBE" } as const;

const STYLES: Record<TextBlock["kind"], IParagraphOptions> = {
  title: { heading: "Title" },
  heading: { heading: "Heading1" },
  paragraph: { style: "Normal" },
  strong: { style: "Important" },
  small: { style: "Details" },
  note: { style: "Normal", border: { left: { ...RULE, size: 12, space: 8 }, right: { ...RULE, size: 12, space: 8 } } },
};

export function renderDocx({ language, title, blocks }: Pages): Promise<Buffer> {
  const pageNumber = new Paragraph({
    alignment: "center",
    children: [new TextRun({ children: [PageNumber.CURRENT] })],
  });
  const children = blocks.map((block) =>
    block.kind === "table" ? table(block, language) : paragraph(block, language),
  );
  const document = new Document({
    title,
    creator: "Rotunda",
    lastModifiedBy: "Rotunda",
    styles: {
      default: {
        document: {
          run: {
            font: "Arial",
            size: 21,
            language: { value: language === "ar" ? "en" : language, bidirectional: "ar-SA" },
          },
        },
        title: { run: { size: 40, bold: true } },
        heading1: {
          run: { size: 26, bold: true },
          paragraph: { keepNext: true, outlineLevel: 0, spacing: { before: 320, after: 120 } },
        },
      },
      paragraphStyles: [
        { id: "Normal", name: "Normal", paragraph: { spacing: { before: 100, after: 100 } } },
        { id: "Important", name: "Important", basedOn: "Normal", run: { bold: true } },
        {
          id: "Details",
          name: "Details",
          basedOn: "Normal",
          run: { size: 18, color: "505050" },
          paragraph: { keepNext: true },
        },
      ],
    },
    sections: [{ footers: { default: new Footer({ children: [pageNumber] }) }, children }],
  });
  return Packer.toBuffer(document);
}

/** Numbers are text and not a list of Word, because people cite them: they must stay when somebody edits the file. */
function paragraph({ kind, text, number }: TextBlock, language: string): Paragraph {
  const rightToLeft = isRightToLeft(text, language);
  const label = number ? [new TextRun({ rightToLeft, children: [`${number}.`, new Tab()] })] : [];
  return new Paragraph({
    ...STYLES[kind],
    ...(number ? { indent: { left: INDENT, hanging: INDENT } } : {}),
    bidirectional: rightToLeft,
    children: [...label, ...runs(text, rightToLeft)],
  });
}

function table({ widths, header, rows }: TableBlock, language: string): Table {
  const bidirectional = language === "ar";
  const cell = (text: string, bold: boolean): TableCell => {
    const children = runs(isolate(text, language), bidirectional, { bold, size: 19 });
    return new TableCell({
      children: [new Paragraph({ bidirectional, spacing: { before: 50, after: 50 }, children })],
    });
  };
  const row = (texts: readonly string[]): TableRow =>
    new TableRow({
      ...(texts === header ? { tableHeader: true } : {}),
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

function runs(text: string, rightToLeft: boolean, style: IRunOptions = {}): TextRun[] {
  // The API accepts these two characters, but XML does not, and Word would reject the whole file.
  const lines = text.replace(/[\ufffe\uffff]/g, "\ufffd").split("\n");
  return lines.flatMap((line, index) => [
    ...(index > 0 ? [new TextRun({ break: 1 })] : []),
    ...directionRuns(line, rightToLeft).map((run) => new TextRun({ ...style, ...run })),
  ]);
}
