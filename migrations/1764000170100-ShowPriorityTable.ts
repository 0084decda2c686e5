import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets an agenda item of the plenary show the priorities of all regions. */
export class ShowPriorityTable1764000170100 implements MigrationInterface {
  name = "ShowPriorityTable1764000170100";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE agenda_item ADD shows_priority_table boolean NOT NULL DEFAULT false");
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE agenda_item DROP shows_priority_table");
  }
}
