import type { EntityManager } from "typeorm";
import { refuseState } from "../../../refusals.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { isVotable } from "../../recommendation.rules.js";

/** Throws `InvalidState` while an amendment to the recommendation is put to the vote. */
export async function requireNoAmendmentUnderVote(
  tx: EntityManager,
  { id, state }: Pick<Recommendation, "id" | "state">,
): Promise<void> {
  const underVote: { id: string }[] = await tx.query(
    "SELECT id FROM amendment WHERE recommendation_id = $1 AND state = 'PUT_TO_VOTE' LIMIT 1",
    [id],
  );
  if (underVote.length > 0)
    refuseState(
      "AMENDMENT_PUT_TO_VOTE",
      state,
      "An amendment is being put to the vote. Wait for the decision.",
      underVote,
    );
}

/**
 * Throws `InvalidState` if the recommendation cannot be amended now: it is not proposed or already decided, a ballot on
 * it is open, or the decision of a closed ballot has not been declared. Amendments read ballots only here.
 */
export async function requireAmendable(tx: EntityManager, recommendation: Recommendation): Promise<void> {
  const { id, state } = recommendation;
  if (!isVotable(state))
    refuseState("RECOMMENDATION_STATE", recommendation, `The recommendation is ${state} and cannot be amended.`);
  await requireNoAmendmentUnderVote(tx, recommendation);
  const ballots = await ballotsOn(tx, id, "TEXT_AND_AMENDMENTS");
  if (ballots.open.length > 0)
    refuseState("TEXT_PUT_TO_VOTE", state, "A ballot is open. Wait for its decision.", ballots.open);
  // The outcome may still be secret, so the message must be the same for every outcome.
  if (ballots.undeclared.length > 0)
    refuseState(
      "DECISION_NOT_DECLARED",
      state,
      "A ballot is closed. Its decision must be declared first.",
      ballots.undeclared,
    );
}

/**
 * Throws `InvalidState` if the whole text has been put to the vote since its amendments were decided. Amendments are
 * decided before the text, so the later vote has to be annulled before an earlier one can be repeated.
 */
export async function requireTextNotVotedOn(tx: EntityManager, { id, state }: Recommendation): Promise<void> {
  if (!isVotable(state))
    refuseState("RECOMMENDATION_STATE", state, `The recommendation is ${state}: it has been decided in the meantime.`, [
      { id },
    ]);
  const { undeclared } = await ballotsOn(tx, id, "TEXT");
  if (undeclared.length > 0)
    refuseState(
      "DECISION_NOT_DECLARED",
      state,
      "The whole text was put to the vote after this amendment was rejected. Annul the ballot on the text first.",
      undeclared,
    );
}

/**
 * Returns whether a ballot is open, and whether one is closed whose decision may change the text but is not declared.
 */
async function ballotsOn(
  tx: EntityManager,
  recommendationId: string,
  subject: "TEXT" | "TEXT_AND_AMENDMENTS",
): Promise<{ open: { id: string }[]; undeclared: { id: string }[] }> {
  const rows: { id: string; isOpen: boolean }[] = await tx.query(
    `SELECT b.id, b.closed_at IS NULL AS "isOpen" FROM ballot b LEFT JOIN decision d ON d.ballot_id = b.id
     WHERE b.recommendation_id = $1 AND (b.amendment_id IS NULL OR $2 = 'TEXT_AND_AMENDMENTS')
       AND (b.closed_at IS NULL OR b.state = 'CLOSED'
            AND (b.tally_visibility <> 'LIVE' OR b.mode = 'SECRET' OR d.outcome = 'ADOPTED' OR d.outcome = 'NOT_ADOPTED' AND b.mode <> 'CONSENSUS'))`,
    [recommendationId, subject],
  );
  return { open: rows.filter(({ isOpen }) => isOpen), undeclared: rows.filter(({ isOpen }) => !isOpen) };
}
