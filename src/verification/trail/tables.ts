import { sha256 } from "./canonical.js";

export type Query = (sql: string, parameters: readonly unknown[]) => Promise<unknown[]>;

/** A table whose rows the audit trail records. */
export interface AuditedTable {
  readonly name: string;
  /** The table name in the entries, if it is different. */
  readonly recordedAs?: string;
  /** Columns of the primary key. A `#` marks a number. */
  readonly key: readonly string[];
  /** The columns that are compared. */
  readonly columns: readonly string[];
  /** Those columns that the entries contain only as a salted hash. */
  readonly hidden?: readonly string[];
  /** SQL condition that selects the rows of a conference ($1). */
  readonly condition: string;
  /** Rows may be replaced, so only the newest entry for a row is compared. */
  readonly onlyLatest?: boolean;
  /** Recognises the newest entry for a row that several topics record, because their order is not fixed. */
  readonly isFinal?: (row: { readonly [column: string]: unknown }) => boolean;
  /** Names of columns in the entries, if they are different. */
  readonly entryNames?: { readonly [column: string]: string };
  /** `when`: SQL condition under which a row must be erased. `values`: what its columns have then, unless they are null. */
  readonly erasure?: { readonly when: string; readonly values: { readonly [column: string]: string | null } };
}

const split = (text: string): string[] => text.split(" ");
export const ROUND_TABLES = "(SELECT id FROM round_table WHERE conference_id = $1)";
const BALLOTS = `(SELECT id FROM ballot WHERE round_table_id IN ${ROUND_TABLES})`;
export const TEXTS = `(SELECT id FROM recommendation WHERE round_table_id IN ${ROUND_TABLES})`;

/** For `personal_data_record`: people can ask for an erasure after the end of the audit trail, which cannot record it. */
export const IS_AFTER_CLOSING = `
  (SELECT kind FROM trail_entry WHERE scope_id = $1 ORDER BY number DESC LIMIT 1) IS NOT DISTINCT FROM 'TRAIL_CLOSED'
  AND id::text NOT IN (
    SELECT coalesce(content::jsonb #>> '{body,recordId}', '') FROM trail_entry
    WHERE scope_id = $1 AND kind IN ('NAME_CORRECTED', 'PERSON_ANONYMISED', 'TEXT_ERASED'))`;
export const ERASED = "[erased]";
const recorded = (kind: string): string =>
  `SELECT subject_id FROM personal_data_record WHERE conference_id = $1 AND kind = '${kind}'`;
/** No record excuses a change of a text that had a ballot. */
export const ERASED_DRAFTS = `(${recorded("DRAFT_ERASED")} AND NOT EXISTS (SELECT FROM ballot WHERE recommendation_id = subject_id))`;
/** Nor of an amendment that had one, or that has changed a text or an amendment which is not erased. */
const ERASED_WITHOUT_BALLOT = `(${recorded("AMENDMENT_ERASED")} AND NOT EXISTS (SELECT FROM ballot WHERE amendment_id = subject_id))`;
export const ERASED_AMENDMENTS = `(SELECT id FROM amendment WHERE id IN ${ERASED_WITHOUT_BALLOT}
  AND (state NOT IN ('ADOPTED', 'ACCEPTED_BY_SPONSORS') OR parent_id IN ${ERASED_WITHOUT_BALLOT}))`;
const HAS_ERASED_NAME = `id IN (${recorded("NAME_ERASED")})`;
const IS_ERASED_COMMENT = `id IN (${recorded("COMMENT_ERASED")}) OR recommendation_id IN ${ERASED_DRAFTS}`;

