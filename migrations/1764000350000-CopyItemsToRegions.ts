import type { MigrationInterface, QueryRunner } from "typeorm";

/** Links the copy of an item at a region to the plenary's item. The table has at most 100 rows for each round table. */
export class CopyItemsToRegions1764000350000 implements MigrationInterface {
  name = "CopyItemsToRegions1764000350000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE agenda_item ADD plenary_item_id uuid CONSTRAINT agenda_item_plenary_item_id_fk REFERENCES agenda_item (id)",
    );
    await runner.query(`
      CREATE UNIQUE INDEX agenda_item_one_copy ON agenda_item (plenary_item_id, round_table_id)
      WHERE plenary_item_id IS NOT NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE agenda_item DROP plenary_item_id");
  }
}
