import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the notices of each person, and the announcements of the secretariat. */
export class CreateNotice1764000172000 implements MigrationInterface {
  name = "CreateNotice1764000172000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE announcement (
      id uuid NOT NULL,
      conference_id uuid NOT NULL,
      round_table_id uuid,
      original_locale text NOT NULL,
      texts jsonb NOT NULL,
      made_at timestamptz NOT NULL DEFAULT now(),
      withdrawn_at timestamptz,
      CONSTRAINT announcement_id_pk PRIMARY KEY (id),
      CONSTRAINT announcement_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id),
      CONSTRAINT announcement_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES round_table (id)
    )`);
    await runner.query("CREATE INDEX announcement_conference_id_idx ON announcement (conference_id)");
    await runner.query(`CREATE TABLE notice (
      id uuid NOT NULL,
      participation_id uuid NOT NULL,
      kind text NOT NULL,
      round_table_id uuid,
      delegation_id uuid,
      comment_id uuid,
      amendment_id uuid,
      bilateral_request_id uuid,
      announcement_id uuid,
      sitting_ids uuid[],
      is_read boolean NOT NULL DEFAULT false,
      created_at timestamptz NOT NULL DEFAULT now(),
      CONSTRAINT notice_id_pk PRIMARY KEY (id),
      CONSTRAINT notice_comment_id_fk FOREIGN KEY (comment_id) REFERENCES comment (id),
      CONSTRAINT notice_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES amendment (id),
      CONSTRAINT notice_bilateral_request_id_fk FOREIGN KEY (bilateral_request_id) REFERENCES bilateral_request (id) ON DELETE CASCADE,
      CONSTRAINT notice_announcement_id_fk FOREIGN KEY (announcement_id) REFERENCES announcement (id)
    )`);
    await runner.query("CREATE INDEX notice_of_person ON notice (participation_id, kind, created_at)");
    await runner.query("CREATE INDEX notice_unread ON notice (participation_id, id) WHERE NOT is_read");
    await runner.query(
      "CREATE UNIQUE INDEX notice_once_per_comment ON notice (comment_id, participation_id) WHERE comment_id IS NOT NULL",
    );
    await runner.query(
      "CREATE INDEX notice_of_request ON notice (bilateral_request_id) WHERE bilateral_request_id IS NOT NULL",
    );
    await runner.query(
      "CREATE INDEX notice_of_announcement ON notice (announcement_id) WHERE announcement_id IS NOT NULL",
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE notice");
    await runner.query("DROP TABLE announcement");
  }
}
