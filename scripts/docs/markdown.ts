export type Row = readonly (string | number)[];

export const code = (text: string): string => `\`${text}\``;

export function markdownTable(head: Row, rows: readonly Row[]): string {
  const cellOf = (value: string | number): string =>
    typeof value === "number" ? value.toLocaleString("en") : value.replaceAll("|", "\\|").replaceAll(/\s*\n\s*/g, " ");
  const lineOf = (row: Row): string => `|${row.map((value) => (value === "" ? " " : ` ${cellOf(value)} `)).join("|")}|`;
  return [head, head.map(() => "---"), ...rows].map(lineOf).join("\n");
}

/** Replaces what stands between `<!-- generated: NAME -->` and `<!-- /generated -->`. Each table must have one place. */
export function withTables(page: string, tables: Readonly<Record<string, string>>): string {
  const missing = new Set(Object.keys(tables));
  const filled = page.replaceAll(/<!-- generated: (.+?) -->.*?<!-- \/generated -->/gs, (_, name: string) => {
    if (!missing.delete(name)) throw new Error(`The table "${name}" is unknown, or the page has it twice.`);
    return `<!-- generated: ${name} -->\n\n${tables[name]}\n\n<!-- /generated -->`;
  });
  if (missing.size > 0) throw new Error(`The page has no place for these tables: ${[...missing].join(", ")}.`);
  return filled;
}
