import type { MigrationInterface, QueryRunner } from "typeorm";

/** Each foreign key locks another table for a moment, so each has a statement of its own, which can be repeated. */
export class Joining1764000300100 implements MigrationInterface {
  name = "Joining1764000300100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE IF NOT EXISTS joining (
      conference_id uuid NOT NULL, code text NOT NULL, link_key text NOT NULL, is_open boolean NOT NULL,
      expires_at timestamptz NOT NULL, allows_new_countries boolean NOT NULL,
      CONSTRAINT joining_pkey PRIMARY KEY (conference_id), CONSTRAINT joining_code_key UNIQUE (code))`);
    await runner.query(`CREATE TABLE IF NOT EXISTS join_request (
      id uuid NOT NULL, conference_id uuid NOT NULL, secret_hash bytea NOT NULL, number text NOT NULL,
      country_code text NOT NULL, name text, participation_id uuid, is_admitted boolean NOT NULL DEFAULT false,
      has_added_delegation boolean NOT NULL DEFAULT false, asked_at timestamptz NOT NULL DEFAULT now(),
      expires_at timestamptz NOT NULL,
      CONSTRAINT join_request_pkey PRIMARY KEY (id), CONSTRAINT join_request_secret_hash_key UNIQUE (secret_hash),
      CONSTRAINT join_request_conference_id_number_key UNIQUE (conference_id, number),
      CONSTRAINT join_request_name CHECK ((name IS NULL) = is_admitted AND (participation_id IS NOT NULL) = is_admitted))`);
    await runner.query(
      "CREATE INDEX IF NOT EXISTS join_request_participation_id_idx ON join_request (participation_id)",
    );
    for (const [table, column, target] of [
      ["joining", "conference_id", "conference (id)"],
      ["join_request", "conference_id", "joining (conference_id)"],
      ["join_request", "participation_id", "participation (id)"],
    ]) {
      const key = `${table}_${column}_fk`;
      await runner.query(`ALTER TABLE ${table} DROP CONSTRAINT IF EXISTS ${key},
        ADD CONSTRAINT ${key} FOREIGN KEY (${column}) REFERENCES ${target}`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE join_request, joining");
  }
}
