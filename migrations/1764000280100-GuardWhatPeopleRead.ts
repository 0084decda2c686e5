import type { MigrationInterface, QueryRunner } from "typeorm";

/** Refuses changes of texts, conclusions and ballots that no release makes. Each statement locks one table for a moment. */
export class GuardWhatPeopleRead1764000280100 implements MigrationInterface {
  name = "GuardWhatPeopleRead1764000280100";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    // Otherwise temporary tables, which every role may create, could stand in for those that the functions read.
    const [{ schema }]: [{ schema: string }] = await runner.query("SELECT quote_ident(current_schema()) AS schema");
    const path = `SET search_path = ${schema}, pg_temp`;
    for (const name of EARLIER_FUNCTIONS) await runner.query(`ALTER FUNCTION ${name} ${path}`);
    for (const { name, fires, refuses, message } of GUARDS)
      await runner.query(`
        CREATE OR REPLACE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql ${path} AS $$
        BEGIN
          IF ${refuses} THEN RAISE EXCEPTION '${message}' USING ERRCODE = 'integrity_constraint_violation'; END IF;
          RETURN NEW;
        END $$;
        CREATE OR REPLACE TRIGGER ${name} ${fires} EXECUTE FUNCTION ${name}()`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const { name } of GUARDS) await runner.query(`DROP FUNCTION ${name} CASCADE`);
    for (const name of EARLIER_FUNCTIONS) await runner.query(`ALTER FUNCTION ${name} RESET search_path`);
  }
}

const EARLIER_FUNCTIONS = ["conclusions_while_draft", "paragraph_text_while_draft", "amendment_stays_settled"];

interface Guard {
  readonly name: string;
  readonly fires: string;
  readonly refuses: string;
  readonly message: string;
}

const changes = (...columns: string[]): string =>
  `(${columns.map((column) => `NEW.${column} IS DISTINCT FROM OLD.${column}`).join(" OR ")})`;

const isPublished = (text: string): string => `EXISTS (
  SELECT FROM conclusion_item i JOIN conclusions c USING (conference_id) WHERE i.recommendation_id = ${text} AND c.published_at IS NOT NULL)`;

const isFinal = (text: string): string => `(${isPublished(text)} OR EXISTS (
  SELECT FROM ballot b JOIN decision d ON d.ballot_id = b.id
  WHERE b.recommendation_id = ${text} AND b.amendment_id IS NULL AND b.motion_id IS NULL AND b.state = 'DECLARED' AND d.outcome = 'ADOPTED'))`;

const keeps = (name: string, table: string, columns: string[], message: string): Guard => ({
  name,
  fires: `BEFORE UPDATE OF ${columns.join(", ")} ON ${table} FOR EACH ROW`,
  refuses: changes(...columns),
  message,
});

const GUARDS: readonly Guard[] = [
  keeps("delegation_keeps_country", "delegation", ["conference_id", "country_code"], "a delegation keeps its country"),
  keeps("recommendation_keeps_symbol", "recommendation", ["round_table_id", "symbol"], "a text keeps its symbol"),
  keeps("conclusion_item_stays", "conclusion_item", ["conference_id"], "a conclusion stays in its conference"),
  keeps("conclusion_preamble_stays", "conclusion_preamble", ["conference_id"], "a preamble stays in its conference"),
  {
    name: "recommendation_moves_forward",
    fires: "BEFORE UPDATE OF current_version ON recommendation FOR EACH ROW",
    refuses: `${changes("current_version")}
      AND NEW.current_version IS DISTINCT FROM (SELECT max(number) FROM recommendation_version WHERE recommendation_id = OLD.id)`,
    message: "a text shows its newest version",
  },
  {
    name: "recommendation_stays_adopted",
    fires: "BEFORE UPDATE OF title, title_translations, current_version, state ON recommendation FOR EACH ROW",
    refuses: `${changes("title", "title_translations", "current_version")} AND ${isFinal("OLD.id")}
      OR ${changes("state")} AND ${isPublished("OLD.id")}`,
    message: "a text stays as it was adopted",
  },
  {
    name: "recommendation_version_until_adopted",
    fires: "BEFORE INSERT ON recommendation_version FOR EACH ROW",
    refuses: isFinal("NEW.recommendation_id"),
    message: "an adopted text gets no new version",
  },
  {
    name: "recommendation_text_until_adopted",
    fires: "BEFORE INSERT OR UPDATE ON recommendation_text FOR EACH ROW",
    refuses: isFinal("draft_of_version(NEW.version_id)"),
    message: "an adopted text keeps its languages",
  },
  {
    name: "recommendation_origin_until_adopted",
    fires: "BEFORE INSERT ON recommendation_origin FOR EACH ROW",
    refuses: isFinal("NEW.recommendation_id"),
    message: "an adopted text keeps its origins",
  },
  {
    // Every release writes all paragraphs of a version before their words.
    name: "recommendation_paragraph_with_version",
    fires: "AFTER INSERT ON recommendation_paragraph REFERENCING NEW TABLE AS added FOR EACH STATEMENT",
    refuses:
      "EXISTS (SELECT FROM paragraph_text WHERE version_id = ANY (ARRAY(SELECT DISTINCT version_id FROM added)))",
    message: "a version gets no more paragraphs",
  },
  {
    name: "ballot_eligibility_while_open",
    fires: `BEFORE INSERT OR UPDATE OF ballot_id, delegation_id, present_at_open, present_at_close, admitted_at, absent_at
      ON ballot_eligibility FOR EACH ROW`,
    refuses: "EXISTS (SELECT FROM ballot WHERE id IN (OLD.ballot_id, NEW.ballot_id) AND closed_at IS NOT NULL)",
    message: "a closed ballot keeps its list of delegations",
  },
];
