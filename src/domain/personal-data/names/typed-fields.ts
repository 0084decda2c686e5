import type { AuditedContent } from "../../../event-log/audit-content.js";
import { CONFERENCE_CONTENT } from "../../conference/conference.audit.js";
import { DELEGATION_CONTENT } from "../../conference/delegations/delegation.audit.js";
import { ROUND_TABLE_CONTENT } from "../../round-table/round-table.audit.js";
import type { NameMentionKind } from "./name-mention.types.js";

/** The columns of a table into which people type. test/api/erase-name.test.ts fails for a text column that nobody has classified. */
export interface TypedFields {
  readonly table: string;
  readonly kind: keyof typeof NameMentionKind;
  /** Separated by spaces, like `key`. */
  readonly columns: string;
  /** The primary key, unless it is `id`. */
  readonly key?: string;
  /** SQL that selects the rows of a conference ($1), unless `conferenceRows()` has the right ones. */
  readonly rows?: string;
  /** SQL that leaves some of these rows out. */
  readonly only?: string;
  /** The content of the audit trail that has the columns, and the column with its id. */
  readonly content?: readonly [AuditedContent, string];
  /** The audit trail has a hash of the first column. The verifier accepts only `[erased]` for all of it, with a record. */
  readonly isProved?: boolean;
  /** A table, its counter, and the column here that has its id. Raising it refuses a form that still has the name. */
  readonly version?: readonly [table: string, counter: string, column: string];
}

const TITLES = "title title_translations";
const PROGRAMME = ["conference", "programme_version", "conference_id"] as const;
const CONSULTATION = ["consultation", "version", "consultation_id"] as const;
const IS_PUBLISHED = "EXISTS (SELECT FROM conclusions WHERE conference_id = $1 AND published_at IS NOT NULL)";
const OF_TYPED_SUBJECT = `subject_id IN (${["agenda_item", "breakout", "idea_topic", "poll", "straw_poll"]
  .map((table) => `SELECT id FROM ${table} WHERE round_table_id = x.round_table_id`)
  .join(" UNION ALL ")})`;

const SET_UP: readonly TypedFields[] = [
  {
    table: "conference",
    kind: "CONFERENCE",
    columns: `${TITLES} theme city organisation_names series_title conclusions_titles`,
    content: [CONFERENCE_CONTENT, "id"],
  },
  {
    table: "series",
    kind: "CONFERENCE",
    columns: "title",
    // A series has the title of its last edition.
    rows: "(SELECT id FROM conference WHERE series_id = x.id ORDER BY number DESC LIMIT 1) = $1",
  },
  { table: "former_venue", kind: "CONFERENCE", columns: "city", isProved: true },
  {
    table: "rule_set",
    kind: "RULES",
    columns: "title citation rules",
    rows: "id = (SELECT rule_set_id FROM conference WHERE id = $1)",
  },
  { table: "region", kind: "REGION", columns: "names", content: [CONFERENCE_CONTENT, "conference_id"] },
  {
    table: "delegation",
    kind: "DELEGATION",
    columns: "organisation country_names bureau",
    content: [DELEGATION_CONTENT, "id"],
  },
  { table: "round_table", kind: "ROUND_TABLE", columns: TITLES, content: [ROUND_TABLE_CONTENT, "id"] },
  { table: "api_token", kind: "API_TOKEN", columns: "name" },
];

const IN_PROGRAMME: readonly TypedFields[] = [
  {
    table: "agenda_item",
    kind: "AGENDA_ITEM",
    columns: TITLES,
    version: ["round_table", "agenda_version", "round_table_id"],
  },
  { table: "sitting", kind: "SITTING", columns: `${TITLES} room`, version: PROGRAMME },
  {
    table: "presentation",
    kind: "PRESENTATION",
    columns: "abstract abstract_translations",
    version: ["presentation", "version", "id"],
  },
  {
    table: "presentation_speaker",
    kind: "SPEAKER",
    columns: "name office",
    version: ["presentation", "version", "presentation_id"],
  },
  { table: "consultation", kind: "CONSULTATION", columns: TITLES, version: ["consultation", "version", "id"] },
  {
    table: "consultation_question",
    kind: "CONSULTATION",
    columns: "text text_translations options",
    key: "consultation_id number",
    version: CONSULTATION,
  },
  { table: "theme", kind: "CONSULTATION", columns: TITLES, version: CONSULTATION },
  {
    table: "answer_part",
    kind: "CONSULTATION",
    columns: "text",
    // The secretariat may not read any other.
    only: `answer_id IN (SELECT a.id FROM bureau_answer a JOIN consultation c ON c.id = a.consultation_id
      WHERE c.conference_id = $1 AND a.submitted_at IS NOT NULL AND c.opened_at IS NOT NULL
        AND (c.closes_at <= clock_timestamp() OR c.published_at IS NOT NULL))`,
  },
  { table: "announcement", kind: "MESSAGE", columns: "texts" },
  { table: "mail", kind: "MESSAGE", columns: "note", key: "participation_id kind" },
];

