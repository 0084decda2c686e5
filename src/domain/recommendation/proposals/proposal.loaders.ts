import type { Reader } from "../../../platform/database/database.js";
import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { Proposal } from "./proposal.entity.js";

export const proposalById = rowBy(Proposal, "id");

/** Finds no proposal to a removed recommendation. */
export const shownProposalById = rowBy(Proposal, "id", {
  join: "JOIN recommendation r ON r.id = proposal.recommendation_id",
  where: "r.removed_at IS NULL",
});

export const proposalOfAmendment = rowBy(Proposal, "amendmentId");

// A copy in a drafting group, or one that it has given back, keeps the delegation and the person, but has no link.
const FROM_PROPOSALS = `
  WITH RECURSIVE source (asked_id, id) AS (
    SELECT id, id FROM amendment WHERE id = ANY($1)
    UNION SELECT s.asked_id, e.id FROM source s JOIN amendment a ON a.id = s.id CROSS JOIN LATERAL (
      SELECT amendment_id AS id FROM amendment_withdrawal WHERE replacement_id = a.id
      UNION ALL SELECT w.id FROM drafting_group g JOIN amendment w ON w.recommendation_id IN (g.origin_id, g.copy_id)
      WHERE a.recommendation_id IN (g.origin_id, g.copy_id) AND w.recommendation_id <> a.recommendation_id
        AND (w.proposed_by_id, w.submitted_by_id) = (a.proposed_by_id, a.submitted_by_id)
        AND w.paragraph_id IS NOT DISTINCT FROM a.paragraph_id
    ) e
  )
  SELECT DISTINCT s.asked_id AS id FROM source s JOIN proposal p ON p.amendment_id = s.id`;

/** Whether the translation desk has worded each amendment, or one of which it is a correction or a copy. */
export async function comesFromProposal(reader: Reader, amendmentIds: readonly string[]): Promise<boolean[]> {
  const rows = await reader.read<{ id: string }[]>((tx) => tx.query(FROM_PROPOSALS, [amendmentIds]));
  const found = new Set(rows.map(({ id }) => id));
  return amendmentIds.map((id) => found.has(id));
}

export const waitingProposalsOf = rowsBy(Proposal, "recommendationId", {
  where: "state = 'WAITING'",
  orderBy: "proposed_at, id",
});

export const wordedProposalsOf = rowsBy(Proposal, "recommendationId", { where: "state = 'WORDED'", orderBy: "id" });
