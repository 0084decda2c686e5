import type { MigrationInterface, QueryRunner } from "typeorm";

const COLUMNS = {
  locale: "text",
  paragraph_id: "uuid",
  quote: "text",
  quote_locale: "text",
  quote_start: "integer",
  mentions: "jsonb NOT NULL DEFAULT '[]'",
  notified_delegation_ids: "uuid[] NOT NULL DEFAULT '{}'",
  supporter_ids: "uuid[] NOT NULL DEFAULT '{}'",
  edited_at: "timestamptz",
  resolved_at: "timestamptz",
};

/** Adds quotations, mentions, support and edits to comments, and the read marks of people. */
export class ExtendComments1764000171000 implements MigrationInterface {
  name = "ExtendComments1764000171000";

  async up(runner: QueryRunner): Promise<void> {
    const additions = Object.entries(COLUMNS).map(([name, type]) => `ADD COLUMN ${name} ${type}`);
    await runner.query(`ALTER TABLE comment ${additions.join(", ")}`);
    await runner.query(`
      CREATE TABLE comment_edit (
        id uuid NOT NULL,
        comment_id uuid NOT NULL,
        number integer NOT NULL,
        body text NOT NULL,
        edited_at timestamptz NOT NULL,
        CONSTRAINT comment_edit_pkey PRIMARY KEY (id),
        CONSTRAINT comment_edit_comment_id_number_key UNIQUE (comment_id, number),
        CONSTRAINT comment_edit_body_length CHECK (length(body) BETWEEN 1 AND 5000),
        CONSTRAINT comment_edit_comment_id_fk FOREIGN KEY (comment_id) REFERENCES comment (id)
      )`);
    await runner.query(`
      CREATE TABLE read_mark (
        participation_id uuid NOT NULL,
        subject_id uuid NOT NULL,
        last_read_id uuid NOT NULL,
        CONSTRAINT read_mark_pkey PRIMARY KEY (participation_id, subject_id)
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE read_mark, comment_edit");
    const removals = Object.keys(COLUMNS).map((name) => `DROP COLUMN ${name}`);
    await runner.query(`ALTER TABLE comment ${removals.join(", ")}`);
  }
}
