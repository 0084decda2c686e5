import { type EntityManager, In } from "typeorm";
import { languageTag } from "../../../platform/graphql/locale.js";
import type { Conference } from "../../conference/conference.entity.js";
import { countryName } from "../../conference/countries/country-names.rules.js";
import { Delegation, DelegationKind, TAKING_PART } from "../../conference/delegations/delegation.entity.js";
import { Region } from "../../conference/regions/region.entity.js";
import { Series } from "../../conference/series.entity.js";
import { readWrittenRuleSet } from "../../conference/rule-sets/store-rule-set.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { FORMAT } from "../file/format.rules.js";
import { titlesIn } from "./lines.rules.js";

/** The rows of a conference from which a conference file is written. */
export interface Structure {
  readonly conference: Conference;
  readonly regions: readonly Region[];
  /** Those that take part, in their order. */
  readonly delegations: readonly Delegation[];
  /** Those that the file will have, in their order. */
  readonly roundTables: readonly RoundTable[];
  readonly seats: readonly Seat[];
}

export async function readStructure(
  tx: EntityManager,
  conference: Conference,
  roundTables: readonly RoundTable[],
): Promise<Structure> {
  const conferenceId = conference.id;
  return {
    conference,
    regions: await tx.find(Region, { where: { conferenceId }, order: { id: "ASC" } }),
    delegations: await tx.find(Delegation, { where: { conferenceId, ...TAKING_PART }, order: { position: "ASC" } }),
    roundTables,
    seats: await tx.findBy(Seat, { roundTableId: In(roundTables.map(({ id }) => id)) }),
  };
}

/** Returns the first keys of a file: its series, rules and regions, and the conference with `details` instead of its own. */
export async function firstKeysOf(tx: EntityManager, structure: Structure, details: object): Promise<object> {
  const { conference, regions, roundTables } = structure;
  const { number, title, city, startsOn, endsOn, timeZone } = conference;
  const series = await tx.findOneByOrFail(Series, { id: conference.seriesId });
  const workingLanguages = conference.workingLanguages.map(languageTag);
  const ruleSet = await readWrittenRuleSet(tx, conference.ruleSetId);
  // A round table without rules for its kind follows those of the plenary. A file has to say so.
  for (const { kind } of roundTables) ruleSet.bodies[kind] ??= ruleSet.bodies.PLENARY;
  return {
    format: FORMAT,
    series: { code: series.code, title: series.title },
    conference: {
      number,
      title,
      ...(city !== "" && { city }),
      startsOn,
      endsOn,
      timeZone,
      workingLanguages,
      ...(!conference.requiresCredentials && { requiresCredentials: false }),
      ...details,
    },
    ruleSet,
    regions: regions.map(({ code, names }) => {
      const usual = names["en"] ?? Object.values(names)[0];
      return { code, names: { ...Object.fromEntries(workingLanguages.map((tag) => [tag, usual])), ...names } };
    }),
  };
}

/** Returns a delegation without its credentials and people. */
export function delegationOf(structure: Structure, delegation: Delegation): object {
  const { countryCode, countryNames, organisation, kind, regionId, bureau } = delegation;
  const ownNames = Object.entries(countryNames ?? {}).filter(([tag, name]) => name !== countryName(countryCode!, tag));
  const needsRegion = kind === DelegationKind.MEMBER && structure.roundTables.some((one) => one.regionId !== null);
  return {
    ref: refOfDelegation(structure, delegation),
    ...(countryCode === null ? { organisation } : { country: countryCode }),
    ...(ownNames.length > 0 && { names: Object.fromEntries(ownNames) }),
    kind,
    ...((regionId !== null || needsRegion) && { region: codeOfRegion(structure, regionId) }),
    ...(bureau !== null && { bureau }),
  };
}

/** Returns a round table without its agenda and sittings. */
export function roundTableOf(structure: Structure, roundTable: RoundTable): object {
  const { id, code, kind, regionId } = roundTable;
  const seated = new Set(structure.seats.flatMap((seat) => (seat.roundTableId === id ? seat.delegationId : [])));
  return {
    ref: refOfRoundTable(roundTable),
    code,
    kind,
    ...(regionId !== null && { region: codeOfRegion(structure, regionId) }),
    ...titlesIn(structure.conference, roundTable),
    seats: structure.delegations.filter((one) => seated.has(one.id)).map((one) => refOfDelegation(structure, one)),
  };
}

export const refOfRoundTable = ({ code }: RoundTable): string => code.toLowerCase();

const refOfDelegation = ({ delegations }: Structure, one: Delegation): string =>
  one.countryCode?.toLowerCase() ?? `organisation-${delegations.indexOf(one) + 1}`;

const codeOfRegion = ({ regions }: Structure, regionId: string | null): string | null =>
  regions.find(({ id }) => id === regionId)?.code ?? null;
