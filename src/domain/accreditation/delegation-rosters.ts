import type { EntityManager } from "typeorm";
import { countryNames, type NamesByTag } from "../conference/country-names.rules.js";
import { CHAIR_POSITION } from "../conference/delegations/delegation.entity.js";
import type { CurrentDelegate, DelegationRoster, FormerDelegate } from "./enrolment.rules.js";

interface PersonRow {
  delegation_id: string;
  delegate_id: string;
  participation_id: string;
  name: string;
  function: string;
  is_in: boolean;
  is_elsewhere: boolean;
}

const PEOPLE = `
  SELECT d.delegation_id, d.id AS delegate_id, d.participation_id, p.display_name AS name, d.function, d.withdrawn_at IS NULL AS is_in,
         d.withdrawn_at IS NOT NULL AND EXISTS (SELECT FROM delegate o WHERE o.participation_id = p.id AND o.withdrawn_at IS NULL) AS is_elsewhere
  FROM delegate d JOIN participation p ON p.id = d.participation_id WHERE d.conference_id = $1 ORDER BY d.id`;

/** All delegations at a conference, with their current and former members. */
export async function rostersOf(tx: EntityManager, conferenceId: string): Promise<DelegationRoster[]> {
  const delegations: {
    id: string;
    country_code: string | null;
    country_names: NamesByTag | null;
    organisation: string | null;
  }[] = await tx.query(
    `SELECT id, country_code, country_names, organisation FROM delegation
     WHERE conference_id = $1 AND position <> ${CHAIR_POSITION} ORDER BY position`,
    [conferenceId],
  );
  const people: PersonRow[] = await tx.query(PEOPLE, [conferenceId]);
  const members = new Map<string, CurrentDelegate[]>();
  const formerMembers = new Map<string, FormerDelegate[]>();
  for (const row of people) {
    const { delegation_id: id, delegate_id: delegateId, participation_id: participationId, name } = row;
    if (row.is_in) listIn(members, id).push({ delegateId, name, function: row.function });
    else if (!row.is_elsewhere) listIn(formerMembers, id).push({ participationId, name });
  }
  return delegations.map(({ id, country_code: country, country_names: names, organisation }) => ({
    id,
    country,
    names: organisation === null ? ownNames(country!, names!) : [organisation],
    members: members.get(id) ?? [],
    formerMembers: formerMembers.get(id) ?? [],
  }));
}

/** The ids of the round tables where each of these delegations has a seat. */
export async function roundTablesOf(
  tx: EntityManager,
  delegationIds: readonly string[],
): Promise<Map<string, string[]>> {
  const seats: { delegation_id: string; round_table_id: string }[] = await tx.query(
    "SELECT delegation_id, round_table_id FROM seat WHERE delegation_id = ANY($1) ORDER BY round_table_id",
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
