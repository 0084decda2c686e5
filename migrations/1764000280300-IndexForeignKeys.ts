import type { MigrationInterface, QueryRunner } from "typeorm";

/** Without these indexes, deleting a conference reads whole tables once for each of its people, delegations and texts. */
export class IndexForeignKeys1764000280300 implements MigrationInterface {
  name = "IndexForeignKeys1764000280300";
  transaction = false;

  async up(runner: QueryRunner): Promise<void> {
    // An attempt can be interrupted at any index. The next one keeps those that are complete.
    const valid: { name: string }[] = await runner.query(
      "SELECT indexrelid::regclass::text AS name FROM pg_index WHERE indisvalid",
    );
    for (const { name, on } of INDEXES) {
      if (valid.some((one) => one.name === name)) continue;
      await runner.query(`DROP INDEX CONCURRENTLY IF EXISTS ${name}`);
      await runner.query(`CREATE INDEX CONCURRENTLY ${name} ON ${on}`);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const { name } of INDEXES) await runner.query(`DROP INDEX ${name}`);
  }
}

const COLUMNS: Readonly<Record<string, readonly string[]>> = {
  access_code: ["created_by"],
  amendment: ["proposed_by_id", "submitted_by_id"],
  amendment_acceptance: ["accepted_by_id", "delegation_id"],
  amendment_position: ["delegation_id"],
  amendment_text: ["filed_by_id"],
  announcement: ["round_table_id"],
  annulment: ["confirmed_by_id", "proposed_by_id"],
  answer_part: ["consultation_id"],
  arranged_row: ["theme_id"],
  ballot: ["amendment_id", "closed_by_id", "opened_by_id", "previous_round_id", "recommendation_id", "rule_set_id"],
  ballot_call: ["called_by_id"],
  ballot_eligibility: ["admitted_by_id", "delegation_id", "marked_by_id"],
  chair_record: ["participation_id", "recorded_by_id"],
  conclusions: ["arranged_by_id", "published_by_id"],
  consensus_objection: ["delegate_id"],
  credential_decision: ["decided_by_id"],
  idea: ["delegation_id"],
  idea_support: ["delegation_id"],
  idea_topic: ["merged_into_id"],
  idea_wording: ["author_id"],
  intervention: ["ballot_id", "interrupted_id", "recommendation_id"],
  notice: ["amendment_id", "recommendation_id"],
  paragraph_origin: ["origin_version_id"],
  personal_data_record: ["recorded_by_id"],
  poll_answer: ["participation_id"],
  presence_record: ["delegate_id", "recorded_by"],
  priority_report: ["breakout_id"],
  private_draft: ["agenda_item_id", "delegation_id", "recommendation_id", "topic_id"],
  private_draft_version: ["saved_by_id"],
  ranking_answer: ["delegation_id"],
  read_in: ["ballot_id", "confirmed_by_id", "delegate_id", "proposed_by_id"],
  recommendation: ["entered_for_id", "submitted_by_id"],
  recommendation_origin: ["by_id"],
  recommendation_text: ["filed_by_id"],
  recommendation_version: ["created_by_id"],
  reported_topic: ["topic_id"],
  roll_call: ["called_by_id"],
  roll_call_answer: ["delegation_id"],
  sponsorship: ["sponsored_by_id"],
  straw_poll: ["version_id"],
  straw_poll_answer: ["delegation_id"],
  summary_note: ["round_table_id", "saved_by_id"],
  vote: ["delegate_id"],
  vote_intention: ["delegate_id"],
  vote_record: ["participation_id"],
  voting_right_record: ["decided_by_id"],
  webhook: ["creator_id"],
};

const INDEXES = Object.entries(COLUMNS).flatMap(([table, columns]) =>
  columns.map((column) => ({ name: `${table}_${column}_idx`, on: `${table} (${column})` })),
);
