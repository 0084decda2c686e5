import type {
  AgendaItem,
  ConferenceDraft,
  Delegation,
  DraftRoundTable,
  LanguageTag,
  Names,
  Region,
} from "./conference-draft.js";
import { TABLE_CODES } from "./template.js";

/** Returns a list with one item replaced. */
export const replaceAt = <Item>(items: readonly Item[], index: number, item: Item): Item[] =>
  items.map((one, place) => (place === index ? item : one));

export const removeAt = <Item>(items: readonly Item[], index: number): Item[] =>
  items.filter((_one, place) => place !== index);

/** Adds a member country to a region, or an organisation as an observer with a seat at the plenary. */
export function addDelegation(
  draft: ConferenceDraft,
  added: { readonly country: string; readonly region: string } | { readonly organisation: string },
): ConferenceDraft {
  if ("country" in added) {
    const { country, region } = added;
    const member: Delegation = { ref: country.toLowerCase(), country, kind: "MEMBER", ...(region && { region }) };
    return { ...draft, delegations: [member, ...draft.delegations] };
  }
  const ref = unused("organisation-", new Set(draft.delegations.map((one) => one.ref)));
  return addObserver(draft, { ref, organisation: added.organisation, kind: "OBSERVER" });
}

/** A country that is already there stays as it is. */
export function addObserverCountry(draft: ConferenceDraft, country: string): ConferenceDraft {
  if (draft.delegations.some((delegation) => delegation.country === country)) return draft;
  return addObserver(draft, { ref: country.toLowerCase(), country, kind: "OBSERVER" });
}

function addObserver(draft: ConferenceDraft, observer: Delegation): ConferenceDraft {
  const { ref } = observer;
  return {
    ...draft,
    delegations: [observer, ...draft.delegations],
    roundTables: draft.roundTables.map((one) =>
      one.kind === "PLENARY" ? { ...one, observers: [...one.observers, ref] } : one,
    ),
  };
}

export const removeAllDelegations = (draft: ConferenceDraft): ConferenceDraft =>
  draft.delegations.reduce((changed, { ref }) => removeDelegation(changed, ref), draft);

/** Removes a delegation with its seats. */
export function removeDelegation(draft: ConferenceDraft, ref: string): ConferenceDraft {
  const others = (refs: readonly string[]): string[] => refs.filter((one) => one !== ref);
  return {
    ...draft,
    delegations: draft.delegations.filter((one) => one.ref !== ref),
    roundTables: draft.roundTables.map((one) => ({
      ...one,
      members: one.members && others(one.members),
      observers: others(one.observers),
    })),
  };
}

/** Moves a member to another region. It loses seats that only some members of its old region had. */
export function changeRegion(draft: ConferenceDraft, index: number, region: string): ConferenceDraft {
  const delegation = draft.delegations[index]!;
  const moved: Delegation = { ...delegation, region: region || undefined };
  return {
    ...draft,
    delegations: replaceAt(draft.delegations, index, moved),
    roundTables: draft.roundTables.map((one) =>
      one.kind === "REGIONAL" && one.members
        ? { ...one, members: one.members.filter((ref) => ref !== delegation.ref) }
        : one,
    ),
  };
}

/** Adds a region with a name in one language, as the last one. */
export function addRegion(draft: ConferenceDraft, names: Names): ConferenceDraft {
  const code = unused("REGION_", new Set(draft.regions.map((one) => one.code)));
  return { ...draft, regions: [...draft.regions, { code, names }] };
}

/** Changes the names of a region. Its round table follows, unless it has a title of its own. */
export function renameRegion(draft: ConferenceDraft, index: number, names: Names): ConferenceDraft {
  const region = draft.regions[index]!;
  const follow = (roundTable: DraftRoundTable): DraftRoundTable => {
    const tag = (Object.keys(region.names) as LanguageTag[]).find((one) => region.names[one] === roundTable.title);
    return tag ? { ...roundTable, title: names[tag] ?? "", titles: names } : roundTable;
  };
  return {
    ...draft,
    regions: replaceAt(draft.regions, index, { ...region, names }),
    roundTables: draft.roundTables.map((one) => (one.region === region.code ? follow(one) : one)),
  };
}

/** Removes a region with its round table. Its members remain, without a region. */
export function removeRegion(draft: ConferenceDraft, code: string): ConferenceDraft {
  return {
    ...draft,
    regions: draft.regions.filter((one) => one.code !== code),
    delegations: draft.delegations.map((one) => (one.region === code ? { ...one, region: undefined } : one)),
    roundTables: draft.roundTables.filter(({ region }) => region !== code),
  };
}

/** Adds a round table of a kind. A regional one also needs its region. */
export function addRoundTable(
  draft: ConferenceDraft,
  kind: DraftRoundTable["kind"],
  { title, facilitator, region }: { readonly title: string; readonly facilitator: string; readonly region?: Region },
): ConferenceDraft {
  const codes = new Set(draft.roundTables.map((one) => one.code));
  const initials = (region ? title.toUpperCase() : kind).replaceAll(/[^A-Z]/g, "").slice(0, 4);
  const stem = TABLE_CODES[region?.code ?? ""] ?? (initials.length < 2 ? "REG" : initials);
  const letters = ["", ..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
  const code = letters.map((letter) => stem + letter).find((one) => !codes.has(one)) ?? "";
  const titles: Names = region?.names ?? {};
  const roundTable: DraftRoundTable = {
    ref: unused("table-", new Set(draft.roundTables.map((one) => one.ref))),
    code,
    kind,
    ...(region && { region: region.code }),
    title,
    titles,
    day: 0,
    time: "",
    facilitator,
    isChairedBySecretariat: draft.roundTables.some((one) => one.isChairedBySecretariat),
    members: null,
    observers: [],
    agenda: [],
  };
  return { ...draft, roundTables: [...draft.roundTables, roundTable] };
}

/** Removes the agendas of the last edition, or takes them over again. Items that were added meanwhile stay. */
export function takeOverAgendas(draft: ConferenceDraft, isWanted: boolean): ConferenceDraft {
  const { roundTables, setAside } = draft;
  if (!isWanted)
    return {
      ...draft,
      setAside: Object.fromEntries(roundTables.map(({ ref, agenda }) => [ref, agenda])),
      roundTables: roundTables.map((one) => ({ ...one, agenda: [] })),
    };
  return {
    ...draft,
    setAside: null,
    roundTables: roundTables.map((one) => ({ ...one, agenda: [...(setAside?.[one.ref] ?? []), ...one.agenda] })),
  };
}

/** Changes the title of an agenda item. Its translations are those of the old title, so they are removed. */
export const renameItem = (item: AgendaItem, title: string): AgendaItem => ({ ...item, title, titles: {} });

/** Returns the first text with this start and a number that is not used yet. */
function unused(start: string, used: ReadonlySet<string>): string {
  let number = 1;
  while (used.has(start + number)) number += 1;
  return start + number;
}
