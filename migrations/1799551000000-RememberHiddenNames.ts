import type { QueryRunner } from "typeorm";

/** The events say which breakouts have hidden their names before. Old ones are only in the audit trail. */
export class RememberHiddenNames1799551000000 {
  name = "RememberHiddenNames1799551000000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE breakout ADD has_hidden_names boolean NOT NULL DEFAULT false;
      UPDATE breakout SET has_hidden_names = true WHERE hides_names OR id::text IN (
        SELECT body ->> 'breakoutId' FROM (
          SELECT body::jsonb FROM live_event WHERE kind IN ('BREAKOUT_OPENED', 'BREAKOUT_CHANGED')
          UNION ALL SELECT content::jsonb -> 'body' FROM trail_entry WHERE kind IN ('BREAKOUT_OPENED', 'BREAKOUT_CHANGED')
        ) event WHERE body ->> 'hidesNames' = 'true')`);
  }
}