export const TABLES: readonly AuditedTable[] = [
  {
    name: "ballot",
    key: ["id"],
    columns: split(
      "id round_table_id recommendation_id amendment_id version_number version_hash subject_hash question mode majority rule_set_id members quorum_base present_at_open opened_at opened_by_id supersedes_id majority_name round previous_round_id",
    ),
    condition: `round_table_id IN ${ROUND_TABLES}`,
  },
  {
    name: "decision",
    key: ["ballot_id"],
    columns: split(
      "ballot_id outcome majority votes_for votes_against abstentions papers objections members eligible quorum_base present_at_open present_at_close quorum threshold margin explanation citation proof_hash roll_hash decided_at counting_version",
    ),
    condition: `ballot_id IN ${BALLOTS}`,
  },
  {
    name: "agreement",
    key: ["ballot_id"],
    columns: split("ballot_id wording_hash"),
    condition: `ballot_id IN ${BALLOTS}`,
  },
  {
    name: "consensus_reservation",
    key: ["id"],
    columns: split("id ballot_id delegation_id number delegate_id statement recorded_at"),
    hidden: ["statement"],
    condition: `ballot_id IN ${BALLOTS}`,
  },
  {
    name: "spoken_entry",
    key: ["id"],
    columns: split("id round_table_id delegation_id kind subject_id state entered_by_id entered_at"),
    // Pages find an entry by its subject and delegation, whatever round table it names.
    condition: "delegation_id IN (SELECT id FROM delegation WHERE conference_id = $1)",
    onlyLatest: true,
    isFinal: ({ state }) => state !== "CURRENT",
  },
  {
    name: "vote_record",
    key: ["ballot_id", "delegation_id", "#number"],
    columns: split("ballot_id delegation_id number choice at participation_id source"),
    condition: `ballot_id IN ${BALLOTS}`,
  },
  {
    name: "vote",
    recordedAs: "vote_record",
    key: ["ballot_id", "delegation_id"],
    columns: split("ballot_id delegation_id choice cast_at delegate_id source"),
    condition: `ballot_id IN ${BALLOTS}`,
    onlyLatest: true,
    entryNames: { cast_at: "at" },
  },
  {
    name: "recommendation",
    key: ["id"],
    columns: split("id entered_for_id submitted_by_id"),
    condition: `round_table_id IN ${ROUND_TABLES} AND entered_for_id IS NOT NULL`,
  },
  {
    name: "recommendation_version",
    key: ["id"],
    columns: split("id recommendation_id number title original_locale hash created_at created_by_id"),
    condition: `recommendation_id IN ${TEXTS}`,
    erasure: { when: `recommendation_id IN ${ERASED_DRAFTS}`, values: { title: ERASED } },
  },
  {
    name: "recommendation_text",
    key: ["version_id", "locale"],
    columns: [
      ...split("version_id locale conformity filed_by_id"),
      "encode(sha256(convert_to(text, 'UTF8')), 'hex') AS text_hash",
    ],
    condition: `version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id IN ${TEXTS})`,
    onlyLatest: true,
    erasure: {
      when: `version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id IN ${ERASED_DRAFTS})`,
      values: { text_hash: sha256(ERASED) },
    },
  },
  {
    name: "amendment",
    key: ["id"],
    columns: [
      ...split("id recommendation_id round_table_id number kind paragraph_id parent_id"),
      ...split("proposed_by_id submitted_by_id proposed_at"),
      "encode(sha256(convert_to(text, 'UTF8')), 'hex') AS text_hash",
    ],
    condition: `round_table_id IN ${ROUND_TABLES}`,
    erasure: {
      when: `recommendation_id IN ${ERASED_DRAFTS} OR id IN ${ERASED_AMENDMENTS}`,
      values: { text_hash: sha256(ERASED) },
    },
  },
  {
    name: "proposal",
    key: ["id"],
    columns: split("id recommendation_id paragraph_id locale text proposed_by_id submitted_by_id proposed_at"),
    hidden: ["text"],
    condition: `recommendation_id IN ${TEXTS}`,
    erasure: {
      when: `recommendation_id IN ${ERASED_DRAFTS} OR id IN (${recorded("AMENDMENT_ERASED")})`,
      values: { text: ERASED },
    },
  },
  {
    name: "corrigendum",
    key: ["id"],
    columns: [
      ...split("id recommendation_id version_id locale reason origin_id proposed_by_id proposed_as proposed_at"),
      "encode(sha256(convert_to(changes::text, 'UTF8')), 'hex') AS changes_hash",
    ],
    hidden: ["reason"],
    condition: `recommendation_id IN ${TEXTS}`,
  },
  {
    name: "corrigendum_outcome",
    key: ["corrigendum_id"],
    columns: split("corrigendum_id recommendation_id state number is_left_behind settled_by_id settled_at"),
    // Pages find an outcome by its corrigendum, whatever text it names.
    condition: `(recommendation_id IN ${TEXTS} OR corrigendum_id IN (SELECT id FROM corrigendum WHERE recommendation_id IN ${TEXTS}))`,
  },
  {
    name: "late_translation",
    key: ["version_id", "locale"],
    columns: [
      ...split("version_id locale is_checked filed_by_id filed_at"),
      "encode(sha256(convert_to(words::text, 'UTF8')), 'hex') AS words_hash",
    ],
    condition: `version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id IN ${TEXTS})`,
    onlyLatest: true,
  },
  {
    name: "credential_decision",
    key: ["id"],
    columns: split("id delegation_id number before decision reason decided_by_id at"),
    hidden: ["reason"],
    condition: "conference_id = $1",
  },
  {
    name: "voting_right_record",
    key: ["id"],
    columns: split("id delegation_id number reason decided_by_id at"),
    hidden: ["reason"],
    condition: "conference_id = $1",
  },
  {
    name: "comment",
    key: ["id"],
    columns: split("id recommendation_id parent_id author_id body audience posted_at paragraph_id quote"),
    hidden: ["body", "paragraph_id", "quote"],
    condition: `round_table_id IN ${ROUND_TABLES}`,
    erasure: { when: IS_ERASED_COMMENT, values: { body: ERASED, quote: null } },
  },
  {
    name: "comment_edit",
    key: ["id"],
    columns: split("id comment_id number body edited_at"),
    hidden: ["body"],
    condition: `comment_id IN (SELECT id FROM comment WHERE round_table_id IN ${ROUND_TABLES})`,
    erasure: { when: `comment_id IN (SELECT id FROM comment WHERE ${IS_ERASED_COMMENT})`, values: { body: ERASED } },
  },
  {
    name: "audience_question",
    key: ["id"],
    columns: split("id presentation_id text asked_at"),
    hidden: ["text"],
    condition: `round_table_id IN ${ROUND_TABLES}`,
    erasure: { when: `id IN (${recorded("QUESTION_ERASED")})`, values: { text: ERASED } },
  },
  {
    name: "idea",
    key: ["id"],
    columns: split("id breakout_id delegation_id is_entered_by_staff posted_at"),
    condition: `round_table_id IN ${ROUND_TABLES}`,
  },
  {
    name: "idea_wording",
    key: ["id"],
    columns: split("id idea_id number kind body locale author_id written_at"),
    hidden: ["body"],
    condition: `idea_id IN (SELECT id FROM idea WHERE round_table_id IN ${ROUND_TABLES})`,
    erasure: { when: `idea_id IN (${recorded("IDEA_ERASED")})`, values: { body: ERASED } },
  },
  {
    name: "reported_topic",
    key: ["id"],
    columns: split("id report_id topic_id title rank count"),
    hidden: ["title"],
    condition: `report_id IN (SELECT id FROM priority_report WHERE round_table_id IN ${ROUND_TABLES})`,
    erasure: {
      when: `topic_id IN (SELECT id FROM idea_topic WHERE idea_id IN (${recorded("IDEA_ERASED")})) OR ${HAS_ERASED_NAME}`,
      values: { title: ERASED },
    },
  },
  {
    name: "conclusions",
    key: ["conference_id"],
    columns: split("conference_id version published_at published_by_id hash"),
    condition: "conference_id = $1 AND published_at IS NOT NULL",
  },
  {
    name: "former_venue",
    key: ["id"],
    columns: split("id conference_id city starts_on ends_on time_zone replaced_at"),
    hidden: ["city"],
    condition: "conference_id = $1",
    erasure: { when: HAS_ERASED_NAME, values: { city: ERASED } },
  },
  {
    name: "personal_data_record",
    key: ["id"],
    columns: split("id kind subject_id recorded_by_id recorded_at renewed_hashes"),
    condition: `conference_id = $1 AND NOT (${IS_AFTER_CLOSING})`,
  },
];
