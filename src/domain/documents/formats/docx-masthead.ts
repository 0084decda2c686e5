import {
  Footer,
  Header,
  ImageRun,
  type IParagraphOptions,
  type IRunOptions,
  type ISectionOptions,
  type ITableCellOptions,
  PageNumber,
  Paragraph,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from "docx";
import type { Pages, Picture } from "../document.js";
import { isolate } from "../text-direction.rules.js";
import { runs } from "./docx-runs.js";
import { placeEmblem } from "./place-emblem.rules.js";
import { printable } from "./printable.rules.js";

/** Distances are in twentieths of a point. This is A4 without its margins. */
export const TEXT_WIDTH = 9026;
/** The column of the symbol grows with it, so that it stays on one line. */
const SYMBOL = { width: 3000, letterWidth: 140, maxWidth: 4600 };
const EMBLEM_GAP = 280;
const NONE = { style: "none" } as const;
const THIN = { style: "single", size: 4, color: "000000" } as const;
const THICK = { ...THIN, size: 14 } as const;

/** Returns the masthead as a table in the text, because Word shows the header of a page in grey. */
export function mastheadTable({ language, masthead }: Pages): Table {
  const { organisation, symbol, conference, details, emblem } = masthead;
  const text = (value: string, style: IRunOptions, options?: IParagraphOptions): Paragraph =>
    line(value, language, style, options);
  const picture = emblem && emblemCell(emblem, organisation, language);
  const emblemWidth = picture?.width ?? 0;
  const symbolWidth = Math.min(Math.max(SYMBOL.width, symbol.length * SYMBOL.letterWidth), SYMBOL.maxWidth);
  const upper = { verticalAlign: "bottom", borders: { bottom: THIN } } as const;
  const lower = { verticalAlign: "center", borders: { bottom: THICK }, margins: { top: 140, bottom: 140 } } as const;
  const top: ITableCellOptions[] = [
    { ...upper, columnSpan: picture ? 2 : 1, children: [text(organisation, { bold: true, size: 24 })] },
    { ...upper, children: [text(symbol, { bold: true, size: 22 }, { alignment: "end" })] },
  ];
  const bottom: ITableCellOptions[] = [
    ...(picture ? [{ ...lower, children: [picture.paragraph] }] : []),
    { ...lower, children: [text(conference, { bold: true, size: 30 })] },
    { ...lower, children: details.map((one) => text(one, { size: 18 }, { alignment: "end" })) },
  ];
  return new Table({
    visuallyRightToLeft: language === "ar",
    layout: "fixed",
    width: { size: TEXT_WIDTH, type: "dxa" },
    columnWidths: [...(picture ? [emblemWidth] : []), TEXT_WIDTH - symbolWidth - emblemWidth, symbolWidth],
    margins: { left: 0, right: 0 },
    borders: { top: NONE, bottom: THICK, left: NONE, right: NONE, insideHorizontal: THIN, insideVertical: NONE },
    rows: [top, bottom].map((cells) => new TableRow({ children: cells.map((cell) => new TableCell(cell)) })),
  });
}

/** The symbol stands above every page but the first, and the number of the page below all of them. */
export function pageMargins(pages: Pages): Omit<ISectionOptions, "children"> {
  const { language, masthead, smallPrint = [], versionMark } = pages;
  const border = { bottom: { ...THIN, space: 4 } };
  const symbol = line(masthead.symbol, language, { bold: true, size: 17 }, { alignment: "end", border });
  const footer = (): Footer => {
    const parts = [PageNumber.CURRENT, "/", PageNumber.TOTAL_PAGES];
    const children = parts.map((part) => new TextRun({ size: 17, children: [part] }));
    const mark = versionMark ? [line(versionMark, "en", { size: 14, color: "505050" }, { alignment: "center" })] : [];
    const small = smallPrint.map((text) =>
      line(text, language, { size: 13, color: "505050" }, { alignment: "center" }),
    );
    return new Footer({ children: [...small, new Paragraph({ alignment: "center", children }), ...mark] });
  };
  return {
    properties: { titlePage: true },
    headers: {
      default: new Header({ children: [symbol] }),
      ...(versionMark && { first: new Header({ children: [mastheadTable(pages), new Paragraph({})] }) }),
    },
    footers: { first: footer(), default: footer() },
  };
}

function line(text: string, language: string, style: IRunOptions, options: IParagraphOptions = {}): Paragraph {
  const bidirectional = language === "ar";
  const children = runs(isolate(text, language), bidirectional, style);
  return new Paragraph({ bidirectional, spacing: { before: 20, after: 40 }, ...options, children });
}

function emblemCell(emblem: Picture, name: string, language: string): { paragraph: Paragraph; width: number } {
  const { png, width, height } = placeEmblem(emblem);
  // The library counts 96 pixels to an inch.
  const transformation = { width: (width * 96) / 72, height: (height * 96) / 72 };
  const altText = { name: "Emblem", description: printable(name) };
  const children = [new ImageRun({ type: "png", data: png, transformation, altText })];
  const paragraph = new Paragraph({ bidirectional: language === "ar", spacing: { before: 0, after: 0 }, children });
  return { paragraph, width: Math.round(width * 20) + EMBLEM_GAP };
}
