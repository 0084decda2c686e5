import { readFileSync } from "node:fs";

/**
 * The columns of the tables from which the conclusions and result sheets are made. A change of a `proved` one is
 * reported, and a change of an `unread` one changes no file. The others are in PRESENTATION.
 */
export const COLUMNS: Record<string, { proved?: string; unread?: string }> = {
  series: { proved: "id code", unread: "title" },
  conference: {
    proved: `id series_id number title title_translations conclusions_title theme city starts_on ends_on time_zone
      working_languages rule_set_id requires_credentials`,
    unread: `state officials_attended countries_attended is_demo programme_version dates_changed_at
      is_structure_audited conclusions_titles source_id`,
  },
  emblem: {},
  former_venue: { proved: "id conference_id city starts_on ends_on time_zone replaced_at" },
  rule_set: { proved: "id code version rules", unread: "series_id title citation" },
  round_table: {
    proved: "id conference_id kind region_id code title title_translations",
    unread: "position state last_recommendation presiding_id resumes_at closed_at agenda_version split_item_id",
  },
  delegation: {
    proved: "id conference_id country_code organisation kind country_names region_id bureau withdrawn_at",
    unread: "credentials voting_suspended position conclusions_region_id",
  },
  recommendation: {
    proved: "id round_table_id symbol title title_translations current_version entered_for_id",
    unread:
      "agenda_item_id number state proposed_by_id submitted_by_id proposed_at removed_at topic_id disowned_at outdated_titles",
  },
  recommendation_origin: { proved: "recommendation_id origin_id position", unread: "relation at by_id" },
  recommendation_version: {
    proved: "id recommendation_id number title original_locale hash created_at created_by_id",
    unread: "meant_targets corrections",
  },
  recommendation_text: { proved: "version_id locale text conformity filed_by_id" },
  recommendation_paragraph: { proved: "version_id paragraph_id position kind level place" },
  paragraph_text: { proved: "version_id paragraph_id locale text" },
  amendment: {
    proved: `id recommendation_id round_table_id number kind paragraph_id after_paragraph_id place paragraph_kind text
      amended_text parent_id state proposed_by_id submitted_by_id proposed_at edits changes base_version`,
    unread: "reason settled_at alternatives before_adoption cited is_entered_by_staff",
  },
  ballot: {
    proved: `id round_table_id recommendation_id version_number version_hash question question_translations mode majority
      majority_name tally_visibility state rule_set_id members present_at_open quorum_base opened_at opened_by_id closed_at
      declared_at supersedes_id amendment_id subject_hash subject round previous_round_id motion_id motion_kind
      motion_paragraph_ids moved_by_id`,
    unread: "closes_at closed_by_id cancel_reason locking_at warnings closes_at_before_countdown",
  },
  ballot_eligibility: {
    proved: "ballot_id delegation_id present_at_open present_at_close admitted_at absent_at has_voted",
    unread: "call_order admitted_by_id marked_by_id mark_key",
  },
  vote: { proved: "ballot_id delegation_id choice cast_at delegate_id source" },
  consensus_objection: { proved: "ballot_id delegation_id reason", unread: "delegate_id recorded_at" },
  consensus_reservation: { proved: "id ballot_id delegation_id number delegate_id statement recorded_at" },
  spoken_entry: { proved: "id round_table_id delegation_id kind subject_id state entered_by_id entered_at" },
  vote_intention: { proved: "ballot_id delegation_id choice statement recorded_at", unread: "delegate_id" },
  decision: {
    proved: `ballot_id outcome majority votes_for votes_against abstentions members eligible present_at_open present_at_close
      quorum threshold margin explanation citation decided_at objections quorum_base proof_hash roll_hash papers
      counting_version`,
  },
  corrigendum: {
    proved: "id recommendation_id version_id locale reason changes origin_id proposed_by_id proposed_as proposed_at",
  },
  corrigendum_outcome: {
    proved: "corrigendum_id recommendation_id state number is_left_behind settled_by_id settled_at",
  },
  late_translation: { proved: "version_id locale words is_checked filed_by_id filed_at" },
  conclusions: {
    proved: "conference_id version published_at published_by_id hash paragraphs_hash",
    unread: "arranged_by_id arranged_at",
  },
  conclusion_item: { proved: "conference_id position recommendation_id" },
  conclusion_preamble: { proved: "conference_id locale text" },
};

/** These tables decide only who may download a file. */
export const ACCESS_TABLES = ["participation", "appointment", "delegate", "seat", "hall_screen"];

/** Another row in these tables belongs to no file of the conference. */
export const CONTAINERS = ["series", "conference", "rule_set", "round_table", "conclusions"];

const page = readFileSync(new URL("../../../docs/trust/audit.md", import.meta.url), "utf8");
const rows = page
  .split("### Only presentation")[1]!
  .split("\n#")[0]!
  .match(/^\| `.*/gm)!;

/** The documented columns that nothing proves, by table. */
export const PRESENTATION: Record<string, string[]> = Object.fromEntries(
  rows.map((row) => {
    const [table, ...columns] = row.match(/(?<=`)\w+(?=`)/g)!;
    return [table, columns];
  }),
);

export const namesIn = (list = ""): string[] => list.match(/\w+/g) ?? [];
