import type { QueryRunner } from "typeorm";

/** Unless a function searches `pg_temp` last, a temporary table, which every role may create, can hide the table that it guards. */
export class FixSearchPaths1799551000002 {
  name = "FixSearchPaths1799551000002";

  async up(runner: QueryRunner): Promise<void> {
    const [{ schema }]: [{ schema: string }] = await runner.query("SELECT quote_ident(current_schema()) AS schema");
    for (const name of FUNCTIONS) await runner.query(`ALTER FUNCTION ${name} SET search_path = ${schema}, pg_temp`);
  }
}

const FUNCTIONS = [
  "amendment_keeps_motion",
  "ballot_keeps_subject",
  "ballot_moves_forward",
  "erase_text",
  "erase_version",
  "intervention_moves_forward",
  "marks_stay",
  "origin_of_a_new_text",
  "papers_while_open",
  "refuse_change",
  "search_vector",
  "votes_while_open",
];
