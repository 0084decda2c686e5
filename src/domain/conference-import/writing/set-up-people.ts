import { type EntityManager, In, IsNull } from "typeorm";
import type { DelegateFunction } from "../../conference/delegations/delegate.entity.js";
import { LENGTHS, MOST } from "../../conference/structure.rules.js";
import { Appointment } from "../../round-table/chair/appointment.entity.js";
import { Translator } from "../../translation-desk/desk.entity.js";
import { refOfRoundTable, type Structure } from "./file-parts.js";
import { toLine } from "./lines.rules.js";

/** The people of a conference as its file has them. */
export interface People {
  readonly staff: readonly object[];
  /** By the id of the delegation. */
  readonly delegates: ReadonlyMap<string, readonly object[]>;
  /** How a presentation names each participation: by its ref, or by its name if the file does not have it. */
  readonly speakers: ReadonlyMap<string, { readonly ref: string } | { readonly name: string }>;
}

interface PersonRow {
  readonly id: string;
  readonly name: string;
  readonly isSecretariat: boolean;
  readonly isCredentialsOfficer: boolean;
  readonly delegationId: string | null;
  readonly function: DelegateFunction | null;
}

/** Without programs, hall screens and anonymised people. */
const PEOPLE = `
  SELECT p.id, p.display_name AS name, p.is_secretariat AS "isSecretariat", p.is_credentials_officer AS "isCredentialsOfficer",
         d.delegation_id AS "delegationId", d.function
  FROM participation p LEFT JOIN delegate d ON d.participation_id = p.id AND d.withdrawn_at IS NULL
  WHERE p.conference_id = $1 AND p.api_token_id IS NULL
    AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id)
    AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = p.id AND kind = 'PERSON_ANONYMISED')
  ORDER BY p.is_secretariat DESC, p.id`;

export async function readPeople(tx: EntityManager, structure: Structure): Promise<People> {
  const rows: PersonRow[] = await tx.query(PEOPLE, [structure.conference.id]);
  const roundTables = new Map(structure.roundTables.map((one) => [one.id, refOfRoundTable(one)]));
  const where = { roundTableId: In([...roundTables.keys()]), endedAt: IsNull() };
  const translators = await tx.find(Translator, {
    where: { roundTableId: where.roundTableId },
    order: { roundTableId: "ASC" },
  });
  const appointments = Map.groupBy(
    [
      ...(await tx.find(Appointment, { where, order: { id: "ASC" } })),
      ...translators.map((one) => ({ ...one, role: "TRANSLATOR" })),
    ],
    (one) => one.participationId,
  );
  const all = rows.map((row) => ({
    ...row,
    name: toLine(row.name, LENGTHS.name),
    roles: [
      ...(row.isSecretariat ? [{ role: "SECRETARIAT" }] : []),
      ...(row.isCredentialsOfficer ? [{ role: "CREDENTIALS_OFFICER" }] : []),
      ...(appointments.get(row.id) ?? []).map(({ role, roundTableId }) => ({
        role,
        roundTable: roundTables.get(roundTableId),
      })),
    ],
  }));
  // Former delegates who have kept an appointment do not count for the quota of the staff, so there can be more.
  const staff = all.filter(({ delegationId, roles }) => delegationId === null && roles.length > 0).slice(0, MOST.staff);
  const delegates = structure.delegations.map(({ id }) => [id, all.filter((one) => one.delegationId === id)] as const);
  const listed = [...delegates.flatMap(([, own]) => own), ...staff];
  const refs = new Map(listed.map(({ id }, index) => [id, `person-${index + 1}`]));
  const entryOf = ({ id, name, roles, ...row }: (typeof all)[number]): object => ({
    ref: refs.get(id),
    name,
    ...(row.function !== null && { function: row.function }),
    ...(roles.length > 0 && { roles }),
  });
  return {
    staff: staff.map(entryOf),
    delegates: new Map(delegates.map(([id, own]) => [id, own.map(entryOf)])),
    speakers: new Map(all.map(({ id, name }) => [id, refs.has(id) ? { ref: refs.get(id)! } : { name }])),
  };
}
