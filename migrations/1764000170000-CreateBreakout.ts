import type { MigrationInterface, QueryRunner } from "typeorm";

/** Adds breakouts with their ideas, topics, rankings and reports to the plenary. */
export class CreateBreakout1764000170000 implements MigrationInterface {
  name = "CreateBreakout1764000170000";

  async up(runner: QueryRunner): Promise<void> {
    await createTopics(runner);
    await createIdeas(runner);
    await createRankings(runner);
    await createReports(runner);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(
      "DROP TABLE reported_topic, arranged_row, priority_report, ranking_answer, ranking, idea_support, idea_wording, idea, idea_topic, breakout",
    );
  }
}

async function createTopics(runner: QueryRunner): Promise<void> {
  await runner.query(`
    CREATE TABLE breakout (
      id uuid NOT NULL,
      round_table_id uuid NOT NULL,
      agenda_item_id uuid NOT NULL,
      title text,
      locale text NOT NULL,
      title_translations jsonb NOT NULL DEFAULT '{}',
      is_open boolean NOT NULL,
      resumes_with_item boolean NOT NULL DEFAULT false,
      hides_names boolean NOT NULL,
      posted_count integer NOT NULL DEFAULT 0,
      CONSTRAINT breakout_id_round_table_id_key UNIQUE (id, round_table_id),
      CONSTRAINT breakout_agenda_item_id_key UNIQUE (agenda_item_id),
      CONSTRAINT breakout_id_pk PRIMARY KEY (id),
      CONSTRAINT breakout_agenda_item_id_round_table_id_fk FOREIGN KEY (agenda_item_id, round_table_id) REFERENCES agenda_item (id, round_table_id)
    )`);
  await runner.query(`
    CREATE TABLE idea_topic (
      id uuid NOT NULL,
      round_table_id uuid NOT NULL,
      breakout_id uuid NOT NULL,
      title text NOT NULL,
      locale text NOT NULL,
      title_translations jsonb NOT NULL DEFAULT '{}',
      is_removed boolean NOT NULL DEFAULT false,
      merged_into_id uuid,
      CONSTRAINT idea_topic_id_breakout_id_key UNIQUE (id, breakout_id),
      CONSTRAINT idea_topic_id_pk PRIMARY KEY (id),
      CONSTRAINT idea_topic_merged_into_id_fk FOREIGN KEY (merged_into_id) REFERENCES idea_topic (id),
      CONSTRAINT idea_topic_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES breakout (id, round_table_id)
    )`);
  await runner.query("CREATE INDEX idea_topic_breakout_id_idx ON idea_topic (breakout_id)");
}

async function createIdeas(runner: QueryRunner): Promise<void> {
  await runner.query(`
    CREATE TABLE idea (
      id uuid NOT NULL,
      round_table_id uuid NOT NULL,
      breakout_id uuid NOT NULL,
      delegation_id uuid NOT NULL,
      is_entered_by_staff boolean NOT NULL,
      answer_part_id uuid,
      topic_id uuid,
      posted_at timestamptz NOT NULL DEFAULT now(),
      withdrawn_at timestamptz,
      CONSTRAINT idea_id_pk PRIMARY KEY (id),
      CONSTRAINT idea_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES delegation (id),
      CONSTRAINT idea_answer_part_id_fk FOREIGN KEY (answer_part_id) REFERENCES answer_part (id),
      CONSTRAINT idea_topic_id_breakout_id_fk FOREIGN KEY (topic_id, breakout_id) REFERENCES idea_topic (id, breakout_id),
      CONSTRAINT idea_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES breakout (id, round_table_id)
    )`);
  await runner.query("CREATE INDEX idea_answer_part_id_idx ON idea (answer_part_id)");
  await runner.query("CREATE INDEX idea_topic_id_id_idx ON idea (topic_id, id)");
  await runner.query("CREATE INDEX idea_breakout_id_delegation_id_idx ON idea (breakout_id, delegation_id)");
  await runner.query("CREATE INDEX idea_breakout_id_id_idx ON idea (breakout_id, id)");
  await runner.query(`
    CREATE TABLE idea_wording (
      id uuid NOT NULL,
      idea_id uuid NOT NULL,
      number integer NOT NULL,
      kind text NOT NULL,
      body text NOT NULL,
      locale text NOT NULL,
      author_id uuid NOT NULL,
      written_at timestamptz NOT NULL DEFAULT now(),
      CONSTRAINT idea_wording_idea_id_number_key UNIQUE (idea_id, number),
      CONSTRAINT idea_wording_body_length CHECK (length(body) BETWEEN 1 AND 500),
      CONSTRAINT idea_wording_kind CHECK (kind IN ('CHALLENGE', 'GOOD_PRACTICE', 'REQUEST')),
      CONSTRAINT idea_wording_id_pk PRIMARY KEY (id),
      CONSTRAINT idea_wording_idea_id_fk FOREIGN KEY (idea_id) REFERENCES idea (id),
      CONSTRAINT idea_wording_author_id_fk FOREIGN KEY (author_id) REFERENCES participation (id)
    )`);
  await runner.query(`
    CREATE TABLE idea_support (
      idea_id uuid NOT NULL,
      delegation_id uuid NOT NULL,
      CONSTRAINT idea_support_idea_id_delegation_id_pk PRIMARY KEY (idea_id, delegation_id),
      CONSTRAINT idea_support_idea_id_fk FOREIGN KEY (idea_id) REFERENCES idea (id),
      CONSTRAINT idea_support_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES delegation (id)
    )`);
}

