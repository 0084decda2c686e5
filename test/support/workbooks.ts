import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import writeExcelFile from "write-excel-file/node";

type Cell =
  string | number | null | { readonly value: string; readonly rowSpan?: number; readonly columnSpan?: number };

/** Returns an .xlsx file with these sheets, by their names. */
export function workbookOf(sheets: Readonly<Record<string, readonly (readonly Cell[])[]>>): Promise<Buffer> {
  return writeExcelFile(Object.entries(sheets).map(([sheet, data]) => ({ sheet, data: data as never }))).toBuffer();
}

/** Returns the workbook with one of its XML files changed. */
export function withChangedXml(workbook: Buffer, path: string, change: (xml: string) => string): Buffer {
  const files = unzipSync(workbook);
  return Buffer.from(zipSync({ ...files, [path]: strToU8(change(strFromU8(files[path]!))) }));
}

/** Returns the workbook with more rows at the end of its first sheet. */
export function withRows(workbook: Buffer, rows: string): Buffer {
  return withChangedXml(workbook, "xl/worksheets/sheet1.xml", (xml) =>
    xml.replace("</sheetData>", `${rows}</sheetData>`),
  );
}

export const textCell = (address: string, text: string): string =>
  `<c r="${address}" t="inlineStr"><is><t>${text}</t></is></c>`;

export function withHiddenSheet(workbook: Buffer, name: string): Buffer {
  return withChangedXml(workbook, "xl/workbook.xml", (xml) => xml.replace(`name="${name}"`, '$& state="hidden"'));
}
