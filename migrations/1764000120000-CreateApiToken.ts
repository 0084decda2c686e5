import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds tokens for programs. */
export class CreateApiToken1764000120000 implements MigrationInterface {
  name = "CreateApiToken1764000120000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE api_token (
      id uuid NOT NULL,
      name text NOT NULL,
      token_hash bytea NOT NULL,
      scopes text[] NOT NULL,
      is_for_all_conferences boolean NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now(),
      creator_id uuid,
      expires_at timestamptz NOT NULL,
      revoked_at timestamptz,
      last_used_at timestamptz,
      CONSTRAINT api_token_id_pk PRIMARY KEY (id),
      CONSTRAINT api_token_token_hash_key UNIQUE (token_hash),
      CONSTRAINT api_token_creator_id_fk FOREIGN KEY (creator_id) REFERENCES account (id)
    )`);
    await runner.query("CREATE INDEX api_token_creator_id_idx ON api_token (creator_id)");
    await runner.query(`ALTER TABLE participation
      ADD api_token_id uuid,
      ADD CONSTRAINT participation_api_token_id_conference_id_key UNIQUE (api_token_id, conference_id),
      ADD CONSTRAINT participation_api_token_id_fk FOREIGN KEY (api_token_id) REFERENCES api_token (id)`);
  }

  /** The participations stay, because comments may name them, but they leave the secretariat. */
  async down(runner: QueryRunner): Promise<void> {
    await runner.query("UPDATE participation SET is_secretariat = false WHERE api_token_id IS NOT NULL");
    await runner.query("ALTER TABLE participation DROP api_token_id");
    await runner.query("DROP TABLE api_token");
  }
}
