import type { MigrationInterface, QueryRunner } from "typeorm";

/** Marks the round tables that take part in a split. The table has at most 100 rows for each conference. */
export class SplitByRegion1764000350100 implements MigrationInterface {
  name = "SplitByRegion1764000350100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE round_table ADD split_item_id uuid,
        ADD CONSTRAINT round_table_split_item_id_id_fk FOREIGN KEY (split_item_id, id)
          REFERENCES agenda_item (id, round_table_id)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE round_table DROP split_item_id");
  }
}
