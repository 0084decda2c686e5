import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds identity links and the one-time codes of single sign-on. */
export class LinkIdentities1764000140000 implements MigrationInterface {
  name = "LinkIdentities1764000140000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE access_code ADD issuer text, ADD subject text, ADD email text,
        ADD CONSTRAINT access_code_identity CHECK ((issuer IS NULL) = (subject IS NULL AND email IS NULL))`);
    await runner.query("CREATE INDEX access_code_subject_idx ON access_code (subject)");
    await runner.query("CREATE INDEX access_code_email_idx ON access_code (email)");
    await runner.query(`
      CREATE TABLE one_time_code (
        code_hash bytea NOT NULL,
        link_id uuid NOT NULL,
        subject text NOT NULL,
        expires_at timestamptz NOT NULL,
        CONSTRAINT one_time_code_code_hash_pk PRIMARY KEY (code_hash),
        CONSTRAINT one_time_code_link_id_fk FOREIGN KEY (link_id) REFERENCES access_code (id)
      )`);
    await runner.query("CREATE INDEX one_time_code_link_id_idx ON one_time_code (link_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE one_time_code");
    await runner.query("UPDATE access_code SET revoked_at = now() WHERE issuer IS NOT NULL AND revoked_at IS NULL");
    await runner.query("ALTER TABLE access_code DROP issuer, DROP subject, DROP email");
  }
}
