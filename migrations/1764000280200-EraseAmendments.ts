import type { MigrationInterface, QueryRunner } from "typeorm";

/** Lets a single amendment be erased, if its erasure is recorded. */
export class EraseAmendments1764000280200 implements MigrationInterface {
  name = "EraseAmendments1764000280200";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(checkOf(`${KINDS}, 'AMENDMENT_ERASED'`));
    const [{ schema }]: [{ schema: string }] = await runner.query("SELECT quote_ident(current_schema()) AS schema");
    await runner.query(functionsWith(`LANGUAGE plpgsql STABLE SET search_path = ${schema}, pg_temp`));
    for (const name of TRIGGER_FUNCTIONS)
      await runner.query((await definitionOf(runner, name)).replace("BEGIN", `BEGIN\n${EXCEPTION}`));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const name of TRIGGER_FUNCTIONS)
      await runner.query((await definitionOf(runner, name)).replace(`\n${EXCEPTION}`, ""));
    await runner.query("DROP FUNCTION is_amendment_erasure, without_erased_amendments, is_erased_amendment");
    await runner.query(checkOf(KINDS));
  }
}

const KINDS =
  "'NAME_CORRECTED', 'PERSON_ANONYMISED', 'COMMENT_ERASED', 'QUESTION_ERASED', 'IDEA_ERASED', 'DRAFT_ERASED'";

const checkOf = (kinds: string): string => `ALTER TABLE personal_data_record DROP CONSTRAINT personal_data_record_kind,
  ADD CONSTRAINT personal_data_record_kind CHECK (kind IN (${kinds}))`;

// `is_erased_amendment`: it has a record and no ballot, and changed no text. If it changed its parent, that is erased too.
// `without_erased_amendments`: an adopted amendment keeps copies of those that it changed, in `before_adoption`.
const functionsWith = (options: string): string => `
  CREATE FUNCTION is_erased_amendment(erased_id uuid) RETURNS boolean ${options} AS $$
  BEGIN
    IF NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = erased_id AND kind = 'AMENDMENT_ERASED')
      OR EXISTS (SELECT FROM ballot WHERE amendment_id = erased_id) THEN RETURN false; END IF;
    RETURN (SELECT state NOT IN ('ADOPTED', 'ACCEPTED_BY_SPONSORS') OR is_erased_amendment(parent_id) FROM amendment WHERE id = erased_id);
  END $$;
  CREATE FUNCTION without_erased_amendments(saved jsonb) RETURNS jsonb ${options} AS $$
  BEGIN
    RETURN saved || jsonb_build_object(
      'amendments', ARRAY(SELECT a FROM jsonb_array_elements(saved -> 'amendments') a WHERE NOT is_erased_amendment((a ->> 'id')::uuid)),
      'texts', ARRAY(SELECT t FROM jsonb_array_elements(saved -> 'texts') t WHERE NOT is_erased_amendment((t ->> 'amendmentId')::uuid)));
  END $$;
  CREATE FUNCTION is_amendment_erasure(before jsonb, after jsonb) RETURNS boolean ${options} AS $$
  BEGIN
    IF is_erased_amendment((before ->> 'id')::uuid) THEN
      RETURN after = before || '{"amended_text": null, "edits": null, "changes": null, "cited": null, "reason": null}'
        || jsonb_build_object('text', CASE WHEN before ->> 'text' IS NOT NULL THEN '[erased]' END);
    END IF;
    RETURN after <> before
      AND after = before || jsonb_build_object('before_adoption', without_erased_amendments(nullif(before -> 'before_adoption', 'null')));
  END $$`;

const TRIGGER_FUNCTIONS = ["amendment_keeps_motion", "amendment_stays_settled"];
/** A migration that replaces one of these functions must keep this line. */
const EXCEPTION = "IF is_amendment_erasure(to_jsonb(OLD), to_jsonb(NEW)) THEN RETURN NEW; END IF;";

async function definitionOf(runner: QueryRunner, name: string): Promise<string> {
  const rows: { sql: string }[] = await runner.query("SELECT pg_get_functiondef($1::regproc) AS sql", [name]);
  return rows[0]!.sql;
}
