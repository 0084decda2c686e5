import type { AuditedTable, AuditRow } from "../../event-log/audit-rows.js";
import { type AuditedContent, microseconds } from "../../event-log/audit-content.js";
import type { Transaction } from "../../event-log/transactions.js";

/** The columns of a ballot that never change. The chair can change `closes_at` while the ballot is open. */
export const BALLOT_ROWS: AuditedTable = {
  table: "ballot",
  columns:
    "id round_table_id recommendation_id amendment_id version_number version_hash subject_hash question mode majority rule_set_id members quorum_base present_at_open opened_at opened_by_id supersedes_id majority_name round previous_round_id".split(
      " ",
    ),
};

export const DECISION_ROWS: AuditedTable = {
  table: "decision",
  columns:
    "ballot_id outcome majority votes_for votes_against abstentions papers objections members eligible quorum_base present_at_open present_at_close quorum threshold margin explanation citation proof_hash roll_hash decided_at counting_version".split(
      " ",
    ),
};

export const VOTE_ROWS: AuditedTable = {
  table: "vote_record",
  columns: ["ballot_id", "delegation_id", "number", "choice", "at", "participation_id", "source"],
};

export const RESERVATION_ROWS: AuditedTable = {
  table: "consensus_reservation",
  columns: ["id", "ballot_id", "delegation_id", "number", "delegate_id", "statement", "recorded_at"],
  hidden: ["statement"],
};

/** What is asked and by which rules, beyond `BALLOT_ROWS`. */
const QUESTION_CONTENT: AuditedContent = {
  kind: "question",
  table: "ballot",
  values: `x.question_translations, x.tally_visibility, x.subject, x.motion_id, x.motion_kind, x.motion_paragraph_ids, x.moved_by_id,
    (SELECT r.symbol FROM recommendation r WHERE r.id = x.recommendation_id),
    (SELECT jsonb_build_array(s.code, s.version, s.rules) FROM rule_set s WHERE s.id = x.rule_set_id),
    ARRAY(SELECT jsonb_build_array(p.paragraph_id, p.kind, p.level)
      FROM recommendation_version v JOIN recommendation_paragraph p ON p.version_id = v.id
      WHERE v.recommendation_id = x.recommendation_id AND v.number = x.version_number ORDER BY p.position)`,
};

/** The eligible delegations and the objections of a ballot that has ended. */
const ROLL_CONTENT: AuditedContent = {
  kind: "roll",
  table: "ballot",
  values: `${microseconds("x.closed_at")},
    ARRAY(SELECT jsonb_build_array(e.delegation_id, (SELECT d.country_code FROM delegation d WHERE d.id = e.delegation_id),
        e.present_at_open, e.present_at_close, e.admitted_at IS NULL, e.absent_at IS NULL, e.has_voted)
      FROM ballot_eligibility e WHERE e.ballot_id = x.id ORDER BY e.delegation_id),
    ARRAY(SELECT jsonb_build_array(o.delegation_id, o.reason) FROM consensus_objection o WHERE o.ballot_id = x.id ORDER BY o.delegation_id)`,
};

/** What can still change after a ballot has ended. */
export const RESULT_CONTENT: AuditedContent = {
  kind: "result",
  table: "ballot",
  values: `x.state, ${microseconds("x.declared_at")},
    ARRAY(SELECT jsonb_build_array(i.delegation_id, i.choice, i.statement, ${microseconds("i.recorded_at")})
      FROM vote_intention i WHERE i.ballot_id = x.id ORDER BY i.delegation_id)`,
};

export async function auditOpening(tx: Transaction, ballotId: string): Promise<void> {
  await tx.audit(BALLOT_ROWS, { id: ballotId });
  tx.auditNew(QUESTION_CONTENT, ballotId);
}

/** Records a ballot that this transaction closes or cancels. */
export function auditEnd(tx: Transaction, ballotId: string): void {
  tx.auditNew(ROLL_CONTENT, ballotId);
  tx.auditNew(RESULT_CONTENT, ballotId);
}

/** The number of a vote among the votes of its delegation, and its time in the format of the audit trail. */
export interface VoteNumber {
  readonly number: number;
  readonly moment: string;
}

type VoteColumn = "delegationId" | "delegateId" | "choice" | "participationId" | "source";

/**
 * Returns a vote as a row for the audit trail, without reading it from the database. The row also contains the
 * delegate, which is not a column of `vote_record`.
 */
export function voteAuditRow(
  ballotId: string,
  { delegationId, delegateId, choice, participationId, source }: { readonly [column in VoteColumn]: string },
  { number, moment }: VoteNumber,
): AuditRow {
  return {
    ballot_id: ballotId,
    delegation_id: delegationId,
    number,
    choice,
    at: moment,
    source,
    participation_id: participationId,
    delegate_id: delegateId,
  };
}
