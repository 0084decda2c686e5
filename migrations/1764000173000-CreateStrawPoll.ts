import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds straw polls and their answers. */
export class CreateStrawPoll1764000173000 implements MigrationInterface {
  name = "CreateStrawPoll1764000173000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE straw_poll (
        id uuid NOT NULL,
        round_table_id uuid NOT NULL,
        agenda_item_id uuid NOT NULL,
        version_id uuid,
        paragraph_id uuid,
        own_question text,
        own_options text[],
        locale text NOT NULL,
        opened_at timestamptz NOT NULL DEFAULT now(),
        closed_at timestamptz,
        CONSTRAINT straw_poll_id_pk PRIMARY KEY (id),
        CONSTRAINT straw_poll_version_id_fk FOREIGN KEY (version_id) REFERENCES recommendation_version (id),
        CONSTRAINT straw_poll_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id)
          REFERENCES agenda_item (id, round_table_id)
      )`);
    await runner.query("CREATE INDEX straw_poll_agenda_item_id_idx ON straw_poll (agenda_item_id)");
    await runner.query("CREATE INDEX straw_poll_round_table_id_idx ON straw_poll (round_table_id)");
    await runner.query(
      "CREATE UNIQUE INDEX straw_poll_one_open ON straw_poll (round_table_id) WHERE closed_at IS NULL",
    );
    await runner.query(`
      CREATE TABLE straw_poll_answer (
        straw_poll_id uuid NOT NULL,
        delegation_id uuid NOT NULL,
        option integer NOT NULL,
        CONSTRAINT straw_poll_answer_straw_poll_id_delegation_id_pk PRIMARY KEY (straw_poll_id, delegation_id),
        CONSTRAINT straw_poll_answer_straw_poll_id_fk FOREIGN KEY (straw_poll_id) REFERENCES straw_poll (id),
        CONSTRAINT straw_poll_answer_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES delegation (id)
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE straw_poll_answer, straw_poll");
  }
}
