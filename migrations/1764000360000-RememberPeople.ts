import type { MigrationInterface, QueryRunner } from "typeorm";

/** Each statement locks at most one table that is in use, and can be repeated. */
export class RememberPeople1764000360000 implements MigrationInterface {
  name = "RememberPeople1764000360000";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE IF NOT EXISTS starter_secret (
      secret_hash bytea NOT NULL, access_code_id uuid NOT NULL,
      CONSTRAINT starter_secret_pkey PRIMARY KEY (secret_hash, access_code_id),
      CONSTRAINT starter_secret_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES access_code (id))`);
    await runner.query(
      "CREATE INDEX IF NOT EXISTS starter_secret_access_code_id_idx ON starter_secret (access_code_id)",
    );
    await runner.query(`CREATE TABLE IF NOT EXISTS join_admission (
      delegate_id uuid NOT NULL, has_added_delegation boolean NOT NULL DEFAULT false,
      is_void boolean NOT NULL DEFAULT false, void_seat_ids uuid[] NOT NULL DEFAULT '{}',
      CONSTRAINT join_admission_pkey PRIMARY KEY (delegate_id),
      CONSTRAINT join_admission_delegate_id_fk FOREIGN KEY (delegate_id) REFERENCES delegate (id))`);
    await runner.query(`ALTER TABLE join_request ADD IF NOT EXISTS organisation text,
      ADD IF NOT EXISTS is_new_device boolean NOT NULL DEFAULT false`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DELETE FROM join_request WHERE country_code = 'ZZ' OR is_new_device");
    await runner.query("ALTER TABLE join_request DROP organisation, DROP is_new_device");
    await runner.query("DROP TABLE join_admission, starter_secret");
  }
}
