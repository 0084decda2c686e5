import { type EntityManager, In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey, orderByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { alpha3, countryNames, type NamesByTag } from "../conference/countries/country-names.rules.js";
import { Country } from "../conference/countries/country.types.js";
import { Delegation, TAKING_PART } from "../conference/delegations/delegation.entity.js";
import { Region } from "../conference/regions/region.entity.js";
import { suggestedRegionCode } from "../conference/regions/suggested-regions.rules.js";
import { identityOf } from "../structure/delegations/add-delegations.js";
import { JoinRequest } from "./join-request.entity.js";
import type { Joining } from "./joining.entity.js";
import { JoinObstacle } from "./joining.enums.js";
import { isTranslator, NO_COUNTRY, type Represented } from "./joining.rules.js";
import type { Titled } from "./joining.types.js";

/** Joining as it works now: it ends with its code and its conference. */
export type JoiningState = Joining & Titled & { readonly hasExpired: boolean };

const JOININGS = `
  SELECT j.conference_id AS "conferenceId", j.code, j.link_key AS "linkKey", j.expires_at AS "expiresAt",
    j.expires_at <= now() AS "hasExpired", j.is_open AND j.expires_at > now() AND c.state <> 'CLOSED' AS "isOpen",
    j.allows_new_countries AS "allowsNewCountries", c.title, c.title_translations AS "titleTranslations"
  FROM joining j JOIN conference c ON c.id = j.conference_id`;

/** Null for a conference in which joining was never opened. */
export async function joiningOf(reader: Reader, conferenceIds: readonly string[]): Promise<(JoiningState | null)[]> {
  const rows: JoiningState[] = await reader.read((tx) =>
    tx.query(`${JOININGS} WHERE j.conference_id = ANY($1)`, [conferenceIds]),
  );
  return orderByKey(conferenceIds, rows, ({ conferenceId }) => conferenceId);
}

export async function findJoining(tx: EntityManager, code: string): Promise<JoiningState | null> {
  const [row]: JoiningState[] = await tx.query(`${JOININGS} WHERE j.code = $1`, [code]);
  return row ?? null;
}

const CURRENT = "expires_at > now()";

export const joinRequestById = rowBy(JoinRequest, "id", { where: CURRENT });

export const waitingRequestsOf = rowsBy(JoinRequest, "conferenceId", {
  where: `${CURRENT} AND NOT is_admitted`,
  orderBy: "asked_at, id",
});

/** The current delegations of each conference. The key of a country's is its code. */
export async function delegationsByIdentity(
  reader: Reader,
  conferenceIds: readonly string[],
): Promise<Map<string, Delegation>[]> {
  const rows = await reader.read((tx) => tx.findBy(Delegation, { conferenceId: In(conferenceIds), ...TAKING_PART }));
  const byConference = Map.groupBy(rows, ({ conferenceId }) => conferenceId);
  return conferenceIds.map((id) => new Map(byConference.get(id)?.map((row) => [identityOf(row), row])));
}

export function delegationFor(
  { countryCode, organisation }: Represented,
  delegations: ReadonlyMap<string, Delegation>,
): Delegation | undefined {
  return delegations.get(identityOf({ countryCode: organisation === null ? countryCode : null, organisation }));
}

/** A country without its bureau. `names` are those that it has at the conference. */
export function countryFor(code: string, names?: NamesByTag | null): Country {
  return new Country(code, alpha3(code)!, names ?? countryNames(code), null);
}

const TRANSLATOR = { ar: "مترجم", en: "Translator", es: "Traductor", fr: "Traducteur" };

export function countryOfRequest({ countryCode, organisation: name }: Represented, names?: NamesByTag | null): Country {
  if (countryCode !== NO_COUNTRY) return countryFor(countryCode, names);
  return new Country(NO_COUNTRY, "ZZZ", name === null ? TRANSLATOR : { ar: name, en: name, es: name, fr: name }, null);
}

/**
 * The people to whom the secretariat can give a request, heads first. A key is the id of a delegation, or that of a
 * conference for its translators. Nobody becomes the secretariat by a request, or more than a translator by that of one.
 */
export async function peopleForRequests(reader: Reader, keys: readonly string[]): Promise<string[][]> {
  const rows: { key: string; id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT key, id FROM (
         SELECT d.delegation_id AS key, p.id, p.is_secretariat, d.function = 'HEAD' AS is_head
         FROM delegate d JOIN participation p ON p.id = d.participation_id WHERE d.delegation_id = ANY($1) AND d.withdrawn_at IS NULL
         UNION
         SELECT p.conference_id, p.id, p.is_secretariat, false FROM participation p JOIN translator t ON t.participation_id = p.id
         WHERE p.conference_id = ANY($1) AND NOT EXISTS (SELECT FROM delegate WHERE participation_id = p.id AND withdrawn_at IS NULL)
           AND NOT p.is_credentials_officer AND NOT EXISTS (SELECT FROM appointment WHERE participation_id = p.id AND ended_at IS NULL)
       ) found WHERE NOT is_secretariat ORDER BY is_head DESC, id`,
      [keys],
    ),
  );
  return groupByKey(keys, rows, ({ key }) => key).map((own) => own.map(({ id }) => id));
}

/** The key of a request for `peopleForRequests`; undefined if its delegation is new. */
export const peopleKeyOf = (request: JoinRequest, delegations: ReadonlyMap<string, Delegation>): string | undefined =>
  isTranslator(request) ? request.conferenceId : delegationFor(request, delegations)?.id;

/** The regions of each conference that has a regional round table. Without one, a new country gets no region. */
export const regionsForNewCountries = rowsBy(Region, "conferenceId", {
  where: "EXISTS (SELECT FROM round_table WHERE conference_id = region.conference_id AND region_id IS NOT NULL)",
  orderBy: "code",
});

/** A new country gets the region that has the code of its suggested one. */
export function regionFor(countryCode: string, regions: readonly Region[]): Region | undefined {
  return regions.find(({ code }) => code === suggestedRegionCode(countryCode));
}

interface CountryRow {
  conferenceId: string;
  countryCode: string;
  requestCount: number;
  hasDelegation: boolean;
  /** Its withdrawn delegation would come back with these credentials. */
  hadCredentials: boolean;
  hasPeople: boolean;
  /** Where a ballot is not declared yet: the ids of regions, and null for the plenary. */
  votingAt: (string | null)[];
}

const WAITING_COUNTRIES = `
  SELECT r.conference_id AS "conferenceId", r.country_code AS "countryCode", count(*)::int AS "requestCount",
    d.id IS NOT NULL AS "hasDelegation",
    EXISTS (SELECT FROM delegation w JOIN conference c ON c.id = w.conference_id
      WHERE c.id = r.conference_id AND c.requires_credentials AND w.country_code = r.country_code
        AND w.withdrawn_at IS NOT NULL AND w.credentials <> 'PENDING') AS "hadCredentials",
    EXISTS (SELECT FROM delegate WHERE delegation_id = d.id AND withdrawn_at IS NULL) AS "hasPeople",
    ARRAY(SELECT t.region_id FROM round_table t JOIN ballot b ON b.round_table_id = t.id
      WHERE t.conference_id = r.conference_id AND t.kind IN ('PLENARY', 'REGIONAL') AND b.state IN ('OPEN', 'LOCKING', 'CLOSED')
        AND NOT EXISTS (SELECT FROM decision WHERE ballot_id = b.id AND eligible = 0)) AS "votingAt"
  FROM join_request r
  LEFT JOIN delegation d ON d.conference_id = r.conference_id AND d.country_code = r.country_code AND d.withdrawn_at IS NULL
  WHERE r.conference_id = ANY($1) AND r.${CURRENT} AND NOT r.is_admitted GROUP BY 1, 2, d.id`;

/** What keeps the waiting requests of each conference from being admitted together, by country code. */
export async function obstaclesOf(
  reader: Reader,
  conferenceIds: readonly string[],
): Promise<Map<string, JoinObstacle | null>[]> {
  const rows: CountryRow[] = await reader.read((tx) => tx.query(WAITING_COUNTRIES, [conferenceIds]));
  const joinings = await joiningOf(reader, conferenceIds);
  const regions = await regionsForNewCountries(reader, conferenceIds);
  return groupByKey(conferenceIds, rows, ({ conferenceId }) => conferenceId).map(
    (own, index) => new Map(own.map((row) => [row.countryCode, obstacleOf(row, joinings[index]!, regions[index]!)])),
  );
}

/** `obstacles` is from `obstaclesOf`. Of those without a country, only a new organisation needs a seat. */
export function obstacleFor(
  request: Represented,
  obstacles: ReadonlyMap<string, JoinObstacle | null>,
  delegations: ReadonlyMap<string, Delegation>,
): JoinObstacle | null {
  const needsNoSeat = isTranslator(request) || (request.organisation !== null && delegationFor(request, delegations));
  return needsNoSeat ? JoinObstacle.NO_COUNTRY : (obstacles.get(request.countryCode) ?? null);
}

function obstacleOf(
  country: CountryRow,
  { allowsNewCountries }: JoiningState,
  regions: readonly Region[],
): JoinObstacle | null {
  if (country.countryCode === NO_COUNTRY)
    return country.votingAt.includes(null) ? JoinObstacle.BALLOT : JoinObstacle.NO_COUNTRY;
  if (!country.hasDelegation && (!allowsNewCountries || country.hadCredentials)) return JoinObstacle.NO_DELEGATION;
  const places = [null, regionFor(country.countryCode, regions)?.id];
  if (!country.hasDelegation && country.votingAt.some((place) => places.includes(place))) return JoinObstacle.BALLOT;
  if (country.hasPeople) return JoinObstacle.COUNTRY_HAS_PEOPLE;
  return country.requestCount > 1 ? JoinObstacle.SEVERAL_REQUESTS : null;
}
