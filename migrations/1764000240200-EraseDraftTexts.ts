import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets the settled texts of a version be erased, if the erasure of its draft is recorded. */
export class EraseDraftTexts1764000240200 implements MigrationInterface {
  name = "EraseDraftTexts1764000240200";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(triggerWith("erase_text"));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(triggerWith("refuse_change"));
  }
}

const triggerWith = (name: string): string => `
  CREATE OR REPLACE TRIGGER recommendation_text_settled BEFORE UPDATE OR DELETE ON recommendation_text
    FOR EACH ROW WHEN (OLD.conformity <> 'DRAFT') EXECUTE FUNCTION ${name}()`;
