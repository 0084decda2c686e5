import type { Cell, Line } from "./page-lines.rules.js";

/** Gives the rows of a table a tab for each empty cell between two others, so that values stay in their columns. */
export function withEmptyCells(lines: readonly Line[]): Line[] {
  let columns: readonly Cell[] = [];
  return lines.map((line) => {
    const { cells } = line;
    const places = cells.map((cell) => columns.findIndex(({ left, right }) => left < cell.right && cell.left < right));
    const fits = cells.length > 1 && places.every((place, index) => place > (places[index - 1] ?? -1));
    if (!fits) columns = cells;
    const tabsBefore = (index: number): string => "\t".repeat(places[index]! - (places[index - 1] ?? places[0]!));
    return fits ? { ...line, text: cells.map(({ text }, index) => tabsBefore(index) + text).join("") } : line;
  });
}
