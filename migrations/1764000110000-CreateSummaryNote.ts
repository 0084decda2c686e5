import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds the prose that rapporteurs write in summary records. */
export class CreateSummaryNote1764000110000 implements MigrationInterface {
  name = "CreateSummaryNote1764000110000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`CREATE TABLE summary_note (
      section_id uuid NOT NULL,
      locale text NOT NULL,
      round_table_id uuid NOT NULL,
      agenda_item_id uuid,
      text text NOT NULL,
      version integer NOT NULL,
      saved_by_id uuid NOT NULL,
      CONSTRAINT summary_note_section_id_locale_pk PRIMARY KEY (section_id, locale),
      CONSTRAINT summary_note_section CHECK (section_id = coalesce(agenda_item_id, round_table_id)),
      CONSTRAINT summary_note_locale CHECK (locale IN ('AR', 'EN', 'FR', 'ES')),
      CONSTRAINT summary_note_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES round_table (id),
      CONSTRAINT summary_note_agenda_item_id_fk FOREIGN KEY (agenda_item_id) REFERENCES agenda_item (id) ON DELETE CASCADE,
      CONSTRAINT summary_note_saved_by_id_fk FOREIGN KEY (saved_by_id) REFERENCES participation (id)
    )`);
    await runner.query("CREATE INDEX summary_note_agenda_item_id_idx ON summary_note (agenda_item_id)");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE summary_note");
  }
}
