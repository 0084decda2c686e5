import type { ConclusionsDraftQuery, Locale } from "../../../api/generated/types.js";

export type SavedConclusions = NonNullable<NonNullable<ConclusionsDraftQuery["conference"]>["conclusionsDocument"]>;

/** The order and the preamble of the conclusions, as somebody is editing them. */
export interface Arrangement {
  /** The version of the saved draft on which it is based; 0 if there was none. */
  readonly version: number;
  /** The ids of the endorsed texts. */
  readonly order: readonly string[];
  readonly preambles: Readonly<Partial<Record<Locale, string>>>;
}

/**
 * Returns what to show: the changes that are not saved yet, or else what is saved. Texts that the plenary has endorsed since
 * are added at the end.
 */
export function arrangementOf(
  draft: string,
  saved: SavedConclusions | null,
  endorsed: readonly { readonly id: string; readonly symbol: string }[],
): { readonly current: Arrangement; readonly isChanged: boolean; readonly isOutdated: boolean } {
  const ids = new Map(endorsed.map(({ id, symbol }) => [symbol, id]));
  const before: Arrangement = {
    version: saved?.version ?? 0,
    order: saved?.items.flatMap(({ symbol }) => ids.get(symbol) ?? []) ?? [],
    preambles: Object.fromEntries(saved?.preambles.map(({ locale, text }) => [locale, text]) ?? []),
  };
  const edited = draft === "" ? before : (JSON.parse(draft) as Arrangement);
  const known = edited.order.filter((id) => endorsed.some((one) => one.id === id));
  const added = endorsed.flatMap(({ id }) => (known.includes(id) ? [] : [id]));
  const current = { ...edited, order: [...known, ...added] };
  return {
    current,
    isChanged: saved === null || contentOf(current) !== contentOf(before) || saved.items.length !== before.order.length,
    isOutdated: current.version !== before.version,
  };
}

/** Returns the unsaved changes on top of a newly saved version, so that they are not taken for those of an earlier one. */
export const rebase = (draft: string, version: number): string =>
  JSON.stringify({ ...(JSON.parse(draft) as Arrangement), version } satisfies Arrangement);

const contentOf = ({ order, preambles }: Arrangement): string =>
  JSON.stringify([
    order,
    Object.entries(preambles)
      .filter(([, text]) => text.trim() !== "")
      .map(([language, text]) => [language, text.trim()])
      .toSorted(([a], [b]) => (a! < b! ? -1 : 1)),
  ]);
