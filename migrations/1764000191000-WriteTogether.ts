import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds private drafts, and texts that staff entered for a delegation. The new columns are empty, so their key takes no time. */
export class WriteTogether1764000191000 implements MigrationInterface {
  name = "WriteTogether1764000191000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE private_draft (
        id uuid NOT NULL,
        round_table_id uuid NOT NULL,
        agenda_item_id uuid NOT NULL,
        delegation_id uuid,
        topic_id uuid,
        locale text NOT NULL,
        title text NOT NULL,
        version integer NOT NULL,
        ended_at timestamptz,
        recommendation_id uuid,
        CONSTRAINT private_draft_id_pk PRIMARY KEY (id),
        CONSTRAINT private_draft_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES delegation (id),
        CONSTRAINT private_draft_topic_id_fk FOREIGN KEY (topic_id) REFERENCES idea_topic (id),
        CONSTRAINT private_draft_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES recommendation (id),
        CONSTRAINT private_draft_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id)
          REFERENCES agenda_item (id, round_table_id)
      )`);
    await runner.query(
      "CREATE INDEX private_draft_round_table_id_idx ON private_draft (round_table_id) WHERE ended_at IS NULL",
    );
    await runner.query(`
      CREATE TABLE private_draft_version (
        draft_id uuid NOT NULL,
        number integer NOT NULL,
        title text NOT NULL,
        paragraphs jsonb NOT NULL,
        saved_by_id uuid NOT NULL,
        saved_at timestamptz NOT NULL DEFAULT now(),
        CONSTRAINT private_draft_version_draft_id_number_pk PRIMARY KEY (draft_id, number),
        CONSTRAINT private_draft_version_draft_id_fk FOREIGN KEY (draft_id) REFERENCES private_draft (id),
        CONSTRAINT private_draft_version_saved_by_id_fk FOREIGN KEY (saved_by_id) REFERENCES participation (id)
      )`);
    await runner.query(`
      ALTER TABLE recommendation
        ADD entered_for_id uuid CONSTRAINT recommendation_entered_for_id_fk REFERENCES delegation (id),
        ADD disowned_at timestamptz`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE recommendation DROP entered_for_id, DROP disowned_at");
    await runner.query("DROP TABLE private_draft_version, private_draft");
  }
}
