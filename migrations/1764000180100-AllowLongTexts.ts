import type { MigrationInterface, QueryRunner } from "typeorm";

/** The table, its constraint, and the largest length before and after. */
const CHECKS = [
  ["recommendation_text", "recommendation_text_length", 200_000, 1_000_000],
  ["paragraph_text", "paragraph_text_length", 200_000, 1_000_000],
  ["amendment", "amendment_text_length", 20_000, 300_000],
  ["amendment_text", "amendment_text_size", 200_000, 1_000_000],
] as const;

/** Raises the limits of texts. Each table is locked only for a moment, and is checked without blocking writes. */
export class AllowLongTexts1764000180100 implements MigrationInterface {
  name = "AllowLongTexts1764000180100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, name, , limit] of CHECKS) {
      await replaceCheck(runner, table, name, limit);
      await runner.query(`ALTER TABLE ${table} VALIDATE CONSTRAINT ${name}`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, name, limit] of CHECKS) await replaceCheck(runner, table, name, limit);
  }
}

async function replaceCheck(runner: QueryRunner, table: string, name: string, limit: number): Promise<void> {
  await runner.query(
    `ALTER TABLE ${table} DROP CONSTRAINT ${name}, ADD CONSTRAINT ${name} CHECK (length(text) BETWEEN 1 AND ${limit}) NOT VALID`,
  );
}
