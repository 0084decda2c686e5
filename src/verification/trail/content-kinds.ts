import { ERASED_AMENDMENTS, ERASED_DRAFTS, ROUND_TABLES, TEXTS } from "./tables.js";

/** Something that people read, of which entries record a hash. In all SQL, `x` is the row of the table. */
export interface ContentKind {
  readonly kind: string;
  /** What the hash covers, for messages. */
  readonly covers: string;
  readonly table: string;
  /** The column with the id, unless it is `id`. */
  readonly key?: string;
  /** Selects the rows of a conference ($1). */
  readonly condition: string;
  /** The hash is the SHA-256 of the id and these values, as PostgreSQL prints them in a `jsonb` array. */
  readonly values: string;
  /** The id of the text to which it belongs, if any. */
  readonly text?: string;
  /** Whether later entries may record changes. Otherwise it stays as it was first recorded. */
  readonly canChange?: boolean;
  /** Part of the structure. The first record of the kind `conference` has all of it, and may repeat earlier records. */
  readonly isStructure?: boolean;
  /** The condition under which it is erased. Then texts.ts checks what stands in its place. */
  readonly isErased?: string;
}

const micros = (column: string): string => `(extract(epoch FROM ${column}) * 1000000)::bigint`;
const BALLOT = { table: "ballot", text: "x.recommendation_id", condition: `x.round_table_id IN ${ROUND_TABLES}` };
const ENDED_BALLOT = { ...BALLOT, condition: `${BALLOT.condition} AND x.state NOT IN ('OPEN', 'LOCKING')` };

const STRUCTURE = { condition: "x.conference_id = $1", canChange: true, isStructure: true };

export const CONTENT_KINDS: readonly ContentKind[] = [
  {
    ...STRUCTURE,
    kind: "conference",
    covers: "the code, titles, dates, languages, rules and regions",
    table: "conference",
    condition: "x.id = $1",
    values: `x.series_id, x.number, x.title, x.title_translations, x.theme, x.city, x.starts_on, x.ends_on, x.time_zone,
      x.working_languages, x.rule_set_id, x.requires_credentials, (SELECT code FROM series WHERE id = x.series_id),
      ARRAY(SELECT jsonb_build_array(id, code, names) FROM region WHERE conference_id = x.id ORDER BY id)`,
  },
  {
    ...STRUCTURE,
    kind: "seats",
    covers: "the seats, kind, region and titles",
    table: "round_table",
    values: `x.kind, x.region_id, x.code, x.title, x.title_translations,
      ARRAY(SELECT jsonb_build_array(id, delegation_id, delegation_kind, ${micros("began_at")}, ${micros("ended_at")})
            FROM seat WHERE round_table_id = x.id ORDER BY id)`,
  },
  {
    ...STRUCTURE,
    kind: "membership",
    covers: "the membership, region and bureau",
    table: "delegation",
    values: `x.conference_id, x.region_id, x.bureau, ${micros("x.withdrawn_at")}`,
  },
  {
    ...STRUCTURE,
    kind: "delegation",
    covers: "the country and names",
    table: "delegation",
    values: "x.kind, x.country_code, x.country_names, x.organisation",
  },
  {
    kind: "text",
    covers: "the symbol, titles, origins and current version",
    table: "recommendation",
    condition: `x.round_table_id IN ${ROUND_TABLES}`,
    values: `x.round_table_id, x.symbol, x.title, x.title_translations, x.current_version,
      ARRAY(SELECT jsonb_build_array(position, origin_id) FROM recommendation_origin WHERE recommendation_id = x.id ORDER BY position)`,
    text: "x.id",
    canChange: true,
    isErased: `x.id IN ${ERASED_DRAFTS}`,
  },
  {
    kind: "paragraphs",
    covers: "the paragraphs with their kinds and levels",
    table: "recommendation_version",
    condition: `x.recommendation_id IN ${TEXTS}`,
    values: `ARRAY(SELECT jsonb_build_array(paragraph_id, position, kind, level, place) FROM recommendation_paragraph WHERE version_id = x.id ORDER BY position),
      ARRAY(SELECT jsonb_build_array(paragraph_id, locale, text) FROM paragraph_text WHERE version_id = x.id ORDER BY paragraph_id, locale COLLATE "C")`,
    text: "x.recommendation_id",
    canChange: true,
    isErased: `x.recommendation_id IN ${ERASED_DRAFTS}`,
  },
  {
    kind: "amendment",
    covers: "the changes, their targets and the outcome",
    table: "amendment",
    condition: `x.recommendation_id IN ${TEXTS}`,
    values: `x.changes, x.amended_text, x.edits, x.place, x.after_paragraph_id, x.paragraph_kind,
      CASE WHEN x.settled_at IS NOT NULL THEN jsonb_build_array(x.state, x.base_version) END`,
    text: "x.recommendation_id",
    canChange: true,
    isErased: `x.recommendation_id IN ${ERASED_DRAFTS} OR x.id IN ${ERASED_AMENDMENTS}`,
  },
  {
    kind: "editorial",
    covers: "the quoted words, the level and the undoing",
    table: "editorial_correction",
    key: "version_id",
    condition: `x.recommendation_id IN ${TEXTS}`,
    values: `x.recommendation_id, x.version, x.paragraph_id, x.paragraph_number, x.former_words, x.words, x.level, ${micros("x.undone_at")}`,
    text: "x.recommendation_id",
    canChange: true,
    isErased: `x.recommendation_id IN ${ERASED_DRAFTS}`,
  },
  {
    ...BALLOT,
    kind: "question",
    covers: "the translated questions, subject, mover and rules",
    values: `x.question_translations, x.tally_visibility, x.subject, x.motion_id, x.motion_kind, x.motion_paragraph_ids, x.moved_by_id,
      (SELECT symbol FROM recommendation WHERE id = x.recommendation_id),
      (SELECT jsonb_build_array(code, version, rules) FROM rule_set WHERE id = x.rule_set_id),
      ARRAY(SELECT jsonb_build_array(paragraph_id, kind, level) FROM recommendation_paragraph WHERE version_id =
        (SELECT id FROM recommendation_version WHERE recommendation_id = x.recommendation_id AND number = x.version_number) ORDER BY position)`,
  },
  {
    ...ENDED_BALLOT,
    kind: "roll",
    covers: "the eligible countries, absences and objections",
    values: `${micros("x.closed_at")},
      ARRAY(SELECT jsonb_build_array(delegation_id, (SELECT country_code FROM delegation WHERE id = delegation_id),
          present_at_open, present_at_close, admitted_at IS NULL, absent_at IS NULL, has_voted)
        FROM ballot_eligibility WHERE ballot_id = x.id ORDER BY delegation_id),
      ARRAY(SELECT jsonb_build_array(delegation_id, reason) FROM consensus_objection WHERE ballot_id = x.id ORDER BY delegation_id)`,
  },
  {
    ...ENDED_BALLOT,
    kind: "result",
    covers: "the state, declaration and vote intentions",
    values: `x.state, ${micros("x.declared_at")},
      ARRAY(SELECT jsonb_build_array(delegation_id, choice, statement, ${micros("recorded_at")})
        FROM vote_intention WHERE ballot_id = x.id ORDER BY delegation_id)`,
    canChange: true,
  },
  {
    kind: "conclusions",
    covers: "the kinds and levels of the paragraphs",
    table: "conclusions",
    key: "conference_id",
    condition: "x.conference_id = $1 AND x.published_at IS NOT NULL",
    values: "x.paragraphs_hash",
  },
];
