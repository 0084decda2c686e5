import type { MigrationInterface, QueryRunner } from "typeorm";

/** Marks the appointments that the summary record leaves out. */
export class KeepOfficersInRecord1764000270010 implements MigrationInterface {
  name = "KeepOfficersInRecord1764000270010";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE appointment ADD is_in_record boolean NOT NULL DEFAULT true");
    await runner.query("CREATE INDEX appointment_round_table_id_idx ON appointment (round_table_id)");
    // The time of the opening is not stored, so the first check-in stands for it.
    await runner.query(`
      UPDATE appointment a SET is_in_record = false WHERE ended_at IS NOT NULL
        AND coalesce(
          ended_at < (SELECT min(p.at) FROM seat s JOIN presence_record p ON p.seat_id = s.id WHERE s.round_table_id = a.round_table_id),
          (SELECT state <> 'CLOSED' FROM round_table WHERE id = a.round_table_id))`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query("DROP INDEX appointment_round_table_id_idx");
    await runner.query("ALTER TABLE appointment DROP is_in_record");
  }
}