const IN_SITTINGS: readonly TypedFields[] = [
  { table: "poll", kind: "POLL", columns: "question options results" },
  { table: "straw_poll", kind: "POLL", columns: "own_question own_options corrected_question corrected_options" },
  { table: "breakout", kind: "BREAKOUT", columns: TITLES },
  { table: "idea_topic", kind: "BREAKOUT", columns: TITLES },
  { table: "priority_report", kind: "BREAKOUT", columns: "name name_translations question question_translations" },
  { table: "reported_topic", kind: "BREAKOUT", columns: `${TITLES} machine_titles`, isProved: true },
  { table: "arranged_row", kind: "BREAKOUT", columns: TITLES },
  { table: "summary_note", kind: "NOTE", columns: "text", key: "section_id locale" },
  { table: "audience_question", kind: "NOTE", columns: "reason" },
  { table: "proposal", kind: "NOTE", columns: "reason" },
  {
    table: "conclusion_preamble",
    kind: "NOTE",
    columns: "text",
    key: "conference_id locale",
    only: `NOT ${IS_PUBLISHED}`,
  },
  { table: "action", kind: "FOLLOW_UP", columns: "text agency" },
  { table: "progress_report", kind: "FOLLOW_UP", columns: "text", key: "action_id number" },
  {
    table: "translation",
    kind: "TRANSLATION",
    columns: "text original",
    key: "subject_id part locale is_by_machine",
    only: OF_TYPED_SUBJECT,
  },
  {
    table: "translation_job",
    kind: "TRANSLATION",
    columns: "original",
    key: "subject_id part locale",
    only: OF_TYPED_SUBJECT,
  },
];

/** A text that `eraseText` refuses. */
const isDecided = (id: string): string => `${id} IN (
  SELECT id FROM recommendation r WHERE state NOT IN ('DRAFT', 'PROPOSED', 'WITHDRAWN')
    OR EXISTS (SELECT FROM ballot WHERE recommendation_id = r.id))`;

/** Triggers and hashes keep these, so the name is only shown. */
const IN_RECORD: readonly Omit<TypedFields, "kind">[] = [
  { table: "conference", columns: "conclusions_title" },
  { table: "conference", columns: "title", only: `conclusions_title IS NULL AND ${IS_PUBLISHED}` },
  { table: "conclusion_preamble", columns: "text", key: "conference_id locale", only: IS_PUBLISHED },
  { table: "recommendation", columns: TITLES, only: isDecided("id") },
  {
    table: "recommendation_text",
    columns: "text",
    key: "version_id locale",
    only: `version_id IN (SELECT v.id FROM recommendation_version v JOIN recommendation t
      ON (t.id, t.current_version) = (v.recommendation_id, v.number) WHERE ${isDecided("t.id")})`,
  },
  { table: "late_translation", columns: "words", key: "version_id locale" },
  { table: "corrigendum", columns: "reason changes" },
  { table: "ballot", columns: "question question_translations cancel_reason" },
  { table: "decision", columns: "citation", key: "ballot_id" },
  { table: "annulment", columns: "reason", key: "ballot_id number" },
  { table: "consensus_objection", columns: "reason", key: "ballot_id delegation_id" },
  { table: "consensus_reservation", columns: "statement" },
  { table: "vote_intention", columns: "statement", key: "ballot_id delegation_id" },
  { table: "amendment", columns: "reason" },
  { table: "intervention", columns: "ruling" },
  { table: "credential_decision", columns: "reason" },
  { table: "voting_right_record", columns: "reason" },
  { table: "roll_call_answer", columns: "note", key: "roll_call_id delegation_id" },
];

export const TYPED_FIELDS: readonly TypedFields[] = [
  ...SET_UP,
  ...IN_PROGRAMME,
  ...IN_SITTINGS,
  ...IN_RECORD.map((fields): TypedFields => ({ ...fields, kind: "RECORD" })),
];
