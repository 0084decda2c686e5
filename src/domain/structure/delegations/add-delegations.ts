import { Not } from "typeorm";
import type { Written } from "../../../platform/database/written.js";
import { requireDistinct, requireOneOf } from "../../../platform/graphql/input.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { Conference } from "../../conference/conference.entity.js";
import { countryNames } from "../../conference/countries/country-names.rules.js";
import { DELEGATION_CONTENT, MEMBERSHIP_CONTENT } from "../../conference/delegations/delegation.audit.js";
import {
  CHAIR_POSITION,
  Credentials,
  Delegation,
  DelegationKind,
} from "../../conference/delegations/delegation.entity.js";
import { insertDelegations } from "../../conference/delegations/insert-delegations.js";
import { findCountries } from "../../conference/countries/find-countries.rules.js";
import { Region } from "../../conference/regions/region.entity.js";
import { LENGTHS, MOST, organisationKey } from "../../conference/structure.rules.js";
import { refuseInput, requireRoom } from "../../refusals.js";
import { RoundTableKind } from "../../round-table/round-table.enums.js";
import { beginAndEndSeats, type SeatRequest } from "../round-tables/change-seats.js";
import type { AddDelegationsInput, NewDelegationInput } from "./delegations.inputs.js";
import { nameOfDelegation, requireRegion, requireSeatable } from "../round-tables/require-seatable.js";
import { requireCountry, requireLength, requireLine, requireLines } from "../require-values.js";
import { publishToAll, requireConferenceNotClosed, type StructureChange } from "../structure-change.js";
import { DelegationsAddedEvent } from "../structure.events.js";
import { requireNotSentByToken, requireTokenAdmitsNobody } from "../token-limits.js";

/**
 * Adds delegations with their seats, and returns them in the order of the input. With `needsRegion: false`, a member can
 * come without a region although the conference has regional round tables.
 */
export async function addDelegations(
  change: StructureChange,
  input: AddDelegationsInput,
  { needsRegion = true } = {},
): Promise<Delegation[]> {
  const { tx, conference } = change;
  const conferenceId = conference.id;
  requireLength("delegations", input.delegations, MOST.delegations);
  for (const [index, { roundTableIds }] of input.delegations.entries())
    requireNotSentByToken(change, { [`delegations.${index}.roundTableIds`]: roundTableIds });
  const existing = await tx.findBy(Delegation, { conferenceId, position: Not(CHAIR_POSITION) });
  const known = new Map(existing.map((delegation) => [identityOf(delegation), delegation]));
  const represented = input.delegations.map((one, index) => requireRepresented(one, `delegations.${index}`));
  requireConferenceNotClosed(change);
  requireDistinct("delegations", represented.map(identityOf), "Name each country and organisation only once.");
  const regions = await tx.findBy(Region, { conferenceId });
  const delegations = input.delegations.map((one, index) => {
    const field = `delegations.${index}`;
    const earlier = known.get(identityOf(represented[index]!));
    const delegation = toDelegation(conference, one, represented[index]!, field, earlier);
    if (!needsRegion && one.regionId == null) return { ...delegation, regionId: null };
    const regionId = requireRegion(change, regions, `${field}.regionId`, {
      kind: delegation.kind,
      regionId: one.regionId,
    });
    return { ...delegation, regionId };
  });
  const added = delegations.filter((one) => !known.has(identityOf(one)));
  const message = "A conference can have {quota} delegations, with those that have left.";
  requireRoom("QUOTA_REACHED", existing.length + added.length - 1, MOST.delegations, message);
  await requireTokenAdmitsNobody(change, delegations);
  const requests: SeatRequest[] = [];
  for (const [index, delegation] of delegations.entries())
    requests.push(
      ...(await seatRequestsOf(change, delegation, input.delegations[index]!, `delegations.${index}.roundTableIds`)),
    );
  await change.hooks.onDelegationsChange(tx, conferenceId);
  await saveDelegations(change, delegations, added);
  await beginAndEndSeats(change, { begin: requests });
  publishToAll(change, DelegationsAddedEvent, { delegationIds: delegations.map(({ id }) => id) });
  return delegations;
}

type Represented = Pick<Delegation, "countryCode" | "organisation">;

/** Equal for two delegations that a conference cannot both have. */
export const identityOf = ({ countryCode, organisation }: Represented): string =>
  countryCode ?? ` ${organisationKey(organisation!)}`;

function requireRepresented({ countryCode, organisation }: NewDelegationInput, field: string): Represented {
  requireOneOf({ [`${field}.countryCode`]: countryCode, [`${field}.organisation`]: organisation });
  if (organisation != null)
    return { countryCode: null, organisation: requireLine(`${field}.organisation`, organisation, LENGTHS.name) };
  return { countryCode: requireCountry(`${field}.countryCode`, countryCode!), organisation: null };
}

