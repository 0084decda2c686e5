import type { Translations } from "../../../platform/graphql/locale.js";
import type { PriorityRow } from "./priority-table.types.js";

/** Rows of a table that have the same subject. `first` stays; it is the arranged one, if there is one. */
export interface EqualRows {
  readonly first: PriorityRow;
  readonly others: PriorityRow[];
}

/**
 * Finds the topics that have a row of their own, although another row has their title in one of its languages. Capitals,
 * spaces and a final stop do not count. Two topics of one report never share a row, and arranged rows stay apart.
 */
export function findEqualRows(rows: readonly PriorityRow[]): EqualRows[] {
  const groups: EqualRows[] = [];
  const byTitle = new Map<string, EqualRows[]>();
  for (const row of rows.toSorted((a, b) => Number(b.isArranged) - Number(a.isArranged))) {
    const titles = [row, ...row.cells].flatMap((titled) => (titled ? titlesOf(titled) : []));
    const column = row.cells.findIndex((cell) => cell !== null);
    const hasRoom = ({ first, others }: EqualRows): boolean => [first, ...others].every(({ cells }) => !cells[column]);
    const found = row.isArranged ? undefined : titles.flatMap((title) => byTitle.get(title) ?? []).find(hasRoom);
    const group = found ?? { first: row, others: [] };
    if (found) found.others.push(row);
    else groups.push(group);
    for (const title of titles) byTitle.set(title, [...new Set([...(byTitle.get(title) ?? []), group])]);
  }
  return groups.filter(({ others }) => others.length > 0);
}

function titlesOf({ title, titleTranslations }: { title: string; titleTranslations: Translations }): string[] {
  return [title, ...Object.values(titleTranslations)].map((text) =>
    text
      .normalize("NFKC")
      .toLowerCase()
      .replaceAll(/\s+/g, " ")
      .replace(/[ .]+$/, ""),
  );
}
