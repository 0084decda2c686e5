/**
 * Returns CSV with a byte order mark, so that spreadsheets recognise UTF-8. Fields that look like formulas get an
 * apostrophe, so that they are not executed.
 */
export function writeCsv(rows: readonly (readonly string[])[]): string {
  const quoted = (field: string): string =>
    `"${(/^[=+\-@\t\r]/.test(field) ? `'${field}` : field).replaceAll('"', '""')}"`;
  return `\ufeff${rows.map((row) => row.map(quoted).join(",")).join("\r\n")}\r\n`;
}
