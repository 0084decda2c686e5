import type { AgendaItemInput, AgendaItemKind, AgendaPlanQuery, Locale } from "../../api/generated/types.js";
import { findSaved, isSame, rebase } from "../../parts/forms/rebase.js";
import { originalOf, readTitles, type Titles, writeTitles } from "../../features/planning/titles.js";

export type RoundTable = NonNullable<AgendaPlanQuery["roundTable"]>;

/** The values of an agenda item that the chair can change. */
export interface ItemValues {
  /** For a new item a text that begins with "new". */
  readonly id: string;
  readonly titles: Titles;
  /** The language of the original title, which stays the original when others are added. */
  readonly titleLocale?: Locale;
  readonly kind: AgendaItemKind;
  readonly minutes: number | null;
  readonly sittingId: string | null;
  /** How a new item was sent: see `findSaved`. */
  readonly sent?: readonly AgendaItemInput[];
}

/** An agenda that is not saved yet. */
export interface AgendaDraft {
  /** The agenda that the user saw when changing it. */
  readonly seen: readonly ItemValues[];
  readonly items: readonly ItemValues[];
  /** The titles of items that others have added, changed, moved or removed meanwhile. */
  readonly changedByOthers: readonly string[];
}

export const isNew = ({ id }: ItemValues): boolean => id.startsWith("new");

/** Returns the agenda as it is on the server. */
export const itemsOf = ({ agendaItems }: Pick<RoundTable, "agendaItems">): ItemValues[] =>
  agendaItems.map((item) => ({
    id: item.id,
    titles: readTitles(item),
    titleLocale: item.titleLocale,
    kind: item.kind,
    minutes: item.plannedMinutes,
    sittingId: item.sitting?.id ?? null,
  }));

/** Lays the user's changes over the present agenda, so that nothing is lost if others have changed it. */
export function rebaseAgenda(stored: AgendaDraft, present: readonly ItemValues[]): AgendaDraft {
  if (isSame(stored.seen, present)) return stored;
  const draft = identifySaved(stored, present);
  const [seen, now] = [draft.seen, present].map((items) => new Map(items.map((item) => [item.id, item])));
  const mine = draft.items.flatMap((item) => {
    const [before, after] = [seen!.get(item.id), now!.get(item.id)];
    if (before && after) return [rebase(before, item, after)];
    // Somebody has removed the item. If the user has changed it, it becomes a new one.
    return before && isSame(before, item) ? [] : [isNew(item) ? item : { ...item, id: `new ${item.id}` }];
  });
  const added = present.filter(({ id }) => !seen!.has(id));
  const theirs = present.filter(({ id }) => added.some((one) => one.id === id) || mine.some((one) => one.id === id));
  // Only one of the two orders can be kept: that of the user, if there is one.
  const isMoved = !isSame(
    idsIn(draft.items, seen!),
    idsIn(draft.seen, new Map(draft.items.map((one) => [one.id, one]))),
  );
  const byId = new Map([...theirs, ...mine].map((item) => [item.id, item]));
  const order = isMoved ? insertMissing(mine, theirs) : insertMissing(theirs, mine);
  return {
    seen: present,
    items: order.map(({ id }) => byId.get(id)!),
    changedByOthers: [...new Set([...draft.changedByOthers, ...changesByOthers(draft, present)])],
  };
}

/** Gives new items that were saved, although the response was lost, the ids that they have now. */
function identifySaved(draft: AgendaDraft, present: readonly ItemValues[]): AgendaDraft {
  const added = present.filter(({ id }) => !draft.seen.some((one) => one.id === id));
  const saved = findSaved(draft.items, added, (item) => toItemInput({ ...item, id: "new" }));
  const items = draft.items.map((item) => {
    const id = saved.get(item.id)?.id;
    return id ? { ...item, id, sent: [] } : item;
  });
  return { ...draft, seen: [...draft.seen, ...saved.values()], items };
}

const idsIn = (items: readonly ItemValues[], others: ReadonlyMap<string, unknown>): string[] =>
  items.map(({ id }) => id).filter((id) => others.has(id));

/** Returns the first list with the items that only the second has, each after the same item as there. */
function insertMissing(items: readonly ItemValues[], others: readonly ItemValues[]): ItemValues[] {
  const all = [...items];
  others.forEach((item, index) => {
    if (all.some(({ id }) => id === item.id)) return;
    const previous = all.findIndex(({ id }) => id === others[index - 1]?.id);
    all.splice(previous + 1, 0, item);
  });
  return all;
}

/** Returns the titles of the items that are neither as the user saw them nor as the user has changed them. */
function changesByOthers({ seen, items }: AgendaDraft, present: readonly ItemValues[]): string[] {
  const changed = present.filter((item) => ![...seen, ...items].some((one) => isSame(one, item)));
  const removed = items.filter((item) => !isNew(item) && !present.some(({ id }) => id === item.id));
  return [...changed, ...removed].map(({ titles }) => writeTitles(titles).title ?? "");
}

/** Returns an item as the API expects it. */
export const toItemInput = (item: ItemValues): AgendaItemInput => {
  const { title, titleTranslations } = writeTitles(item.titles, item.titleLocale);
  return {
    ...(isNew(item) ? {} : { id: item.id }),
    title: title ?? "",
    titleTranslations,
    titleLocale: originalOf(item.titles, item.titleLocale),
    kind: item.kind,
    plannedMinutes: item.minutes,
    sittingId: item.sittingId,
  };
};

/** Notes in a new item how it is sent now. */
export const noteSent = (item: ItemValues): ItemValues =>
  isNew(item) ? { ...item, sent: [...(item.sent ?? []), toItemInput(item)] } : item;
