import type { EntityManager } from "typeorm";
import { findIn } from "../../platform/graphql/row-loaders.js";
import type { Outcome } from "../../platform/kernel/batch-queue.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { outcomeOf, refuse } from "../../platform/kernel/refusal.js";
import { COUNTRY_CODES, type NamesByTag } from "../conference/countries/country-names.rules.js";
import { refuseInput, requireRoom } from "../refusals.js";
import { findUsedSecrets, toOwnRequest } from "./find-own-request.js";
import { JoiningRefused } from "./joining.errors.js";
import { joiningOf, type JoiningState } from "./joining.loaders.js";
import { JOINING_LIMITS, newNumber, NO_COUNTRY, type Represented } from "./joining.rules.js";
import type { OwnJoinRequest } from "./joining.types.js";
import { lockJoining } from "./lock-requests.js";

export interface NewRequest extends Represented {
  /** The short joining code, which may have been replaced since it was checked. */
  readonly code: string;
  readonly secretHash: Buffer;
  readonly name: string;
}

/** Stores a batch of requests to one conference. Returns the outcomes that they would have one after the other. */
export async function storeRequests(
  tx: EntityManager,
  conferenceId: string,
  requests: readonly NewRequest[],
): Promise<Outcome<OwnJoinRequest>[]> {
  await lockJoining(tx, conferenceId);
  const joining = await findIn(tx, joiningOf, conferenceId);
  const list = await readWaitingList(tx, conferenceId, requests);
  const used = await findUsedSecrets(
    tx,
    conferenceId,
    requests.map(({ secretHash }) => secretHash),
  );
  const outcomes = requests.map((request) =>
    outcomeOf(() => {
      if (joining?.code !== request.code) return refuse(new JoiningRefused("JOINING_CODE_UNKNOWN"));
      if (used.has(keyOf(request))) return used.get(keyOf(request)) ?? refuseSecret();
      const { number, name, countryCode, organisation } = enter(list, joining, request);
      const { title, titleTranslations } = joining;
      const ownNames = list.countries.get(countryCode)?.names ?? null;
      return toOwnRequest({
        title,
        titleTranslations,
        number,
        name,
        countryCode,
        organisation,
        ownNames,
        representedCountryCode: null,
        isAdmitted: false,
        roundTableId: null,
      });
    }),
  );
  const lost = await writeChanges(tx, conferenceId, list);
  return requests.map((request, index) => (lost.has(keyOf(request)) ? outcomeOf(refuseSecret) : outcomes[index]!));
}

export function requireOpen({ isOpen }: JoiningState): void {
  if (!isOpen) refuse(new JoiningRefused("JOINING_CLOSED"));
}

export const refuseCountry = (): never =>
  refuseInput("VALUE_UNKNOWN", "countryCode", "Choose one of the countries of joiningInvitation.");

const keyOf = ({ secretHash }: NewRequest): string => secretHash.toString("hex");

const refuseSecret = (): never =>
  refuseInput("VALUE_INVALID", "secret", "This secret was used before. Make a new one.");

/** What a batch needs to know about the requests of its conference, and what it changes. */
interface WaitingList {
  /** The requests with the secrets of the batch, also those to other conferences. */
  readonly stored: ReadonlyMap<string, Entry>;
  readonly changed: Map<string, Entry>;
  readonly countries: ReadonlyMap<string, ListedCountry>;
  readonly numbers: Set<string>;
  count: number;
}

interface Entry extends Represented {
  readonly id: string;
  /** The hash of the secret in hexadecimal. */
  readonly key: string;
  readonly conferenceId: string;
  readonly number: string;
  readonly name: string;
  readonly hasExpired?: boolean;
}

interface ListedCountry {
  readonly code: string;
  readonly names: NamesByTag;
  readonly takesPart: boolean;
}

