/** A cautious count of the letters that fit into the width of the page. */
const LETTERS_IN_LINE = 70;
const MOST_LINES = 15;

/** Whether a row of a table can be kept on one page. One that is higher than a page would lose its end. */
export function isShortRow(row: readonly string[], widths: readonly number[]): boolean {
  return row.every((text, column) => {
    const letters = (LETTERS_IN_LINE * widths[column]!) / 100;
    const lines = text.split(/[\n\t]/).reduce((sum, line) => sum + 1 + Math.floor(line.length / letters), 0);
    return lines <= MOST_LINES;
  });
}
