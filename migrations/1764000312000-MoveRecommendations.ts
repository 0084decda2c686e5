import type { MigrationInterface, QueryRunner } from "typeorm";

/** Keeps each move of a text to another agenda item, for the summary record. */
export class MoveRecommendations1764000312000 implements MigrationInterface {
  name = "MoveRecommendations1764000312000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE recommendation_move (
        id uuid NOT NULL,
        recommendation_id uuid NOT NULL,
        from_item_id uuid,
        to_item_id uuid,
        moved_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        CONSTRAINT recommendation_move_id_pk PRIMARY KEY (id),
        CONSTRAINT recommendation_move_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES recommendation (id),
        CONSTRAINT recommendation_move_from_item_id_fk FOREIGN KEY (from_item_id) REFERENCES agenda_item (id) ON DELETE SET NULL,
        CONSTRAINT recommendation_move_to_item_id_fk FOREIGN KEY (to_item_id) REFERENCES agenda_item (id) ON DELETE SET NULL)`);
    for (const column of ["recommendation_id", "from_item_id", "to_item_id"])
      await runner.query(`CREATE INDEX recommendation_move_${column}_idx ON recommendation_move (${column})`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP TABLE recommendation_move");
  }
}