async function readWaitingList(
  tx: EntityManager,
  conferenceId: string,
  requests: readonly NewRequest[],
): Promise<WaitingList> {
  const [row]: [{ numbers: string[] | null; count: number; stored: Entry[]; countries: ListedCountry[] }] =
    await tx.query(
      `SELECT array_agg(number) AS numbers, count(*) FILTER (WHERE expires_at > now())::int AS count,
       ARRAY(SELECT json_build_object('id', id, 'key', encode(secret_hash, 'hex'), 'conferenceId', conference_id,
               'number', number, 'name', name, 'countryCode', country_code, 'organisation', organisation,
               'hasExpired', expires_at <= now())
             FROM join_request WHERE secret_hash = ANY($2)) AS stored,
       ARRAY(SELECT json_build_object('code', country_code, 'names', country_names, 'takesPart', withdrawn_at IS NULL)
             FROM delegation WHERE conference_id = $1 AND country_code = ANY($3)) AS countries
     FROM join_request WHERE conference_id = $1`,
      [
        conferenceId,
        requests.map(({ secretHash }) => secretHash),
        // A text that PostgreSQL rejects would fail the whole batch.
        requests.map(({ countryCode }) => countryCode).filter((code) => /^[A-Z]{2}$/.test(code)),
      ],
    );
  return {
    stored: new Map(row.stored.map((entry) => [entry.key, entry])),
    changed: new Map(),
    countries: new Map(row.countries.map((country) => [country.code, country])),
    numbers: new Set(row.numbers),
    count: row.count,
  };
}

/** A changed request gets a new id, so that the secretariat admits only what it has seen. It keeps its number. */
function enter(list: WaitingList, joining: JoiningState, request: NewRequest): Entry {
  const { conferenceId } = joining;
  const { countryCode, organisation, name } = request;
  const key = keyOf(request);
  const known = list.changed.get(key) ?? list.stored.get(key);
  const earlier = known?.hasExpired ? undefined : known;
  if (earlier && earlier.conferenceId !== conferenceId) refuseSecret();
  if (earlier?.countryCode === countryCode && earlier.organisation === organisation && earlier.name === name)
    return earlier;
  // People who wait can still correct a slip after joining was closed.
  if (!earlier) requireOpen(joining);
  const isOffered = joining.allowsNewCountries
    ? COUNTRY_CODES.includes(countryCode)
    : list.countries.get(countryCode)?.takesPart;
  if (!isOffered && countryCode !== NO_COUNTRY) refuseCountry();
  const number = earlier?.number ?? takeNumber(list);
  const entry = { id: uuidv7(), key, conferenceId, number, name, countryCode, organisation };
  list.changed.set(key, entry);
  return entry;
}

function takeNumber(list: WaitingList): string {
  requireRoom("JOINING_FULL", list.count, JOINING_LIMITS.requests, "{quota} people wait or were just admitted.");
  const number = newNumber(list.numbers);
  list.numbers.add(number);
  list.count += 1;
  return number;
}

/** Returns the keys that are not stored, because a request to another conference has taken the secret meanwhile. */
async function writeChanges(
  tx: EntityManager,
  conferenceId: string,
  { stored, changed }: WaitingList,
): Promise<Set<string>> {
  const lost = new Set(changed.keys());
  if (changed.size === 0) return lost;
  const entries = [...changed.values()];
  const replacedIds = entries.flatMap(({ key }) => stored.get(key)?.id ?? []);
  if (replacedIds.length > 0) await tx.query("DELETE FROM join_request WHERE id = ANY($1)", [replacedIds]);
  const inserted: { key: string }[] = await tx.query(
    `INSERT INTO join_request (id, conference_id, secret_hash, number, name, country_code, organisation, expires_at)
     SELECT id, $1, decode(key, 'hex'), number, name, country_code, organisation, now() + make_interval(hours => $2)
     FROM unnest($3::uuid[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[])
       AS n(id, key, number, name, country_code, organisation)
     ON CONFLICT (secret_hash) DO NOTHING RETURNING encode(secret_hash, 'hex') AS key`,
    [
      conferenceId,
      JOINING_LIMITS.requestHours,
      entries.map(({ id }) => id),
      entries.map(({ key }) => key),
      entries.map(({ number }) => number),
      entries.map(({ name }) => name),
      entries.map(({ countryCode }) => countryCode),
      entries.map(({ organisation }) => organisation),
    ],
  );
  for (const { key } of inserted) lost.delete(key);
  return lost;
}
