import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds editorial corrections, and why an amendment was withdrawn. */
export class CorrectTexts1764000310100 implements MigrationInterface {
  name = "CorrectTexts1764000310100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE editorial_correction (
      version_id uuid NOT NULL,
      recommendation_id uuid NOT NULL,
      version integer NOT NULL,
      paragraph_id uuid,
      paragraph_number text,
      former_words text,
      words text,
      level text,
      undone_at timestamptz,
      CONSTRAINT editorial_correction_version_id_pk PRIMARY KEY (version_id),
      CONSTRAINT editorial_correction_recommendation_id_version_key UNIQUE (recommendation_id, version),
      CONSTRAINT editorial_correction_version_id_fk FOREIGN KEY (version_id) REFERENCES recommendation_version (id),
      CONSTRAINT editorial_correction_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES recommendation (id)
    )`);
    await runner.query(`CREATE TABLE amendment_withdrawal (
      amendment_id uuid NOT NULL,
      withdrawn_by_id uuid NOT NULL,
      replacement_id uuid,
      is_reworded boolean NOT NULL DEFAULT false,
      CONSTRAINT amendment_withdrawal_amendment_id_pk PRIMARY KEY (amendment_id),
      CONSTRAINT amendment_withdrawal_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES amendment (id),
      CONSTRAINT amendment_withdrawal_withdrawn_by_id_fk FOREIGN KEY (withdrawn_by_id) REFERENCES participation (id),
      CONSTRAINT amendment_withdrawal_replacement_id_fk FOREIGN KEY (replacement_id) REFERENCES amendment (id)
    )`);
    for (const column of ["withdrawn_by_id", "replacement_id"])
      await runner.query(`CREATE INDEX amendment_withdrawal_${column}_idx ON amendment_withdrawal (${column})`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE amendment_withdrawal, editorial_correction");
  }
}
