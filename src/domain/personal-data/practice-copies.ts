import { type EntityManager, In } from "typeorm";
import { Participation } from "../conference/participation.entity.js";
import { PracticeCopy } from "./practice-copy.entity.js";

/** A conference as its file names it. Only a downloaded set-up has an id. */
export interface Source extends Pick<PracticeCopy, "seriesCode" | "number"> {
  readonly id: string | null;
}

/**
 * Records that a new conference is a practice copy of the file of `source`. Call it after its people were imported. The
 * original is the conference with the id of the file. Otherwise it is the one with its series and number, if that was
 * imported from a file with the same id, or if the file has none.
 */
export async function linkToOriginal(tx: EntityManager, conferenceId: string, source: Source): Promise<void> {
  const { id, seriesCode, number } = source;
  const [found]: { id: string }[] = await tx.query(
    `SELECT c.id FROM conference c JOIN series s ON s.id = c.series_id
     WHERE c.id <> $4 AND (c.id = $1 OR s.code = $2 AND c.number = $3 AND ($1 IS NULL OR c.source_id = $1))
     ORDER BY c.id = $1 DESC LIMIT 1`,
    [id, seriesCode, number, conferenceId],
  );
  const sourceCopy = found && (await tx.findOneBy(PracticeCopy, { conferenceId: found.id }));
  await tx.insert(PracticeCopy, { seriesCode, number, originalId: found?.id ?? id, ...sourceCopy, conferenceId });
  await linkPeople(tx, [conferenceId]);
}

/**
 * Links a new conference to the practice copies that were made of its file before. Only an import does this, because whoever
 * starts a round table could otherwise choose the code of its series, and anonymise the people of a copy.
 */
export async function linkEarlierCopies(tx: EntityManager, originalId: string, source: Source): Promise<void> {
  const copies: { id: string }[] = await tx.query(
    `SELECT conference_id AS id FROM practice_copy WHERE series_code = $2 AND number = $3
       AND (original_id IS NULL OR original_id = $1 AND NOT EXISTS (SELECT FROM conference WHERE id = $1))`,
    [source.id, source.seriesCode, source.number],
  );
  if (copies.length === 0) return;
  const ids = copies.map(({ id }) => id);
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
