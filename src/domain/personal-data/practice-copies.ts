import { type EntityManager, In, IsNull } from "typeorm";
import { Participation } from "../conference/participation.entity.js";
import { PracticeCopy } from "./practice-copy.entity.js";

/** A conference as its file names it. */
export type Edition = Pick<PracticeCopy, "seriesCode" | "number">;

/** Records that a new conference is a practice copy of the file of `source`. Call it after its people were imported. */
export async function linkToOriginal(tx: EntityManager, conferenceId: string, source: Edition): Promise<void> {
  const [found]: { id: string }[] = await tx.query(
    "SELECT c.id FROM conference c JOIN series s ON s.id = c.series_id WHERE s.code = $1 AND c.number = $2 AND c.id <> $3",
    [source.seriesCode, source.number, conferenceId],
  );
  const sourceCopy = found && (await tx.findOneBy(PracticeCopy, { conferenceId: found.id }));
  await tx.insert(PracticeCopy, { ...source, originalId: found?.id ?? null, ...sourceCopy, conferenceId });
  await linkPeople(tx, [conferenceId]);
}

/**
 * Links a new conference to the practice copies that were made of its file before. Only an import does this, because whoever
 * starts a round table could otherwise choose the code of its series, and anonymise the people of a copy.
 */
export async function linkEarlierCopies(tx: EntityManager, originalId: string, edition: Edition): Promise<void> {
  const copies = await tx.findBy(PracticeCopy, { ...edition, originalId: IsNull() });
  if (copies.length === 0) return;
  const ids = copies.map(({ conferenceId }) => conferenceId);
  await tx.update(PracticeCopy, { conferenceId: In(ids) }, { originalId });
  await linkPeople(tx, ids);
}

/** Returns a person in all practice copies of the conference. Somebody who was added to a copy later is known by name. */
export async function copiesOfPerson(tx: EntityManager, { id, conferenceId }: Participation): Promise<Participation[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT p.id FROM practice_copy c JOIN ${PEOPLE} p ON p.conference_id = c.conference_id
     LEFT JOIN copied_person k ON k.participation_id = p.id
     WHERE c.original_id = $2 AND coalesce(k.original_id = $1, p.name IN (SELECT name FROM ${PEOPLE} o WHERE o.id = $1))`,
    [id, conferenceId],
  );
  return tx.findBy(Participation, { id: In(rows.map((row) => row.id)) });
}

async function linkPeople(tx: EntityManager, copyIds: readonly string[]): Promise<void> {
  await tx.query(
    `INSERT INTO copied_person (participation_id, original_id)
     SELECT p.id, o.id FROM practice_copy c JOIN ${PEOPLE} p ON p.conference_id = c.conference_id
     JOIN ${PEOPLE} o ON o.conference_id = c.original_id AND o.name = p.name AND o.delegation = p.delegation
     WHERE c.conference_id = ANY($1) ON CONFLICT DO NOTHING`,
    [copyIds],
  );
}

/** SQL table of the people who have a name. A conference file has each name on one line. */
const PEOPLE = `(
  SELECT p.id, p.conference_id, regexp_replace(p.display_name, '\\s+', ' ', 'g') AS name,
    coalesce(d.country_code, d.organisation, '') AS delegation
  FROM participation p LEFT JOIN delegate m ON m.participation_id = p.id AND m.withdrawn_at IS NULL
  LEFT JOIN delegation d ON d.id = m.delegation_id
  WHERE p.api_token_id IS NULL AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id)
    AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = p.id AND kind = 'PERSON_ANONYMISED'))`;
