import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds translations, their desk and the queue of the engine. Each foreign key to a table in use is added by itself, so no lock lasts. */
export class CreateTranslation1764000330000 implements MigrationInterface {
  name = "CreateTranslation1764000330000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, { key, columns }] of Object.entries(TABLES))
      await runner.query(
        `CREATE TABLE IF NOT EXISTS ${table} (${columns}, CONSTRAINT ${table}_pk PRIMARY KEY (${key}))`,
      );
    for (const index of INDEXES) await runner.query(`CREATE INDEX IF NOT EXISTS ${index}`);
    for (const [table, { columns }] of Object.entries(TABLES))
      for (const [column, target] of Object.entries(FOREIGN_KEYS)) {
        if (!columns.includes(column)) continue;
        const name = `${table}_${column}_fk`;
        await runner.query(
          `ALTER TABLE ${table} DROP CONSTRAINT IF EXISTS ${name}, ADD CONSTRAINT ${name} FOREIGN KEY (${column}) REFERENCES ${target}`,
        );
      }
    for (const table of ["audience_question", "poll"])
      await runner.query(`ALTER TABLE ${table} ADD COLUMN IF NOT EXISTS locale text`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of ["audience_question", "poll"]) await runner.query(`ALTER TABLE ${table} DROP COLUMN locale`);
    await runner.query(`DROP TABLE ${Object.keys(TABLES).join(", ")}`);
  }
}

const TASK = "subject_id uuid NOT NULL, part text NOT NULL, locale text NOT NULL, round_table_id uuid NOT NULL";
const WORDING = "original text NOT NULL, original_locale text NOT NULL";

const TABLES = {
  translation: {
    key: "subject_id, part, locale, is_by_machine",
    columns: `${TASK}, is_by_machine boolean NOT NULL, text text NOT NULL, ${WORDING}, wording_hash text, saved_by_id uuid,
      saved_at timestamptz NOT NULL DEFAULT clock_timestamp()`,
  },
  translator: {
    key: "round_table_id, participation_id",
    columns: "round_table_id uuid NOT NULL, participation_id uuid NOT NULL",
  },
  translation_claim: {
    key: "round_table_id, participation_id",
    columns: `${TASK}, participation_id uuid NOT NULL, ends_at timestamptz NOT NULL`,
  },
  translation_request: {
    key: "subject_id, part, locale, participation_id",
    columns: `${TASK}, participation_id uuid NOT NULL`,
  },
  reading_language: {
    key: "round_table_id, participation_id",
    columns: "round_table_id uuid NOT NULL, participation_id uuid NOT NULL, locale text NOT NULL",
  },
  translation_consent: {
    key: "conference_id",
    columns: "conference_id uuid NOT NULL, destination text NOT NULL, failure text",
  },
  translation_scan: {
    key: "round_table_id",
    columns: "round_table_id uuid NOT NULL, seq bigint NOT NULL, locales text[] NOT NULL",
  },
  translation_job: {
    key: "subject_id, part, locale",
    columns: `${TASK}, ${WORDING}, wording_hash text NOT NULL, priority integer NOT NULL,
      queued_at timestamptz NOT NULL DEFAULT clock_timestamp(), due_at timestamptz, failure_count integer NOT NULL DEFAULT 0`,
  },
};

const FOREIGN_KEYS = {
  round_table_id: "round_table (id) ON DELETE CASCADE",
  conference_id: "conference (id)",
  participation_id: "participation (id)",
  saved_by_id: "participation (id)",
};

const INDEXES = [
  "translation_round_table_id_saved_at_idx ON translation (round_table_id, saved_at)",
  "translation_wording_hash_idx ON translation (wording_hash) WHERE wording_hash IS NOT NULL",
  "translation_saved_by_id_idx ON translation (saved_by_id)",
  "translator_participation_id_idx ON translator (participation_id)",
  "translation_claim_participation_id_idx ON translation_claim (participation_id)",
  "translation_request_participation_id_idx ON translation_request (participation_id)",
  "translation_request_round_table_id_idx ON translation_request (round_table_id)",
  "reading_language_participation_id_idx ON reading_language (participation_id)",
  "translation_job_waiting ON translation_job (priority, queued_at) WHERE due_at IS NOT NULL",
  "translation_job_round_table_id_idx ON translation_job (round_table_id)",
  "translation_job_wording_hash_idx ON translation_job (wording_hash)",
];
