import type { QueryRunner } from "typeorm";

/** Allows the record of an erased name. In a practice copy, it names nobody. */
export class EraseNames1799551214193 {
  name = "EraseNames1799551214193";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE personal_data_record ALTER COLUMN recorded_by_id DROP NOT NULL,
        DROP CONSTRAINT personal_data_record_kind,
        ADD CONSTRAINT personal_data_record_kind CHECK (kind IN ('NAME_CORRECTED', 'PERSON_ANONYMISED', 'COMMENT_ERASED',
          'QUESTION_ERASED', 'IDEA_ERASED', 'DRAFT_ERASED', 'AMENDMENT_ERASED', 'NAME_ERASED'))`);
  }
}
