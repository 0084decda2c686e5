import type { EntityManager } from "typeorm";
import { refuseState } from "../refusals.js";

/** Forwarding is final, so it would decide against a proposal to annul a ballot on one of these texts. */
export async function requireNoAnnulment(tx: EntityManager, recommendationIds: readonly string[]): Promise<void> {
  const ballots: { id: string; title: string }[] = await tx.query(
    `SELECT b.id, t.title FROM ballot b JOIN annulment a ON a.ballot_id = b.id JOIN round_table t ON t.id = b.round_table_id
     WHERE b.recommendation_id = ANY($1) AND a.withdrawn_at IS NULL AND a.confirmed_at IS NULL ORDER BY t.position, b.id`,
    [recommendationIds],
  );
  if (!ballots[0]) return;
  const message = `The annulment of a ballot is proposed at “${ballots[0].title}”. Confirm or withdraw it first.`;
  refuseState("ANNULMENT_PROPOSED", "PROPOSED", message, ballots);
}
