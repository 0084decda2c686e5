import type { MigrationInterface, QueryRunner } from "typeorm";

/**
 * Adds the records of corrections, erasures and deleted conferences, and lets the triggers accept what such a record covers.
 * It changes only functions of existing tables, which needs no lock on them.
 */
export class AllowErasure1764000240000 implements MigrationInterface {
  name = "AllowErasure1764000240000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE personal_data_record (
        id uuid NOT NULL,
        conference_id uuid NOT NULL,
        kind text NOT NULL,
        subject_id uuid NOT NULL,
        recorded_by_id uuid NOT NULL,
        recorded_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        renewed_hashes jsonb NOT NULL DEFAULT '{}',
        CONSTRAINT personal_data_record_id_pk PRIMARY KEY (id),
        CONSTRAINT personal_data_record_kind CHECK (kind IN
          ('NAME_CORRECTED', 'PERSON_ANONYMISED', 'COMMENT_ERASED', 'QUESTION_ERASED', 'IDEA_ERASED', 'DRAFT_ERASED')),
        CONSTRAINT personal_data_record_conference_id_fk FOREIGN KEY (conference_id) REFERENCES conference (id),
        CONSTRAINT personal_data_record_recorded_by_id_fk FOREIGN KEY (recorded_by_id) REFERENCES participation (id)
      );
      CREATE INDEX personal_data_record_conference_id_idx ON personal_data_record (conference_id);
      CREATE INDEX personal_data_record_subject_id_idx ON personal_data_record (subject_id);
      CREATE TABLE deleted_conference (
        id uuid NOT NULL,
        symbol text NOT NULL,
        deleted_at timestamptz NOT NULL DEFAULT now(),
        last_head text NOT NULL,
        CONSTRAINT deleted_conference_id_pk PRIMARY KEY (id)
      );
      CREATE TRIGGER personal_data_record_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON personal_data_record
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change();
      CREATE TRIGGER deleted_conference_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON deleted_conference
        FOR EACH STATEMENT EXECUTE FUNCTION refuse_change()`);
    await runner.query(FUNCTIONS);
    // Otherwise temporary tables, which every role may create, could stand in for those that these functions read.
    const [{ path }]: [{ path: string }] = await runner.query("SELECT quote_ident(current_schema()) AS path");
    for (const name of ["is_erasure", "draft_of_version", "is_deleting_conference"])
      await runner.query(`ALTER FUNCTION ${name} SET search_path = ${path}, pg_temp`);
    for (const [name, line] of EXCEPTIONS)
      await runner.query((await definitionOf(runner, name)).replace("BEGIN", () => `BEGIN\n${line}`));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [name, line] of EXCEPTIONS)
      await runner.query((await definitionOf(runner, name)).replace(`\n${line}`, ""));
    await runner.query("DROP FUNCTION erase_version, erase_text, is_erasure, draft_of_version, is_deleting_conference");
    await runner.query("DROP TABLE deleted_conference, personal_data_record");
  }
}

// `is_erasure`: the draft has a record and no ballot, and the row changes only to the erased values. Null may stay null.
// `is_deleting_conference`: only for the owner of the table, who could also drop its triggers, and only in the transaction
// that has recorded the deletion.
const FUNCTIONS = `
  CREATE FUNCTION is_erasure(draft uuid, before jsonb, after jsonb, erased jsonb) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
  BEGIN
    RETURN after = before || coalesce((SELECT jsonb_object_agg(key, value) FROM jsonb_each(erased) WHERE before -> key <> 'null'), '{}')
      AND EXISTS (SELECT FROM personal_data_record WHERE subject_id = draft AND kind = 'DRAFT_ERASED')
      AND NOT EXISTS (SELECT FROM ballot WHERE recommendation_id = draft);
  END $$;
  CREATE FUNCTION draft_of_version(version uuid) RETURNS uuid LANGUAGE plpgsql STABLE AS $$
  BEGIN
    RETURN (SELECT recommendation_id FROM recommendation_version WHERE id = version);
  END $$;
  CREATE FUNCTION is_deleting_conference(relation oid) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
  BEGIN
    RETURN EXISTS (SELECT FROM deleted_conference WHERE deleted_at = pg_catalog.now())
      AND pg_catalog.pg_has_role((SELECT relowner FROM pg_catalog.pg_class WHERE oid = relation), 'USAGE');
  END $$;
  CREATE FUNCTION erase_version() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF is_erasure(OLD.recommendation_id, to_jsonb(OLD), to_jsonb(NEW), '{"title": "[erased]", "corrections": null}') THEN RETURN NEW; END IF;
    RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'integrity_constraint_violation';
  END $$;
  CREATE FUNCTION erase_text() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF TG_OP = 'DELETE' AND is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF;
    IF TG_OP = 'UPDATE' AND is_erasure(draft_of_version(OLD.version_id), to_jsonb(OLD), to_jsonb(NEW), '{"text": "[erased]"}') THEN RETURN NEW; END IF;
    RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'integrity_constraint_violation';
  END $$`;

const DELETION = "IF TG_OP = 'DELETE' THEN IF is_deleting_conference(TG_RELID) THEN RETURN OLD; END IF; END IF;";
const erasure = (draft: string, erased: string): string =>
  `IF TG_OP = 'UPDATE' THEN IF is_erasure(${draft}, to_jsonb(OLD), to_jsonb(NEW), '${erased}') THEN RETURN NEW; END IF; END IF;`;
const AMENDMENT = erasure(
  "OLD.recommendation_id",
  '{"text": "[erased]", "amended_text": null, "edits": null, "changes": null, "cited": null, "before_adoption": null}',
);

/** The line with which each of these trigger functions begins. A migration that replaces one must keep it. */
const EXCEPTIONS: readonly (readonly [string, string])[] = [
  ["refuse_change", DELETION],
  ["ballot_moves_forward", DELETION],
  ["intervention_moves_forward", DELETION],
  ["conclusions_while_draft", DELETION],
  ["paragraph_text_while_draft", `${DELETION} ${erasure("draft_of_version(OLD.version_id)", '{"text": "[erased]"}')}`],
  ["amendment_keeps_motion", AMENDMENT],
  ["amendment_stays_settled", AMENDMENT],
];

async function definitionOf(runner: QueryRunner, name: string): Promise<string> {
  const rows: { sql: string }[] = await runner.query("SELECT pg_get_functiondef($1::regproc) AS sql", [name]);
  return rows[0]!.sql;
}
