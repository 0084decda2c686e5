import { AGREEMENT_COLUMNS, type AgreementRows } from "./agreement.js";
import type { Value } from "./canonical.js";
import type { MajorityRow, QuorumRow } from "./formulas.js";
import { MOTION, type MotionRow } from "./motion-rows.js";

/** Runs one SQL statement and returns its rows. */
export type Query = (sql: string, parameters: readonly unknown[]) => Promise<unknown[]>;

/** Microseconds since 1970. JavaScript numbers are exact for these until the year 2255. */
type Moment = number;

/** A delegation on the list of eligible delegations. */
export interface RollRow {
  readonly delegation: string;
  readonly presentAtOpen: boolean;
  readonly presentAtClose: boolean | null;
  readonly admittedAt: Moment | null;
  /** When a roll-call vote passed over the delegation as absent; null if it did not. */
  readonly absentAt: Moment | null;
  /** Whether the delegation voted in a secret ballot. */
  readonly voted: boolean;
}

/** A vote, an objection or a call of a delegation. */
export interface DatedRow {
  readonly delegation: string;
  readonly at: Moment;
}

export interface CallRow extends DatedRow {
  readonly number: number;
}

export interface VoteRow extends DatedRow {
  readonly choice: string;
  readonly source: string;
}

export interface RecordRow extends VoteRow {
  readonly number: number;
}

export interface DecisionRow {
  readonly outcome: string;
  readonly majority: string;
  /** Null if the counts of a secret ballot were withheld; then threshold and margin are null as well. */
  readonly for: number | null;
  readonly against: number | null;
  readonly abstain: number | null;
  /** Number of votes in a secret ballot; null in other modes. */
  readonly papers: number | null;
  readonly objections: number;
  readonly members: number;
  readonly eligible: number;
  readonly quorumBase: number | null;
  readonly presentAtOpen: number;
  readonly presentAtClose: number;
  readonly quorum: number;
  readonly threshold: number | null;
  readonly margin: number | null;
  readonly proofHash: string | null;
  readonly rollHash: string | null;
  /** 1 in old decisions, which were counted by other rules. */
  readonly countingVersion: number;
  readonly decidedAt: Moment;
}

export interface AmendmentRow {
  /** The values of an amendment that never change. */
  readonly fixed: { readonly [key: string]: Value };
  readonly hasPlace: boolean;
  /**
   * All texts from which its words can come: its own, those of the amendments to it and of the one that it amends, and
   * the paragraph up to the version of the ballot.
   */
  readonly texts: readonly string[];
  /** The paragraph in the version that its adoption created; null if it was not adopted or amends another amendment. */
  readonly result: { readonly text: string | null } | null;
  /** Only if the ballot lists changes: the paragraphs of that version in order, and its title with the id of the text. */
  readonly version: readonly { readonly id: string; readonly text: string }[] | null;
}

/** What the recount needs of a rule set. Old rule sets define no majorities and no further rounds. */
export interface RuleSetRow {
  readonly code: string;
  readonly version: number;
  readonly quorum: QuorumRow;
  readonly majorities: readonly MajorityRow[] | null;
  readonly rounds: { readonly maximum: number; readonly after: readonly string[] } | null;
}

export interface PreviousRoundRow {
  readonly round: number;
  readonly isSameQuestion: boolean;
  readonly majority: string;
  readonly outcome: string | null;
  /** Null if the counts of a secret ballot were withheld. */
  readonly for: number | null;
  readonly against: number | null;
}

/** A ballot with all its rows, read at one moment. */
export interface BallotRow extends AgreementRows {
  readonly id: string;
  readonly conferenceId: string;
  readonly roundTableId: string;
  readonly symbol: string;
  readonly question: string;
  readonly mode: string;
  readonly majority: string;
  /** The name of a majority that the rule set defines; null for a standard majority. */
  readonly majorityName: string | null;
  readonly round: number;
  /** The ballot of the round before; null in the first round. */
  readonly previousRound: PreviousRoundRow | null;
  readonly state: string;
  readonly members: number;
  readonly presentAtOpen: number;
  readonly openedAt: Moment;
  readonly closesAt: Moment | null;
  readonly closedAt: Moment | null;
  /** ISO 8601, UTC, milliseconds. */
  readonly closed: string | null;
  readonly versionHash: string;
  readonly version: { readonly hash: string; readonly locale: string; readonly title: string };
  readonly text: string | null;
  /** Hash of everything that is voted on; null in old ballots. */
  readonly subjectHash: string | null;
  /** What was voted on, as it was at the opening, in canonical JSON. */
  readonly subject: string | null;
  /** The language versions that are conformed now. */
  readonly texts: readonly { readonly locale: string; readonly text: string }[];
  /** The amendment that is voted on; null if the ballot is on the whole text. */
  readonly amendment: AmendmentRow | null;
  /** The motion that is voted on; null in other ballots. */
  readonly motion: MotionRow | null;
  readonly ruleSet: RuleSetRow;
  readonly decision: DecisionRow | null;
  readonly isAnnulled: boolean;
  readonly roll: readonly RollRow[];
  readonly votes: readonly VoteRow[];
  readonly records: readonly RecordRow[];
  readonly objections: readonly DatedRow[];
  readonly calls: readonly CallRow[];
  /** Number of sealed papers that are still stored. Must be 0 after the close. */
  readonly papersLeft: number;
  /** The confirmed read-in votes, with the time at which they were entered. */
  readonly readIns: readonly (DatedRow & { readonly choice: string })[];
}

