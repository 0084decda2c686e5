import type { EntityManager } from "typeorm";
import { hasFunction } from "../identity/functions.policy.js";
import { normalizeText, textProblem } from "../../platform/kernel/text.js";
import { countryNames, type NamesByTag } from "../conference/countries/country-names.rules.js";
import { CHAIR_POSITION } from "../conference/delegations/delegation.entity.js";
import type { StoredContact } from "./enrolment-contacts.rules.js";
import type { CurrentDelegate, DelegationRoster, FormerDelegate } from "./enrolment-rows.rules.js";
import { EXTERNAL_ID_LENGTH, type Holder } from "./external-ids.rules.js";

interface PersonRow {
  delegation_id: string;
  delegate_id: string;
  participation_id: string;
  name: string;
  function: string;
  external_id: string | null;
  is_anonymised: boolean;
  has_later_place: boolean;
  is_in: boolean;
  is_elsewhere: boolean;
}

const PEOPLE = `
  SELECT d.delegation_id, d.id AS delegate_id, d.participation_id, p.display_name AS name, d.function, d.withdrawn_at IS NULL AS is_in,
         d.withdrawn_at IS NOT NULL AND EXISTS (SELECT FROM delegate o WHERE o.participation_id = p.id AND o.withdrawn_at IS NULL) AS is_elsewhere,
         p.external_id, EXISTS (SELECT FROM personal_data_record WHERE subject_id = p.id AND kind = 'PERSON_ANONYMISED') AS is_anonymised,
         d.withdrawn_at IS NOT NULL AND EXISTS (SELECT FROM delegate o WHERE o.participation_id = p.id AND o.withdrawn_at > d.withdrawn_at) AS has_later_place
  FROM delegate d JOIN participation p ON p.id = d.participation_id WHERE d.delegation_id = ANY($1) ORDER BY d.id`;

type NamedDelegation = Pick<DelegationRoster, "id" | "country" | "names">;

/** All delegations at a conference, with what a list can call them. */
export async function delegationsOf(tx: EntityManager, conferenceId: string): Promise<NamedDelegation[]> {
  const delegations: {
    id: string;
    country_code: string | null;
    country_names: NamesByTag | null;
    organisation: string | null;
  }[] = await tx.query(
    `SELECT id, country_code, country_names, organisation FROM delegation
     WHERE conference_id = $1 AND position <> ${CHAIR_POSITION} AND withdrawn_at IS NULL ORDER BY position`,
    [conferenceId],
  );
  return delegations.map(({ id, country_code: country, country_names: names, organisation }) => ({
    id,
    country,
    names: organisation === null ? ownNames(country!, names!) : [organisation],
  }));
}

/** The delegations with current and former members. Only those of the delegations with `ids` are loaded. */
export async function rostersOf(
  tx: EntityManager,
  delegations: readonly NamedDelegation[],
  ids: readonly string[],
): Promise<DelegationRoster[]> {
  const people: PersonRow[] = await tx.query(PEOPLE, [ids]);
  const members = new Map<string, CurrentDelegate[]>();
  const formerMembers = new Map<string, FormerDelegate[]>();
  for (const row of people) {
    const { delegation_id: id, delegate_id: delegateId, participation_id: participationId, name } = row;
    const person = { participationId, name, externalId: row.external_id, isAnonymised: row.is_anonymised };
    if (row.is_in) listIn(members, id).push({ ...person, delegateId, function: row.function });
    else if (!row.is_elsewhere) listIn(formerMembers, id).push({ ...person, hasLaterPlace: row.has_later_place });
  }
  return delegations.map((delegation) => ({
    ...delegation,
    members: members.get(delegation.id) ?? [],
    formerMembers: formerMembers.get(delegation.id) ?? [],
  }));
}

/** The people of the conference with one of these external ids, as the client sent them. */
export async function holdersOf(tx: EntityManager, conferenceId: string, given: readonly string[]): Promise<Holder[]> {
  if (given.length === 0) return [];
  return tx.query(
    `SELECT id AS "participationId", display_name AS name, external_id AS "externalId" FROM participation
     WHERE conference_id = $1 AND external_id = ANY($2)`,
    [conferenceId, given.map(normalizeText).filter((id) => !textProblem(id, EXTERNAL_ID_LENGTH))],
  );
}

/** The contacts of the people of these delegations, and of everybody at the conference with one of these addresses. */
export function contactsOf(
  tx: EntityManager,
  conferenceId: string,
  delegationIds: readonly string[],
  addresses: readonly string[],
): Promise<StoredContact[]> {
  return tx.query(
    `SELECT p.id AS "participationId", p.display_name AS name, c.address, c.language, NOT ${hasFunction("p")} AS "hasLeft"
     FROM contact c JOIN participation p ON p.id = c.participation_id
     WHERE p.conference_id = $1
       AND (p.id IN (SELECT participation_id FROM delegate WHERE delegation_id = ANY($2)) OR lower(c.address) IN (SELECT lower(unnest($3::text[]))))`,
    [conferenceId, delegationIds, addresses],
  );
}

/** The ids of the round tables where each of these delegations has a seat. */
export async function roundTablesOf(
  tx: EntityManager,
  delegationIds: readonly string[],
): Promise<Map<string, string[]>> {
  const seats: { delegation_id: string; round_table_id: string }[] = await tx.query(
    "SELECT delegation_id, round_table_id FROM seat WHERE delegation_id = ANY($1) AND ended_at IS NULL ORDER BY round_table_id",
    [delegationIds],
  );
  const roundTables = new Map<string, string[]>();
  for (const seat of seats) listIn(roundTables, seat.delegation_id).push(seat.round_table_id);
  return roundTables;
}

function listIn<V>(lists: Map<string, V[]>, key: string): V[] {
  const existing = lists.get(key);
  if (existing) return existing;
  const list: V[] = [];
  lists.set(key, list);
  return list;
}

/** Returns the names that a conference gave to a country and that are not official. */
function ownNames(country: string, names: NamesByTag): string[] {
  const official = new Set(Object.values(countryNames(country)));
  return Object.values(names).filter((name) => !official.has(name));
}
