/** Builds paragraphs from lines. One that ends with a comma is preambular, and a sign at its start gives the level. */
export function structured(...lines: readonly string[]): { kind: string; level: string; text: string }[] {
  return lines.map((line) => {
    const [, sign = "", text] = /^(?:(--|-|#|@|~) )?(.*)$/s.exec(line)!;
    return { kind: line.endsWith(",") ? "PREAMBULAR" : "OPERATIVE", level: LEVELS[sign]!, text: text! };
  });
}

const LEVELS: Readonly<Record<string, string>> = {
  "": "PARAGRAPH",
  "-": "SUBPARAGRAPH",
  "--": "SUB_SUBPARAGRAPH",
  "#": "HEADING",
  "@": "ANNEX",
  "~": "UNNUMBERED",
};