/** The seat of a member, with all check-ins (odd numbers) and check-outs (even numbers) of its delegates. */
export interface SeatRow {
  readonly roundTableId: string;
  readonly delegation: string;
  /** Null if the round table was created with it. */
  readonly beganAt: Moment | null;
  readonly endedAt: Moment | null;
  readonly records: readonly { readonly delegate: string; readonly number: number; readonly at: Moment }[];
}

const micros = (column: string): string => `(extract(epoch FROM ${column}) * 1000000)::bigint`;

const rowsOf = (table: string, fields: Readonly<Record<string, string>>, where = ""): string => {
  const members = Object.entries(fields).map(([name, column]) => `'${name}', ${column}`);
  return `coalesce((SELECT json_agg(json_build_object(${members.join(", ")})) FROM ${table} x WHERE x.ballot_id = b.id ${where}), '[]')`;
};

const DECISION = `(SELECT json_build_object(
  'outcome', d.outcome, 'majority', d.majority, 'for', d.votes_for, 'against', d.votes_against, 'abstain', d.abstentions, 'papers', d.papers,
  'objections', d.objections, 'members', d.members, 'eligible', d.eligible, 'quorumBase', d.quorum_base,
  'presentAtOpen', d.present_at_open, 'presentAtClose', d.present_at_close, 'quorum', d.quorum, 'threshold', d.threshold,
  'margin', d.margin, 'proofHash', d.proof_hash, 'rollHash', d.roll_hash, 'countingVersion', d.counting_version, 'decidedAt', ${micros("d.decided_at")})
  FROM decision d WHERE d.ballot_id = b.id)`;

