import type { SeededRandom } from "./seeded-random.js";

export const LOCALES = ["EN", "FR", "ES", "AR"] as const;

export interface TextRow {
  kind: string;
  level: string;
  text: string;
}

const WORDS = {
  EN: "Recalling Urges the bureaus to connect their border posts within six months and share “data” on stolen I-24/7",
  FR: "Rappelant Prie les bureaux de relier leurs postes à l’État sous six mois et partager «\u00a0données\u00a0» volées",
  ES: "Recordando Insta a las oficinas que conecten sus puestos en seis meses y compartan información según año",
  AR: "وإذ يحث المكاتب على ربط مراكزها الحدودية بمنظومة I-24/7 في غضون ستة أشهر وتبادل البيانات سنوياً",
};
const LEVELS = ["PARAGRAPH", "SUBPARAGRAPH", "SUB_SUBPARAGRAPH"];
const depth = ({ level }: TextRow): number => (level === "ANNEX" ? -1 : Math.max(0, LEVELS.indexOf(level)));

/** Invents texts with every level, and edits them as people do in a word processor. */
export class TextEditor {
  constructor(
    private readonly random: SeededRandom,
    private readonly locale: (typeof LOCALES)[number],
  ) {}

  text(): TextRow[] {
    const preamble = Array.from({ length: this.below(3) }, () => this.row("PREAMBULAR"));
    const rows = [...preamble, this.row("OPERATIVE", "PARAGRAPH"), this.row("OPERATIVE", "PARAGRAPH")];
    for (let count = this.below(14); count > 0; count -= 1) {
      rows.push(this.row("OPERATIVE"));
      if (!isSound(rows)) rows.pop();
    }
    return rows;
  }

  edit(text: readonly TextRow[], count = 1 + this.below(6)): TextRow[] {
    let rows = [...text];
    while (count > 0) {
      const edited = this.editOnce(rows);
      if (isSound(edited)) [rows, count] = [edited, count - 1];
    }
    return rows;
  }

  private editOnce(rows: readonly TextRow[]): TextRow[] {
    const at = this.below(rows.length);
    const [row, next] = [rows[at]!, rows[at + 1]];
    const words = row.text.split(" ");
    const cut = 1 + this.below(words.length - 1);
    const [start, end] = [words.slice(0, cut).join(" "), words.slice(cut).join(" ") || this.words(1)];
    const isProse = LEVELS.includes(row.level);
    const isOperative = isProse && row.kind === "OPERATIVE";
    const size = 1 + [...rows.slice(at + 1), row].findIndex((one) => depth(one) <= depth(row));
    const replace = (...parts: Partial<TextRow>[]) =>
      rows.toSpliced(at, 1, ...parts.map((one) => ({ ...row, ...one })));
    return this.random.pick([
      () => replace({ text: `${start} ${this.words(2)} ${end}` }),
      () => replace({ text: words.toSpliced(cut, 1, this.words(1)).join(" ") }),
      () => (isProse ? replace({ text: start + this.random.pick(["\n", "\t"]) + end }) : []),
      () => rows.toSpliced(at + this.below(2), 0, this.row(row.kind)),
      () => rows.toSpliced(this.below(rows.length), 0, row),
      () => rows.toSpliced(at, this.random.pick([1, size])),
      () => rows.toSpliced(at, size).toSpliced(this.below(rows.length), 0, ...rows.slice(at, at + size)),
      () => (isOperative ? replace({ level: this.random.pick(LEVELS) }) : []),
      () => (isOperative ? replace({ text: start }, { text: end, level: this.random.pick(LEVELS) }) : []),
      () => (isOperative && next ? rows.toSpliced(at, 2, { ...row, text: `${row.text} ${next.text}` }) : []),
    ])();
  }

  private row(kind: string, level = this.random.pick([...LEVELS, ...LEVELS, ...LEVELS, "HEADING", "ANNEX"])): TextRow {
    const [recalling, urges] = WORDS[this.locale].split(" ");
    const words = this.words(3 + this.below(8));
    if (kind === "PREAMBULAR") return { kind, level: "PARAGRAPH", text: `${recalling} ${words},` };
    return { kind, level, text: LEVELS.includes(level) ? `${urges} ${words};` : `SLTD ${words}` };
  }

  private words(count: number): string {
    return Array.from({ length: count }, () => this.random.pick(WORDS[this.locale].split(" ").slice(2))).join(" ");
  }

  private below(limit: number): number {
    return Math.floor(this.random.next() * limit);
  }
}

function isSound(rows: readonly TextRow[]): boolean {
  const fits = (row: TextRow, before?: TextRow): boolean => {
    if (row.kind === "PREAMBULAR") return before?.kind !== "OPERATIVE";
    return depth(row) < 1 || (before?.kind === row.kind && LEVELS.indexOf(before.level) >= depth(row) - 1);
  };
  return rows.length > 1 && rows.every((row, index) => fits(row, rows[index - 1]));
}