async function createRankings(runner: QueryRunner): Promise<void> {
  await runner.query(`
    CREATE TABLE ranking (
      id uuid NOT NULL,
      round_table_id uuid NOT NULL,
      breakout_id uuid NOT NULL,
      number integer NOT NULL,
      priority_count integer NOT NULL,
      result jsonb,
      expected_at_close integer,
      CONSTRAINT ranking_breakout_id_number_key UNIQUE (breakout_id, number),
      CONSTRAINT ranking_id_pk PRIMARY KEY (id),
      CONSTRAINT ranking_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES breakout (id, round_table_id)
    )`);
  await runner.query(`
    CREATE TABLE ranking_answer (
      ranking_id uuid NOT NULL,
      delegation_id uuid NOT NULL,
      topic_ids uuid[] NOT NULL,
      CONSTRAINT ranking_answer_ranking_id_delegation_id_pk PRIMARY KEY (ranking_id, delegation_id),
      CONSTRAINT ranking_answer_ranking_id_fk FOREIGN KEY (ranking_id) REFERENCES ranking (id),
      CONSTRAINT ranking_answer_delegation_id_fk FOREIGN KEY (delegation_id) REFERENCES delegation (id)
    )`);
}

async function createReports(runner: QueryRunner): Promise<void> {
  await runner.query(`
    CREATE TABLE priority_report (
      id uuid NOT NULL,
      round_table_id uuid NOT NULL,
      plenary_id uuid NOT NULL,
      breakout_id uuid NOT NULL,
      ranking_id uuid NOT NULL,
      is_current boolean NOT NULL,
      name text NOT NULL,
      name_translations jsonb NOT NULL,
      question text NOT NULL,
      question_translations jsonb NOT NULL,
      priority_count integer NOT NULL,
      answer_count integer NOT NULL,
      reported_at timestamptz NOT NULL DEFAULT now(),
      CONSTRAINT priority_report_ranking_id_key UNIQUE (ranking_id),
      CONSTRAINT priority_report_id_pk PRIMARY KEY (id),
      CONSTRAINT priority_report_plenary_id_fk FOREIGN KEY (plenary_id) REFERENCES round_table (id),
      CONSTRAINT priority_report_ranking_id_fk FOREIGN KEY (ranking_id) REFERENCES ranking (id),
      CONSTRAINT priority_report_breakout_id_round_table_id_fk FOREIGN KEY (breakout_id, round_table_id) REFERENCES breakout (id, round_table_id)
    )`);
  await runner.query("CREATE INDEX priority_report_plenary_id_idx ON priority_report (plenary_id)");
  await runner.query(
    "CREATE UNIQUE INDEX priority_report_one_current ON priority_report (breakout_id) WHERE is_current",
  );
  await runner.query(`
    CREATE TABLE arranged_row (
      id uuid NOT NULL,
      round_table_id uuid NOT NULL,
      title text NOT NULL,
      locale text,
      title_translations jsonb NOT NULL,
      theme_id uuid,
      CONSTRAINT arranged_row_id_pk PRIMARY KEY (id),
      CONSTRAINT arranged_row_round_table_id_fk FOREIGN KEY (round_table_id) REFERENCES round_table (id),
      CONSTRAINT arranged_row_theme_id_fk FOREIGN KEY (theme_id) REFERENCES theme (id)
    )`);
  await runner.query("CREATE INDEX arranged_row_round_table_id_idx ON arranged_row (round_table_id)");
  await runner.query(`
    CREATE TABLE reported_topic (
      id uuid NOT NULL,
      report_id uuid NOT NULL,
      position integer NOT NULL,
      topic_id uuid NOT NULL,
      title text NOT NULL,
      title_translations jsonb NOT NULL,
      rank integer NOT NULL,
      count integer NOT NULL,
      row_id uuid,
      CONSTRAINT reported_topic_row_id_report_id_key UNIQUE (row_id, report_id),
      CONSTRAINT reported_topic_report_id_position_key UNIQUE (report_id, position),
      CONSTRAINT reported_topic_id_pk PRIMARY KEY (id),
      CONSTRAINT reported_topic_report_id_fk FOREIGN KEY (report_id) REFERENCES priority_report (id),
      CONSTRAINT reported_topic_topic_id_fk FOREIGN KEY (topic_id) REFERENCES idea_topic (id),
      CONSTRAINT reported_topic_row_id_fk FOREIGN KEY (row_id) REFERENCES arranged_row (id) ON DELETE SET NULL
    )`);
}
