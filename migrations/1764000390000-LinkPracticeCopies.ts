import type { MigrationInterface, QueryRunner } from "typeorm";

/** Links practice copies and their people to the real conference. Earlier copies are known by the code and title of their series. */
export class LinkPracticeCopies1764000390000 implements MigrationInterface {
  name = "LinkPracticeCopies1764000390000";
  /** Each statement locks at most one table that is in use, and can be repeated. */
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE IF NOT EXISTS practice_copy (
      conference_id uuid NOT NULL, series_code text NOT NULL, number integer NOT NULL, original_id uuid,
      CONSTRAINT practice_copy_pkey PRIMARY KEY (conference_id),
      CONSTRAINT practice_copy_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id))`);
    await runner.query(`CREATE TABLE IF NOT EXISTS copied_person (
      participation_id uuid NOT NULL, original_id uuid NOT NULL,
      CONSTRAINT copied_person_pkey PRIMARY KEY (participation_id, original_id),
      CONSTRAINT copied_person_participation_id_fk FOREIGN KEY (participation_id) REFERENCES participation (id))`);
    // The code of a copy is that of the original, cut to make room for an ending such as P1. A copy of a copy has two endings.
    await runner.query(`INSERT INTO practice_copy (conference_id, series_code, number, original_id)
      SELECT DISTINCT ON (c.id) c.id, coalesce(o.code, k.stem), c.number, o.id
      FROM conference c JOIN series s ON s.id = c.series_id
      CROSS JOIN LATERAL (SELECT regexp_replace(s.code, '(?<=.)(P[0-9]+)+$', '') AS stem) k
      LEFT JOIN (SELECT e.id, e.number, x.code FROM conference e JOIN series x ON x.id = e.series_id WHERE x.title !~ ${MARK}) o
        ON o.number = c.number AND (s.code ~ ('^' || o.code || '(P[0-9]+)+$') OR length(s.code) = 12 AND starts_with(o.code, k.stem))
      WHERE s.code ~ '.P[0-9]+$' AND (s.title ~ ${MARK} OR c.title ~ ${MARK})
      ORDER BY c.id, starts_with(s.code, o.code) DESC, length(o.code) DESC ON CONFLICT DO NOTHING`);
    await runner.query(`INSERT INTO copied_person (participation_id, original_id)
      SELECT p.id, o.id FROM practice_copy c JOIN ${PEOPLE} p ON p.conference_id = c.conference_id
      JOIN ${PEOPLE} o ON o.conference_id = c.original_id AND o.name = p.name AND o.delegation = p.delegation
      ON CONFLICT DO NOTHING`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE copied_person, practice_copy");
  }
}

const MARK = "'^(Practice copy:|Copie d’exercice|Copia de práctica:|نسخة تدريبية:)'";

const PEOPLE = `(
  SELECT p.id, p.conference_id, regexp_replace(p.display_name, '\\s+', ' ', 'g') AS name,
    coalesce(d.country_code, d.organisation, '') AS delegation
  FROM participation p LEFT JOIN delegate m ON m.participation_id = p.id AND m.withdrawn_at IS NULL
  LEFT JOIN delegation d ON d.id = m.delegation_id
  WHERE p.api_token_id IS NULL AND p.display_name <> '[anonymised]' AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id))`;
