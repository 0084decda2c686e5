import { zipSync } from "fflate";
import readExcelFile from "read-excel-file/universal";
import type { Sheet } from "../sheets.rules.js";
import type { TableRow } from "../table.rules.js";
import { unpackWorkbook } from "./unpack-workbook.js";
import { WorkbookRefused } from "./workbook-refused.js";

/** The library fills the whole rectangle up to the last value, so one value in a far corner would need gigabytes. */
const LAST_ROW = 20_000;
const LAST_COLUMN = 200;
/** Cells can share one text, so the size of the file does not limit this. */
const MOST_CHARACTERS = 4_000_000;

const CELL = /<(?:\w+:)?c(\s[^<>]*?)?(?:\/>|>([^]*?)<\/(?:\w+:)?c>)/g;
const VALUE = /<(?:\w+:)?[vt](?:\s[^<>]*)?(?<!\/)>[^<]/;
const EMPTY_ROW = /<(?:\w+:)?row(?:\s[^<>]*?)?(?:\/>|>\s*<\/(?:\w+:)?row>)/g;
const ROW_OR_CELL = /<((?:\w+:)?(row|c))(?=[\s/>])([^<>]*)>/g;

/**
 * Returns the sheets of an .xlsx workbook, with all values as text. The library reads the values. It does not tell which sheets
 * are hidden and which cells are merged, so that is taken from the XML. Throws if the workbook is too large or damaged.
 */
export async function readSheets(bytes: Buffer): Promise<Sheet[]> {
  const files = unpackWorkbook(bytes);
  for (const [path, file] of files)
    if (file.includes("<![CDATA[")) files.set(path, Buffer.from(withoutCdata(file.toString())));
  const relations = tagsIn(files.get("xl/_rels/workbook.xml.rels")!.toString(), "Relationship");
  const layouts = tagsIn(files.get("xl/workbook.xml")!.toString(), "sheet").map((tag) => {
    const relation = relations.find((one) => attribute(one, "Id") === attribute(tag, "id"));
    const target = attribute(relation ?? "", "Target");
    const path = target.startsWith("/") ? target.slice(1) : `xl/${target}`;
    const isHidden = /hidden/i.test(attribute(tag, "state"));
    const xml = files.get(path)?.toString() ?? "";
    const { values, farCell } = onlyValues(withAddresses(xml));
    if (farCell !== null && !isHidden) {
      const detail = `The cell ${farCell} of the sheet “${attribute(tag, "name")}” has a value. A list must end within ${LAST_ROW} rows and ${LAST_COLUMN} columns.`;
      throw new WorkbookRefused({ reason: "WORKBOOK_TOO_LARGE", detail });
    }
    if (files.has(path))
      files.set(path, Buffer.from(farCell === null ? values : "<worksheet><sheetData/></worksheet>"));
    return { isHidden, merged: tagsIn(xml, "mergeCell").map((one) => attribute(one, "ref")) };
  });
  const sheets = await readExcelFile(new Blob([zipSync(Object.fromEntries(files), { level: 0 })]));
  let characters = 0;
  return sheets.map(({ sheet: name, data }, index) => {
    // A sheet with only a chart has no data.
    const lines = ((data as typeof data | undefined) ?? []).map((row) => row.map(textOf));
    const rows = withMergedCells(lines, layouts[index]!.merged);
    for (const { cells } of rows) for (const cell of cells) characters += cell.length;
    if (characters > MOST_CHARACTERS) {
      const detail = `The cells of the workbook have more than ${MOST_CHARACTERS} characters.`;
      throw new WorkbookRefused({ reason: "WORKBOOK_TOO_LARGE", detail });
    }
    return { name, isHidden: layouts[index]!.isHidden, rows };
  });
}

/** Writes CDATA sections as ordinary text, because the library skips them. */
function withoutCdata(xml: string): string {
  return xml.replace(/<!\[CDATA\[([^]*?)(?:\]\]>|$)/g, (_, text: string) =>
    text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;"),
  );
}

/** A row or cell without an address follows the one before it. The limits and the library need the addresses. */
function withAddresses(xml: string): string {
  let [row, column] = [0, 0];
  return xml.replace(ROW_OR_CELL, (tag, name: string, kind: string, attributes: string) => {
    const given = attribute(attributes, "r");
    if (kind === "row") [row, column] = [given ? Number(given) : row + 1, 0];
    else if (given) ({ row, column } = placeOf(given));
    else column += 1;
    if (attributes.endsWith("/")) return "";
    return given ? tag : `<${name} r="${kind === "row" ? "" : lettersOf(column)}${row}"${attributes}>`;
  });
}

/**
 * Removes the cells and rows that have only a format, and finds the first value beyond the limits. Errors such as #N/A become
 * text: as an empty cell, a country that a formula did not find would look like that of the line above.
 */
function onlyValues(xml: string): { readonly values: string; readonly farCell: string | null } {
  let farCell: string | null = null;
  const cells = xml.replace(CELL, (cell, attributes: string = "", content: string = "") => {
    if (!VALUE.test(content)) return "";
    const address = attribute(attributes, "r");
    const { row, column } = placeOf(address);
    if (row > LAST_ROW || column > LAST_COLUMN) farCell ??= address.slice(0, 20);
    return attribute(attributes, "t") === "e" ? cell.replace(/\st=["']e["']/, ' t="str"') : cell;
  });
  return { values: cells.replace(EMPTY_ROW, ""), farCell };
}

/** Returns the lines with values. A cell that is merged across several of them has its value in each. */
function withMergedCells(lines: string[][], ranges: readonly string[]): TableRow[] {
  const isFilled = lines.map((cells) => cells.some(Boolean));
  for (const range of ranges) {
    const [first, last = first] = range.split(":").map(placeOf);
    const value = lines[first!.row - 1]?.[first!.column - 1];
    for (let row = first!.row; value && row < Math.min(last!.row, lines.length); row += 1)
      if (isFilled[row]) lines[row]![first!.column - 1] = value;
  }
  return lines.flatMap((cells, index) => (isFilled[index] ? { number: index + 1, cells } : []));
}

function textOf(value: unknown): string {
  if (value instanceof Date) return (value.toJSON() as string | null)?.slice(0, 10) ?? "";
  return String((value as string | number | boolean | null) ?? "");
}

/** Returns the place of an address such as AB12, from 1. */
function placeOf(address: string): { readonly row: number; readonly column: number } {
  const [, letters, digits] = /^([A-Z]*)(.*)/s.exec(address)!;
  const column = [...letters!].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return { row: Number(digits), column };
}

function lettersOf(column: number): string {
  let letters = "";
  for (let rest = Math.min(column, Number.MAX_SAFE_INTEGER); rest > 0; rest = Math.floor((rest - 1) / 26))
    letters = String.fromCharCode(65 + ((rest - 1) % 26)) + letters;
  return letters;
}

function tagsIn(xml: string, name: string): string[] {
  return xml.match(new RegExp(`<(?:\\w+:)?${name}\\s(?:[^<>"']|"[^"]*"|'[^']*')*>`, "g")) ?? [];
}

const ATTRIBUTE = /\s(?:\w+:)?(\w+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;

function attribute(tag: string, name: string): string {
  for (const [, key, double, single] of tag.matchAll(ATTRIBUTE)) if (key === name) return (double ?? single)!;
  return "";
}
