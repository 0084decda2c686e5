import type { AuditedTable, AuditRow } from "../../event-log/audit-rows.js";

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