// A single statement, so that the ballot and all its rows come from the same snapshot.
const BALLOTS = `
  SELECT b.id, t.conference_id AS "conferenceId", b.round_table_id AS "roundTableId", r.symbol, b.question, b.mode, b.majority, b.majority_name AS "majorityName", b.round, b.state, b.members,
    b.present_at_open AS "presentAtOpen", ${micros("b.opened_at")}::float8 AS "openedAt",
    ${micros("b.closes_at")}::float8 AS "closesAt", ${micros("b.closed_at")}::float8 AS "closedAt",
    to_char(b.closed_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS closed, b.version_hash AS "versionHash",
    json_build_object('hash', v.hash, 'locale', v.original_locale, 'title', v.title) AS version,
    (SELECT x.text FROM recommendation_text x WHERE x.version_id = v.id AND x.locale = v.original_locale) AS text,
    b.subject_hash AS "subjectHash", b.subject,
    coalesce((SELECT json_agg(json_build_object('locale', x.locale, 'text', x.text))
      FROM recommendation_text x WHERE x.version_id = v.id AND x.conformity <> 'DRAFT'), '[]') AS texts,
    (SELECT json_build_object('hasPlace', a.place IS NOT NULL, 'fixed', json_build_object(
         'kind', a.kind, 'paragraphId', a.paragraph_id, 'paragraphKind', a.paragraph_kind, 'parentId', a.parent_id),
       'texts', ARRAY(
         SELECT x.text FROM amendment x
         WHERE x.text IS NOT NULL AND (a.id IN (x.id, x.parent_id) OR a.parent_id IN (x.id, x.parent_id))
         UNION ALL SELECT p.text FROM recommendation_version w JOIN paragraph_text p ON p.version_id = w.id AND p.locale = w.original_locale
         WHERE w.recommendation_id = b.recommendation_id AND w.number <= b.version_number
           AND p.paragraph_id = ANY (t.ids)
         UNION ALL SELECT w.title FROM recommendation_version w
         WHERE w.recommendation_id = b.recommendation_id AND w.number <= b.version_number AND w.recommendation_id = ANY (t.ids)),
       'version', CASE WHEN t.is_in_text AND a.changes IS NOT NULL THEN (
         SELECT jsonb_agg(jsonb_build_object('id', p.paragraph_id, 'text', p.text) ORDER BY r.position)
           || jsonb_build_object('id', w.recommendation_id, 'text', w.title)
         FROM recommendation_version w JOIN recommendation_paragraph r ON r.version_id = w.id
         JOIN paragraph_text p ON p.version_id = w.id AND p.paragraph_id = r.paragraph_id AND p.locale = w.original_locale
         WHERE w.recommendation_id = b.recommendation_id AND w.number = b.version_number + 1 GROUP BY w.id) END,
       'result', CASE WHEN t.is_in_text THEN json_build_object('text', (
         SELECT p.text FROM recommendation_version w JOIN paragraph_text p ON p.version_id = w.id AND p.locale = w.original_locale
         WHERE w.recommendation_id = b.recommendation_id AND w.number = b.version_number + 1
           AND p.paragraph_id = coalesce(a.paragraph_id, a.id))) END)
     FROM amendment a CROSS JOIN LATERAL (SELECT
       a.state = 'ADOPTED' AND a.parent_id IS NULL AND b.state <> 'ANNULLED' AS is_in_text,
       ARRAY(SELECT unnest(ARRAY[x.paragraph_id, (c ->> 'paragraphId')::uuid])
         FROM amendment x LEFT JOIN jsonb_array_elements(x.changes) c ON true WHERE x.id IN (a.id, a.parent_id)
         UNION SELECT id::uuid FROM regexp_matches(b.subject, '"paragraphId":"([-0-9a-f]{36})"', 'g') m, unnest(m) id) AS ids) t
     WHERE a.id = b.amendment_id) AS amendment,
    (SELECT json_build_object('round', p.round, 'majority', coalesce(p.majority_name, p.majority),
       'isSameQuestion', p.recommendation_id = b.recommendation_id AND p.amendment_id IS NOT DISTINCT FROM b.amendment_id
         AND p.motion_id IS NULL AND b.motion_id IS NULL,
       'outcome', d.outcome, 'for', d.votes_for, 'against', d.votes_against)
     FROM ballot p LEFT JOIN decision d ON d.ballot_id = p.id WHERE p.id = b.previous_round_id) AS "previousRound",
    json_build_object('code', s.code, 'version', s.version, 'quorum', s.rules->'quorum',
      'majorities', s.rules->'majorities', 'rounds', s.rules->'rounds') AS "ruleSet",
    ${MOTION} AS motion,
    ${DECISION} AS decision,
    ${AGREEMENT_COLUMNS},
    EXISTS (SELECT FROM annulment a WHERE a.ballot_id = b.id AND a.confirmed_at IS NOT NULL) AS "isAnnulled",
    ${rowsOf("ballot_eligibility", { delegation: "x.delegation_id", presentAtOpen: "x.present_at_open", presentAtClose: "x.present_at_close", admittedAt: micros("x.admitted_at"), absentAt: micros("x.absent_at"), voted: "x.has_voted" })} AS roll,
    (SELECT count(*)::int FROM sealed_paper x WHERE x.ballot_id = b.id) AS "papersLeft",
    ${rowsOf("vote", { delegation: "x.delegation_id", choice: "x.choice", source: "x.source", at: micros("x.cast_at") })} AS votes,
    ${rowsOf("vote_record", { delegation: "x.delegation_id", choice: "x.choice", source: "x.source", at: micros("x.at"), number: "x.number" })} AS records,
    ${rowsOf("consensus_objection", { delegation: "x.delegation_id", at: micros("x.recorded_at") })} AS objections,
    ${rowsOf("ballot_call", { delegation: "x.delegation_id", at: micros("x.called_at"), number: "x.number" })} AS calls,
    ${rowsOf("read_in", { delegation: "x.delegation_id", choice: "x.choice", at: micros("x.proposed_at") }, "AND x.confirmed_at IS NOT NULL")} AS "readIns"
  FROM ballot b
  JOIN round_table t ON t.id = b.round_table_id
  JOIN recommendation r ON r.id = b.recommendation_id
  JOIN recommendation_version v ON v.recommendation_id = b.recommendation_id AND v.number = b.version_number
  JOIN rule_set s ON s.id = b.rule_set_id
  WHERE b.id = ANY($1)`;

const SEATS = `
  SELECT s.round_table_id AS "roundTableId", s.delegation_id AS delegation,
    ${micros("s.began_at")}::float8 AS "beganAt", ${micros("s.ended_at")}::float8 AS "endedAt",
    coalesce((SELECT json_agg(json_build_object('delegate', p.delegate_id, 'number', p.number, 'at', ${micros("p.at")}))
              FROM presence_record p WHERE p.seat_id = s.id), '[]') AS records
  FROM seat s JOIN delegation d ON d.id = s.delegation_id AND d.kind = 'MEMBER'
  WHERE s.round_table_id = ANY($1)`;

/** All ballots of a conference that were closed and counted, or that have a decision, in the order of opening. */
const DECIDED = `
  SELECT b.id FROM ballot b JOIN round_table t ON t.id = b.round_table_id
  WHERE t.conference_id = $1
    AND (b.state IN ('CLOSED', 'DECLARED', 'ANNULLED') OR EXISTS (SELECT FROM decision d WHERE d.ballot_id = b.id))
  ORDER BY b.opened_at, b.id`;

export async function decidedBallots(query: Query, conferenceId: string): Promise<string[]> {
  return ((await query(DECIDED, [conferenceId])) as { id: string }[]).map(({ id }) => id);
}

export async function ballotRows(query: Query, ids: readonly string[]): Promise<BallotRow[]> {
  return (await query(BALLOTS, [ids])) as BallotRow[];
}

export async function seatRows(query: Query, roundTableIds: readonly string[]): Promise<SeatRow[]> {
  return (await query(SEATS, [roundTableIds])) as SeatRow[];
}
