interface Agenda<Item extends PlannedItem> {
  readonly sittings: readonly { readonly id: string; readonly isCancelled: boolean }[];
  readonly agendaItems: readonly Item[];
}

interface PlannedItem {
  readonly sitting: { readonly id: string } | null;
}

/** Returns the items that are planned for a sitting. The only sitting of a round table also has those that are planned for none. */
export function itemsOfSitting<Item extends PlannedItem>(agenda: Agenda<Item>, sittingId: string): Item[] {
  const onlyId = onlySittingId(agenda);
  return agenda.agendaItems.filter(({ sitting }) => (sitting?.id ?? onlyId) === sittingId);
}

/** Returns the items that belong to none of several sittings. */
export function unplacedItems<Item extends PlannedItem>(agenda: Agenda<Item>): Item[] {
  const hasChoice = agenda.sittings.length > 0 && onlySittingId(agenda) === undefined;
  return hasChoice ? agenda.agendaItems.filter(({ sitting }) => sitting === null) : [];
}

/** A cancelled sitting counts only if there is no other. */
function onlySittingId({ sittings }: Agenda<PlannedItem>): string | undefined {
  const held = sittings.length > 1 ? sittings.filter(({ isCancelled }) => !isCancelled) : sittings;
  return held.length === 1 ? held[0]!.id : undefined;
}

interface ListedRoundTable {
  readonly id: string;
  readonly kind: string;
  readonly state: string;
  readonly meetsOnlyInSplits: boolean;
}

/** Returns the round tables that still need a sitting. Drafting groups and the regions of a split meet within that of another. */
export function roundTablesWithoutSitting<RoundTable extends ListedRoundTable>(conference: {
  readonly roundTables: readonly RoundTable[];
  readonly sittings: readonly { readonly roundTable: { readonly id: string } | null }[];
}): RoundTable[] {
  const planned = new Set(conference.sittings.map(({ roundTable }) => roundTable?.id));
  return conference.roundTables.filter(
    ({ id, kind, state, meetsOnlyInSplits }) =>
      !planned.has(id) && kind !== "DRAFTING_GROUP" && state !== "CANCELLED" && !meetsOnlyInSplits,
  );
}

/** Returns whether people come to listen, so that nobody misses an adopted text: to a panel, or to presentations only. */
export function isForListening(roundTable: {
  readonly kind: string;
  readonly agendaItems: readonly { readonly presentation: object | null }[];
}): boolean {
  const { kind, agendaItems } = roundTable;
  return kind === "PANEL" || (agendaItems.length > 0 && agendaItems.every(({ presentation }) => presentation));
}
