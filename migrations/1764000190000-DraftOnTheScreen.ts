import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds positions, agreements, agreed paragraphs, the paragraph in focus, and amendments that staff enter. */
export class DraftOnTheScreen1764000190000 implements MigrationInterface {
  name = "DraftOnTheScreen1764000190000";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query("ALTER TABLE amendment ADD is_entered_by_staff boolean NOT NULL DEFAULT false");
    await runner.query(`
      ALTER TABLE notice ADD recommendation_id uuid,
        ADD CONSTRAINT notice_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES recommendation (id)`);
    await runner.query(`
      ALTER TABLE annulment ADD undoes_agreement boolean NOT NULL DEFAULT false, DROP CONSTRAINT annulment_two_persons,
        ADD CONSTRAINT annulment_two_persons CHECK (confirmed_by_id <> proposed_by_id OR undoes_agreement)`);
    for (const statement of TABLES) await runner.query(statement);
  }

  /** Fails if the record would lose who typed an amendment, or why one person could annul a ballot. */
  async down(runner: QueryRunner): Promise<void> {
    const used: unknown[] = await runner.query(
      "SELECT FROM agreement UNION ALL SELECT FROM amendment WHERE is_entered_by_staff LIMIT 1",
    );
    if (used.length > 0)
      throw new Error("An amendment was agreed, or entered by staff: there is no way back behind that.");
    await runner.query(
      "DROP TABLE paragraph_focus, agreed_paragraph, agreement, amendment_position, disowned_amendment",
    );
    await runner.query(`
      ALTER TABLE annulment DROP CONSTRAINT annulment_two_persons, DROP undoes_agreement,
        ADD CONSTRAINT annulment_two_persons CHECK (confirmed_by_id <> proposed_by_id)`);
    await runner.query("DELETE FROM notice WHERE kind = 'ENTERED_BY_STAFF'");
    await runner.query("ALTER TABLE notice DROP recommendation_id");
    await runner.query("ALTER TABLE amendment DROP is_entered_by_staff");
  }
}

const TABLES = [
  `CREATE TABLE disowned_amendment (
    amendment_id uuid NOT NULL,
    disowned_at timestamptz NOT NULL DEFAULT now(),
    CONSTRAINT disowned_amendment_amendment_id_pk PRIMARY KEY (amendment_id),
    CONSTRAINT disowned_amendment_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES amendment (id))`,
  `CREATE TABLE amendment_position (
    amendment_id uuid NOT NULL,
    wording_hash text NOT NULL,
    delegation_id uuid NOT NULL,
    stance text NOT NULL,
    is_noted_by_staff boolean NOT NULL,
    taken_at timestamptz NOT NULL DEFAULT now(),
    CONSTRAINT amendment_position_stance CHECK (stance IN ('SUPPORT', 'OPPOSE')),
    CONSTRAINT amendment_position_amendment_id_wording_hash_delegation_id_pk PRIMARY KEY (amendment_id, wording_hash, delegation_id),
    CONSTRAINT amendment_position_amendment_id_fk FOREIGN KEY (amendment_id) REFERENCES amendment (id),
    CONSTRAINT amendment_position_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES delegation (id))`,
  `CREATE TABLE agreement (
    ballot_id uuid NOT NULL,
    wording_hash text NOT NULL,
    CONSTRAINT agreement_ballot_id_pk PRIMARY KEY (ballot_id),
    CONSTRAINT agreement_ballot_id_fk FOREIGN KEY (ballot_id) REFERENCES ballot (id))`,
  `CREATE TABLE agreed_paragraph (
    recommendation_id uuid NOT NULL,
    paragraph_id uuid NOT NULL,
    text_hash text NOT NULL,
    CONSTRAINT agreed_paragraph_recommendation_id_paragraph_id_pk PRIMARY KEY (recommendation_id, paragraph_id),
    CONSTRAINT agreed_paragraph_recommendation_id_fk FOREIGN KEY (recommendation_id) REFERENCES recommendation (id))`,
  `CREATE TABLE paragraph_focus (
    round_table_id uuid NOT NULL,
    recommendation_id uuid NOT NULL,
    paragraph_id uuid,
    CONSTRAINT paragraph_focus_round_table_id_pk PRIMARY KEY (round_table_id),
    CONSTRAINT paragraph_focus_recommendation_id_round_table_id_fk FOREIGN KEY (recommendation_id, round_table_id)
      REFERENCES recommendation (id, round_table_id))`,
];
