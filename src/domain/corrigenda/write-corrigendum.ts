import type { Transaction } from "../../event-log/transactions.js";
import { CORRIGENDUM_HASH } from "./corrigendum-hash.js";
import { CORRIGENDUM_OUTCOME_ROWS, CORRIGENDUM_ROWS } from "./corrigendum.audit.js";
import { CorrigendumOutcome, CorrigendumProposal } from "./corrigendum.entity.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { CorrigendumIssuedEvent, CorrigendumWithdrawnEvent } from "./corrigendum.events.js";
import type { Corrigendum } from "./corrigendum.types.js";

export async function insertProposal(
  tx: Transaction,
  row: Omit<CorrigendumProposal, "proposedAt" | "hash"> & { readonly proposedAt?: Date },
): Promise<void> {
  const [{ hash }]: [{ hash: string }] = await tx.query(
    `SELECT ${CORRIGENDUM_HASH} AS hash FROM (VALUES ($1::uuid, $2::uuid, $3::uuid, $4::text, $5::text, $6::jsonb))
       AS c(id, recommendation_id, version_id, locale, reason, changes)`,
    [row.id, row.recommendationId, row.versionId, row.locale, row.reason, JSON.stringify(row.changes)],
  );
  await tx.insert(CorrigendumProposal, { ...row, hash });
  await tx.audit(CORRIGENDUM_ROWS, { id: row.id });
}

/** Ends a proposal, and gives an issued one the next number. The caller must have locked the recommendation. */
export async function settleProposal(
  tx: Transaction,
  { id: corrigendumId, recommendationId, roundTableId }: Pick<Corrigendum, "id" | "recommendationId" | "roundTableId">,
  outcome: Pick<CorrigendumOutcome, "state" | "settledById"> & { readonly isLeftBehind?: boolean },
): Promise<void> {
  const { state } = outcome;
  const isIssued = state === CorrigendumState.ISSUED;
  const number = isIssued ? 1 + (await tx.countBy(CorrigendumOutcome, { recommendationId, state })) : null;
  await tx.insert(CorrigendumOutcome, { isLeftBehind: false, ...outcome, corrigendumId, recommendationId, number });
  await tx.audit(CORRIGENDUM_OUTCOME_ROWS, { corrigendum_id: corrigendumId });
  const payload = { recommendationId, corrigendumId };
  if (isIssued) tx.publish(CorrigendumIssuedEvent, roundTableId, payload);
  else tx.publish(CorrigendumWithdrawnEvent, roundTableId, payload);
}
