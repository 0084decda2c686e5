import type { Locale, SplitProposalQuery, SplitRegionInput } from "../../../api/generated/types.js";
import { comma } from "../../../messages/formats.js";
import { nameOf, sortByName } from "../../../parts/names.js";

type Conference = NonNullable<SplitProposalQuery["conference"]>;
export type Delegation = Conference["delegations"][number];

/** A delegate. The id is that of the participation. */
export interface Person {
  readonly id: string;
  readonly name: string;
  readonly delegation: Delegation;
}

export const labelOf = ({ name, delegation }: Person): string => nameOf(delegation) + comma() + name;

/** A region in the dialog. */
export interface PlannedRegion {
  /** The id of a region that exists, the code of a suggested one, or the name of a new one. */
  readonly key: string;
  readonly name: string;
  readonly delegations: readonly Delegation[];
  readonly memberCount: number;
  /** Those that belong to it already, but have no seat at its round table and get none from the split. */
  readonly unseated: readonly Delegation[];
  /** Who could lead it. */
  readonly people: readonly Person[];
  /** The delegate who leads it already. */
  readonly lead: Person | undefined;
  /** The delegate whom the user has chosen, if it has no lead. */
  readonly newLead: Person | undefined;
  /** Whether its round table is closed or cancelled. */
  readonly isOver: boolean;
  /** Whether its round table also meets outside of splits. A split then seats no observer there. */
  readonly hasOwnItems: boolean;
  /** What creates it; null if it exists. */
  readonly input: Omit<SplitRegionInput, "delegationIds"> | null;
}

/** What the user has changed. `moves` has the key of a region by the id of a delegation, or null for the plenary. */
export interface Choices {
  readonly moves: Readonly<Record<string, string | null>>;
  readonly newNames: readonly string[];
  /** The id of a person by the key of a region. */
  readonly leads?: Readonly<Record<string, string>>;
}

export interface Plan {
  /** Whether the conference gets its regions now. */
  readonly isFirst: boolean;
  readonly regions: readonly PlannedRegion[];
  /** The regions that will meet. */
  readonly meeting: readonly PlannedRegion[];
  readonly staying: readonly Delegation[];
  /** The delegations that leave a region that exists, or get one. */
  readonly moved: readonly { readonly delegationId: string; readonly regionId: string | null }[];
}

/** Returns who goes where: into the conference's own regions or, if it has none, into the suggested ones. */
export function planOf(
  { regions: own, delegations: all }: Conference,
  suggested: SplitProposalQuery["suggestedRegions"],
  { moves, newNames, leads }: Choices,
  locale: Locale,
): Plan {
  const isFirst = own.length === 0;
  const delegations = sortByName(
    all.filter(({ withdrawnAt }) => withdrawnAt === null),
    (delegation) => delegation,
  );
  const suggestions = new Map(suggested.flatMap(({ code, countryCodes }) => countryCodes.map((one) => [one, code])));
  const usualKey = ({ region, country }: Delegation): string | null =>
    (isFirst ? suggestions.get(country?.code ?? "") : region?.id) ?? null;
  const empty = isFirst ? newRegions(suggested, newNames, locale) : own.map(existingRegion);
  // Choices are kept in the browser, so a region in them may have gone, or have been created by a colleague.
  const keyOf = (delegation: Delegation): string | null => {
    const chosen = moves[delegation.id];
    const isValid =
      chosen === null ? mayStay(isFirst, delegation) : empty.some((to) => to.key === chosen && mayMove(delegation, to));
    return isValid ? chosen! : usualKey(delegation);
  };
  const regions = empty.map((region) => {
    const inside = delegations.filter((delegation) => keyOf(delegation) === region.key);
    const { seats, appointments } = own.find(({ id }) => id === region.key)?.roundTable ?? {};
    const hasNoSeat = ({ id }: Delegation): boolean => seats?.every((seat) => seat.delegation.id !== id) ?? false;
    const unseated = inside.filter(
      (delegation) => usualKey(delegation) === region.key && hasNoSeat(delegation) && !getsSeat(delegation, region),
    );
    const members = inside.filter((delegation) => delegation.kind === "MEMBER" && !unseated.includes(delegation));
    const people = members.flatMap(peopleOf);
    const lead = people.find(({ id }) =>
      appointments?.some(({ role, participation }) => role === "VICE_CHAIR" && participation.id === id),
    );
    const newLead = lead ? undefined : people.find(({ id }) => id === leads?.[region.key]);
    return { ...region, delegations: inside, memberCount: members.length, unseated, people, lead, newLead };
  });
  const moved = isFirst ? [] : delegations.filter((delegation) => keyOf(delegation) !== usualKey(delegation));
  return {
    isFirst,
    regions,
    meeting: regions.filter(({ memberCount, isOver }) => memberCount > 0 && !isOver),
    staying: delegations.filter((delegation) => keyOf(delegation) === null),
    moved: moved.map((delegation) => ({ delegationId: delegation.id, regionId: keyOf(delegation) })),
  };
}

/** Empty suggested regions are created too, so that latecomers find theirs. */
export function regionsInput({ isFirst, regions }: Plan): SplitRegionInput[] | null {
  if (!isFirst) return null;
  return regions
    .filter(({ input, delegations }) => input!.code || delegations.length > 0)
    .map(({ input, delegations }) => ({ ...input!, delegationIds: delegations.map(({ id }) => id) }));
}

/** A member cannot give up its region once the conference has regions. */
export const mayStay = (isFirst: boolean, { kind, region }: Delegation): boolean =>
  isFirst || kind !== "MEMBER" || !region;

const getsSeat = ({ kind }: Delegation, { hasOwnItems }: EmptyRegion): boolean => kind === "OBSERVER" && !hasOwnItems;

/** A move gives a seat. At a round table with items of its own, an observer gets one only under Set-up. */
export const mayMove = ({ kind, region }: Delegation, to: EmptyRegion): boolean =>
  kind === "MEMBER" || !to.hasOwnItems || region?.id === to.key;

const peopleOf = (delegation: Delegation): Person[] =>
  delegation.delegates
    .filter(({ withdrawnAt }) => withdrawnAt === null)
    .map(({ participation }) => ({ id: participation.id, name: participation.displayName, delegation }));

type EmptyRegion = Pick<PlannedRegion, "key" | "name" | "isOver" | "hasOwnItems" | "input">;

function existingRegion({ id, name, roundTable }: Conference["regions"][number]): EmptyRegion {
  const isOver = roundTable?.state === "CLOSED" || roundTable?.state === "CANCELLED";
  const hasOwnItems = Boolean(roundTable?.agendaItems.length) && !roundTable?.meetsOnlyInSplits;
  return { key: id, name, isOver, hasOwnItems, input: null };
}

function newRegions(
  suggested: SplitProposalQuery["suggestedRegions"],
  newNames: readonly string[],
  locale: Locale,
): EmptyRegion[] {
  const ofSuggestions = suggested.map(({ code, names }) => {
    const { name } = names.find((one) => one.locale === locale)!;
    const nameTranslations = names.map((one) => ({ locale: one.locale, text: one.name }));
    return { key: code, name, isOver: false, hasOwnItems: false, input: { code, name, nameTranslations } };
  });
  const added = newNames.map((name) => ({
    key: `new ${name}`,
    name,
    isOver: false,
    hasOwnItems: false,
    input: { name },
  }));
  return [...ofSuggestions, ...added];
}
