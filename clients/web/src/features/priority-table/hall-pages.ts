interface Row {
  readonly title: string;
  /** Whether a line can stand below the title. */
  readonly hasNote?: boolean;
  readonly cells: readonly ({ readonly rank: number | null } | null)[];
}

/** Heights are in lines of a long title. Six short rows fill a page. */
const LINES_ON_PAGE = 21;
const SHORT_ROW = 3.5;
const LETTERS_IN_LINE = 68;
const MAX_LINES = 9;
/** The room waits a minute for the first page to return. */
const MAX_PAGES = 4;

/**
 * Divides the rows of the table into the pages of the hall. If there would be too many, it shows the joined rows and the
 * first three of each region, or two, or one, so that no region is left out for another.
 */
export function hallPagesOf<Entry extends Row>(rows: readonly Entry[]): Entry[][] {
  const ways = [Infinity, 3, 2, 1].map((count) => fillPages(leadingRows(rows, count)));
  return ways.find((pages) => pages.length <= MAX_PAGES) ?? ways.at(-1)!.slice(0, MAX_PAGES);
}

function leadingRows<Entry extends Row>(rows: readonly Entry[], count: number): Entry[] {
  const firsts = (rows[0]?.cells ?? []).flatMap((_, column) =>
    rows
      .filter(({ cells }) => cells[column])
      .sort((a, b) => (a.cells[column]!.rank ?? rows.length) - (b.cells[column]!.rank ?? rows.length))
      .slice(0, count),
  );
  const kept = new Set(firsts);
  return rows.filter((row) => kept.has(row) || row.cells.filter(Boolean).length > 1);
}

function fillPages<Entry extends Row>(rows: readonly Entry[]): Entry[][] {
  const pages: Entry[][] = [[]];
  let used = 0;
  for (const row of rows) {
    const lines = Math.min(MAX_LINES, Math.ceil(row.title.length / LETTERS_IN_LINE));
    const height = Math.max(SHORT_ROW, lines + (row.hasNote ? 1.5 : 0.25));
    if (used + height > LINES_ON_PAGE) {
      pages.push([]);
      used = 0;
    }
    pages.at(-1)!.push(row);
    used += height;
  }
  return pages;
}
