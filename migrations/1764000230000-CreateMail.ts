import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds e-mail addresses, the queue of mails, and their links. */
export class CreateMail1764000230000 implements MigrationInterface {
  name = "CreateMail1764000230000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE access_code ADD is_for_mail boolean NOT NULL DEFAULT false");
    await runner.query(`CREATE TABLE contact (
      participation_id uuid NOT NULL,
      address text NOT NULL,
      language text,
      access_code_id uuid,
      CONSTRAINT contact_language CHECK (language IN ('AR', 'EN', 'FR', 'ES')),
      CONSTRAINT contact_participation_id_pk PRIMARY KEY (participation_id),
      CONSTRAINT contact_participation_id_fk FOREIGN KEY (participation_id) REFERENCES participation (id),
      CONSTRAINT contact_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES access_code (id)
    )`);
    await runner.query("CREATE INDEX contact_access_code_id_idx ON contact (access_code_id)");
    await runner.query(`CREATE TABLE mail (
      participation_id uuid NOT NULL,
      kind text NOT NULL,
      request_id uuid NOT NULL,
      queued_at timestamptz NOT NULL DEFAULT clock_timestamp(),
      state text NOT NULL DEFAULT 'PENDING',
      attempt_count integer NOT NULL DEFAULT 0,
      next_attempt_at timestamptz DEFAULT clock_timestamp(),
      last_attempt_at timestamptz,
      failure text,
      reply text,
      lease_id uuid,
      leased_until timestamptz,
      CONSTRAINT mail_kind CHECK (kind IN ('INVITATION', 'REMINDER', 'NEW_LINK')),
      CONSTRAINT mail_state CHECK (state IN ('PENDING', 'DELIVERED', 'FAILED')),
      CONSTRAINT mail_pending CHECK ((state = 'PENDING') = (next_attempt_at IS NOT NULL)),
      CONSTRAINT mail_kind_participation_id_pk PRIMARY KEY (participation_id, kind),
      CONSTRAINT mail_participation_id_fk FOREIGN KEY (participation_id) REFERENCES participation (id)
    )`);
    await runner.query("CREATE INDEX mail_due ON mail (next_attempt_at) WHERE next_attempt_at IS NOT NULL");
    await runner.query(`CREATE TABLE mail_link (
      token_hash bytea NOT NULL,
      participation_id uuid NOT NULL,
      access_code_id uuid NOT NULL,
      created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
      expires_at timestamptz NOT NULL,
      used_at timestamptz,
      key_hash bytea,
      CONSTRAINT mail_link_token_hash_pk PRIMARY KEY (token_hash),
      CONSTRAINT mail_link_participation_id_fk FOREIGN KEY (participation_id) REFERENCES participation (id),
      CONSTRAINT mail_link_access_code_id_fk FOREIGN KEY (access_code_id) REFERENCES access_code (id)
    )`);
    await runner.query("CREATE INDEX mail_link_participation_id_idx ON mail_link (participation_id)");
    await runner.query("CREATE INDEX mail_link_access_code_id_idx ON mail_link (access_code_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE mail_link, mail, contact");
    await runner.query("UPDATE access_code SET revoked_at = now() WHERE is_for_mail AND revoked_at IS NULL");
    await runner.query("ALTER TABLE access_code DROP is_for_mail");
  }
}
