import { createContext, use } from "react";
import type { Locale, SecretariatSetUpQuery, StructureDelegationsQuery } from "../../../api/generated/types.js";
import { language, locale, t } from "../../../messages/messages.js";

export type SetUpConference = NonNullable<SecretariatSetUpQuery["conference"]>;
export type RoundTable = SetUpConference["roundTables"][number];
export type Region = SetUpConference["regions"][number];
export type Person = NonNullable<SetUpConference["staff"]>[number];
export type Delegation = NonNullable<StructureDelegationsQuery["conference"]>["delegations"][number];

/** What the page and its dialogs know of the conference. It follows the changes of colleagues. */
export interface Structure {
  readonly conference: SetUpConference;
  /** In the alphabetical order of the page's language. */
  readonly delegations: readonly Delegation[];
  /** The ids of the delegations with a seat, by the id of their round table. */
  readonly seats: ReadonlyMap<string, ReadonlySet<string>>;
  /** Credentials officers only read the page. */
  readonly isSecretariat: boolean;
  /** Whether seats, regions and rules can change: for the secretariat, until the conference is closed. */
  readonly mayRearrange: boolean;
  /** Must be called after a change. */
  readonly onChanged: () => void;
}

export const StructureContext = createContext<Structure | null>(null);

export function useStructure(): Structure {
  const structure = use(StructureContext);
  if (!structure) throw new Error("useStructure() needs a StructureContext.");
  return structure;
}

/** Whether the conference is one round table. It is stored as a plenary, but no screen calls it so. */
export const isLoneRoundTable = ({ roundTables, regions }: SetUpConference): boolean =>
  roundTables.length === 1 && regions.length === 0;

/** The rules, at a lone round table without those for other kinds of round tables. */
export function rulesInUse(conference: SetUpConference): SetUpConference["ruleSet"] {
  const { ruleSet, roundTables } = conference;
  if (!isLoneRoundTable(conference)) return ruleSet;
  return { ...ruleSet, bodies: ruleSet.bodies.filter(({ kind }) => kind === roundTables[0]!.kind) };
}

/** The title of a conference or a round table in the language of the page. */
export const titleOf = (titled: SetUpConference | RoundTable): string => titled[language()];

export function nameOfRegion({ names }: Region, wanted: Locale = locale()): string {
  const nameIn = (one: Locale): string | undefined => names.find((name) => name.locale === one)?.name;
  return nameIn(wanted) ?? nameIn("EN") ?? names[0]!.name;
}

/** A regional round table goes by the name of its region, as in the overview. */
export function shortNameOf(roundTable: RoundTable, { regions }: SetUpConference): string {
  const region = regions.find(({ id }) => id === roundTable.region?.id);
  return region ? nameOfRegion(region) : titleOf(roundTable);
}

/** Names the round tables at which a delegation sits. Panels have long titles and often seat everybody, so they are counted. */
export function nameOfSeats(places: readonly RoundTable[], conference: SetUpConference): string {
  const count = places.filter(({ kind }) => kind === "PANEL").length;
  const named = places.filter(({ kind }) => kind !== "PANEL").map((one) => shortNameOf(one, conference));
  return [...named, ...(count > 0 ? [t("seats.panels", { count })] : [])].join(" · ");
}

/** Whether a delegation can get a seat at a round table. Members sit at that of no other region. */
export function maySit(delegation: Delegation, { kind, region }: Pick<RoundTable, "kind" | "region">): boolean {
  if (delegation.kind === "OBSERVER") return true;
  return kind !== "REGIONAL" || region?.id === delegation.region?.id;
}

/** Returns the values that differ from the first ones. Only these are sent, so that a colleague's changes stay. */
export function changedValues<Values extends object>(first: Values, now: Values): Partial<Values> {
  const isChanged = (key: keyof Values): boolean => JSON.stringify(first[key]) !== JSON.stringify(now[key]);
  return Object.fromEntries(Object.entries(now).filter(([key]) => isChanged(key as keyof Values))) as Partial<Values>;
}
