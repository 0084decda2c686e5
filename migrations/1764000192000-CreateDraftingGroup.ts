import type { MigrationInterface, QueryRunner } from "typeorm";

export class CreateDraftingGroup1764000192000 implements MigrationInterface {
  name = "CreateDraftingGroup1764000192000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE drafting_group (
        round_table_id uuid NOT NULL,
        origin_id uuid NOT NULL,
        copy_id uuid NOT NULL,
        amendment_origins jsonb NOT NULL,
        taken_version integer NOT NULL,
        returned_version integer,
        formed_at timestamptz NOT NULL DEFAULT now(),
        returned_at timestamptz,
        CONSTRAINT drafting_group_round_table_id_pk PRIMARY KEY (round_table_id),
        CONSTRAINT drafting_group_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES round_table (id),
        CONSTRAINT drafting_group_origin_id_fk FOREIGN KEY (origin_id) REFERENCES recommendation (id),
        CONSTRAINT drafting_group_copy_id_fk FOREIGN KEY (copy_id) REFERENCES recommendation (id))`);
    await runner.query("CREATE INDEX drafting_group_of_origin ON drafting_group (origin_id)");
    await runner.query("CREATE UNIQUE INDEX drafting_group_of_copy ON drafting_group (copy_id)");
    await runner.query(
      "CREATE UNIQUE INDEX drafting_group_one_at_work ON drafting_group (origin_id) WHERE returned_at IS NULL",
    );
  }

  /** Fails if there is a group, because its text would lose its origin. */
  async down(runner: QueryRunner): Promise<void> {
    const groups: unknown[] = await runner.query("SELECT FROM drafting_group LIMIT 1");
    if (groups.length > 0) throw new Error("A drafting group was formed: there is no way back behind that.");
    await runner.query("DROP TABLE drafting_group");
  }
}
