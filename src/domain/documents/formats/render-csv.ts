import { stringify } from "csv-stringify/sync";
import { cleanText } from "../../../platform/kernel/text.js";
import type { DataTable } from "../document.js";

/** Returns CSV by RFC 4180. Without the byte order mark, Excel would not read it as UTF-8. */
export function renderCsv({ columns, rows }: DataTable): Buffer {
  const text = stringify([...rows], {
    columns: [...columns],
    header: true,
    bom: true,
    record_delimiter: "windows",
    quoted_match: /[\n\r\t;]/,
    escape_formulas: true,
    cast: { boolean: String, string: (value) => escapeInnerFormulas(cleanText(value)) },
  });
  return Buffer.from(text);
}

/** French and Spanish spreadsheets split at semicolons and then ignore our quotes, so a cell can start in the middle of a text. */
const escapeInnerFormulas = (text: string): string => text.replace(/[;\t\n](?="*[=+\-@])/g, "$&'");
