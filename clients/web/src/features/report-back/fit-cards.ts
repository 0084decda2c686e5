/** Sizes of the letters in rem, which is 16 px on a screen of 1080 px. */
const SIZES = [2, 1.75, 1.625, 1.5, 1.375];
const MAX_COLUMNS = 5;

interface Layout {
  readonly columns: number;
  /** The rows of cards on one page. */
  readonly rows: number;
}

/** Returns the ways to lay out some cards, those with the fewest pages first. */
export function layoutsOf(count: number): Layout[] {
  const perPage = new Set(Array.from({ length: count }, (_, index) => Math.ceil(count / (index + 1))));
  return [...perPage].flatMap((cards) => {
    const rows = Math.ceil(cards / MAX_COLUMNS);
    return rows > 2 ? [] : { columns: Math.ceil(cards / rows), rows };
  });
}

/**
 * Lays out the cards of the hall so that no word is cut, and returns the number of pages. Smaller letters come first, then
 * only the first language, and only then a further page.
 */
export function fitCards(list: HTMLElement): number {
  const cards = [...list.children];
  const set = (name: string, value: string | number): void => list.style.setProperty(`--${name}`, String(value));
  const fits = ({ columns, rows }: Layout, others: "flex" | "none", size: number): boolean => {
    Object.entries({ columns, rows, others, letters: `${size}rem`, head: 0 }).forEach(([name, value]) =>
      set(name, value),
    );
    set("head", `${Math.max(...cards.map((card) => card.firstElementChild!.clientHeight))}px`);
    return cards.every((card) => card.scrollHeight <= card.clientHeight + 1);
  };
  const layouts = layoutsOf(cards.length);
  const found = layouts.find((layout) =>
    (["flex", "none"] as const).some((others) => SIZES.some((size) => fits(layout, others, size))),
  );
  const { columns, rows } = found ?? { columns: 1, rows: 1 };
  return Math.ceil(cards.length / (columns * rows));
}
