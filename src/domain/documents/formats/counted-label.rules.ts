import { ABJAD, LATIN, letters, roman } from "../../recommendation/numbering.rules.js";

/** A label as Word stores it. */
export interface CountedLabel {
  readonly format: "decimal" | "upperRoman" | "lowerLetter" | "arabicAbjad" | "lowerRoman";
  /** The label with a placeholder for its number, such as "(%2)" at depth 1. */
  readonly pattern: string;
  readonly value: number;
}

/** Returns null if Word cannot count to this label, as for the words that number Arabic headings. */
export function countedLabel(label: string, depth: number): CountedLabel | null {
  const [, before, number, after] = /^([(’]?)([\p{L}\d]+)([.)‘]| -)$/u.exec(label) ?? [];
  if (number === undefined) return null;
  const pattern = `${before}%${depth + 1}${after}`;
  if (/^[1-9]\d*$/.test(number)) return { format: "decimal", pattern, value: Number(number) };
  const found = FORMATS[depth]?.find(({ numbers }) => numbers.includes(number));
  return found ? { format: found.format, pattern, value: found.numbers.indexOf(number) + 1 } : null;
}

const upTo = (last: number, write: (value: number) => string): string[] =>
  Array.from({ length: last }, (_, index) => write(index + 1));

/** By depth, because "(i)" is a letter or a numeral. */
const FORMATS: readonly (readonly { format: CountedLabel["format"]; numbers: readonly string[] }[])[] = [
  [{ format: "upperRoman", numbers: upTo(500, (value) => roman(value).toUpperCase()) }],
  [
    { format: "lowerLetter", numbers: upTo(500, (value) => letters(LATIN, value)) },
    // The fifth letter of a label has a stroke, which the format does not promise.
    { format: "arabicAbjad", numbers: ABJAD.slice(0, 4) },
  ],
  [{ format: "lowerRoman", numbers: upTo(500, roman) }],
];