/** `earlier` is the delegation that the country or organisation had or has. */
function toDelegation(
  conference: Conference,
  input: NewDelegationInput,
  represented: Represented,
  field: string,
  earlier: Delegation | undefined,
): Delegation {
  const { countryCode } = represented;
  if (earlier?.withdrawnAt === null) {
    const message = `${nameOfDelegation(earlier)} already has a delegation.`;
    refuseInput("COUNTRY_HAS_DELEGATION", `${field}.${countryCode ? "countryCode" : "organisation"}`, message, [
      earlier,
    ]);
  }
  const kind = input.kind ?? earlier?.kind ?? (countryCode ? DelegationKind.MEMBER : DelegationKind.OBSERVER);
  if (!countryCode && kind === DelegationKind.MEMBER)
    refuseInput("VALUES_CONFLICT", `${field}.kind`, "An organisation can only be an observer.");
  if (earlier && kind !== earlier.kind)
    refuseInput(
      "VALUES_CONFLICT",
      `${field}.kind`,
      `It has taken part as ${earlier.kind}, and can come back only as that.`,
      [earlier],
    );
  const base = earlier ?? {
    id: uuidv7(),
    conferenceId: conference.id,
    position: 1, // until it is inserted
    regionId: null,
    conclusionsRegionId: null,
    countryNames: countryCode ? countryNames(countryCode) : null,
    bureau: null,
    credentials: conference.requiresCredentials ? Credentials.PENDING : Credentials.ACCEPTED,
    votingSuspended: false,
  };
  const delegation = { ...base, ...represented, kind, withdrawnAt: null };
  return { ...delegation, ...requireCountryValues(delegation, input, `${field}.`) };
}

/** Returns the names and the bureau with those of the input. `prefix` comes before the names of its fields. */
export function requireCountryValues(
  earlier: Pick<Delegation, "countryCode" | "countryNames" | "bureau">,
  { names, bureau }: Pick<NewDelegationInput, "names" | "bureau">,
  prefix = "",
): Pick<Delegation, "countryNames" | "bureau"> {
  if (!earlier.countryNames) {
    if (names?.length || bureau)
      refuseInput(
        "VALUES_CONFLICT",
        prefix + (bureau ? "bureau" : "names"),
        "Only a country has this. An organisation has one name.",
      );
    return { countryNames: null, bureau: null };
  }
  const allNames = { ...earlier.countryNames, ...requireLines(`${prefix}names`, names, LENGTHS.name) };
  for (const [tag, name] of Object.entries(allNames))
    if (name !== earlier.countryNames[tag]) requireOwnName(`${prefix}names`, name, earlier.countryCode!);
  return {
    countryNames: allNames,
    bureau:
      bureau === undefined
        ? earlier.bureau
        : bureau?.trim()
          ? requireLine(`${prefix}bureau`, bureau, LENGTHS.name)
          : null,
  };
}

/** Renaming Niger to "Nigeria" would give the votes of one country to the other. */
function requireOwnName(field: string, name: string, countryCode: string): void {
  const meant = findCountries(name);
  if (meant.length === 0 || meant.includes(countryCode)) return;
  const message = `This is a name of ${meant.join(" or ")}, and the delegation is that of ${countryCode}. If it is the wrong country, withdraw it and add the right one.`;
  refuseInput("NAME_OF_OTHER_COUNTRY", field, message);
}

async function seatRequestsOf(
  change: StructureChange,
  delegation: Delegation,
  { roundTableIds }: NewDelegationInput,
  field: string,
): Promise<SeatRequest[]> {
  if (roundTableIds == null)
    return change.roundTables.flatMap(({ id, kind, regionId }) => {
      const isUsual = kind === RoundTableKind.PLENARY || (regionId !== null && regionId === delegation.regionId);
      return isUsual ? { roundTableId: id, delegation } : [];
    });
  const requests = [...new Set(roundTableIds.map((id) => id.toLowerCase()))].map((roundTableId) => ({
    roundTableId,
    delegation,
  }));
  await requireSeatable(change, field, requests);
  return requests;
}

/** The columns that a delegation keeps when it returns. */
type Kept =
  "conferenceId" | "countryCode" | "kind" | "position" | "conclusionsRegionId" | "credentials" | "votingSuspended";
type Returning = Written<
  Omit<Delegation, Kept>,
  "id" | "regionId" | "countryNames" | "organisation" | "bureau" | "withdrawnAt"
>;

async function saveDelegations(
  { tx, conference }: StructureChange,
  all: readonly Delegation[],
  added: readonly Delegation[],
): Promise<void> {
  const returning: Returning[] = all.filter((one) => !added.includes(one));
  for (const content of [DELEGATION_CONTENT, MEMBERSHIP_CONTENT]) {
    await tx.auditChange(
      content,
      returning.map(({ id }) => id),
    );
    for (const { id } of added) tx.auditNew(content, id);
  }
  if (returning.length > 0)
    await tx.query(
      `UPDATE delegation d SET region_id = n."regionId", country_names = n."countryNames", organisation = n.organisation,
         bureau = n.bureau, withdrawn_at = NULL
       FROM jsonb_to_recordset($1) AS n(id uuid, "regionId" uuid, "countryNames" jsonb, organisation text, bureau text)
       WHERE d.id = n.id`,
      [JSON.stringify(returning)],
    );
  await insertDelegations(
    tx,
    conference.id,
    added.map((row) => ({ path: [], row })),
  );
}
