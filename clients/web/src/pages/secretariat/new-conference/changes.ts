import type {
  AgendaItem,
  ConferenceDraft,
  Delegation,
  DraftRoundTable,
  Names,
  Region,
  UnclearName,
} from "./conference-draft.js";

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
  const observer: Delegation = { ref, organisation: added.organisation, kind: "OBSERVER" };
  return {
    ...draft,
    delegations: [observer, ...draft.delegations],
    roundTables: draft.roundTables.map((one) =>
      one.kind === "PLENARY" ? { ...one, observers: [...one.observers, ref] } : one,
    ),
  };
}

/** Adds countries as members of a region, or of none. A member that is there already moves to the region. */
export function addCountries(draft: ConferenceDraft, countries: readonly string[], wanted: string): ConferenceDraft {
  const region = draft.regions.some(({ code }) => code === wanted) ? wanted : "";
  return countries.reduce((changed, country) => {
    const index = changed.delegations.findIndex((one) => one.country === country);
    const known = changed.delegations[index];
    if (!known) return addDelegation(changed, { country, region });
    const moves = region !== "" && known.kind === "MEMBER" && known.region !== region;
    return moves ? changeRegion(changed, index, region) : changed;
  }, draft);
}

/** Adds the countries that a pasted list certainly means, and keeps its other names as questions. */
export function addList(
  draft: ConferenceDraft,
  names: readonly (Omit<UnclearName, "region"> & { readonly isClear: boolean })[],
  region: string,
): ConferenceDraft {
  const clear = names.flatMap(({ isClear, countryCodes }) => (isClear ? countryCodes : []));
  const unclear = new Map(draft.unclearNames?.map((name) => [name.text, name]));
  for (const { text, countryCodes, isClear } of names) if (!isClear) unclear.set(text, { text, countryCodes, region });
  return { ...addCountries(draft, clear, region), unclearNames: [...unclear.values()] };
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

export function addRegion(draft: ConferenceDraft): ConferenceDraft {
  const code = unused("REGION_", new Set(draft.regions.map((one) => one.code)));
  return { ...draft, regions: [...draft.regions, { code, names: {} }] };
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
  const stem = initials.length < 2 ? "REG" : initials;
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
