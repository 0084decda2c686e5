import type { EntityManager } from "typeorm";
import type { RoundsRule } from "../conference/rule-sets/rule-set.rules.js";
import { Ballot } from "./ballot.entity.js";
import { BallotMode, BallotState, Outcome } from "./ballot.enums.js";
import { Decision } from "./decisions/decision.entity.js";

/** The last ballot that did not adopt a question, with its decision. */
interface PreviousRound {
  readonly ballot: Ballot;
  readonly decision: Decision;
}

/**
 * Returns the ballot that a new ballot on the same question follows as another round, or null if the new one is the
 * first. `amendmentId` is null for the whole text. Motions, ballots without a decision and annulled ones are not rounds.
 */
export async function previousRound(
  tx: EntityManager,
  recommendationId: string,
  amendmentId: string | null,
): Promise<PreviousRound | null> {
  const [row]: { id: string }[] = await tx.query(
    `SELECT b.id FROM ballot b JOIN decision d ON d.ballot_id = b.id
     WHERE b.recommendation_id = $1 AND b.amendment_id IS NOT DISTINCT FROM $2 AND b.motion_id IS NULL
       AND b.state = 'DECLARED' AND b.mode <> 'CONSENSUS' AND d.outcome = 'NOT_ADOPTED'
     ORDER BY b.opened_at DESC LIMIT 1`,
    [recommendationId, amendmentId],
  );
  if (!row) return null;
  const ballot = await tx.findOneByOrFail(Ballot, { id: row.id });
  return { ballot, decision: await tx.findOneByOrFail(Decision, { ballotId: row.id }) };
}

/** Returns the first round of the question of a ballot. */
export async function firstRound(tx: EntityManager, ballot: Ballot): Promise<Ballot> {
  const id = ballot.previousRoundId;
  return id === null ? ballot : firstRound(tx, await tx.findOneByOrFail(Ballot, { id }));
}

/** Returns whether the rule set allows another ballot on the question of a declared ballot. */
export function allowsAnotherRound(
  { maximum, after }: RoundsRule,
  { mode, state, round }: Pick<Ballot, "mode" | "state" | "round">,
  { outcome, votesFor, votesAgainst }: Pick<Decision, "outcome" | "votesFor" | "votesAgainst">,
): boolean {
  if (state !== BallotState.DECLARED || outcome !== Outcome.NOT_ADOPTED || mode === BallotMode.CONSENSUS) return false;
  if (round >= maximum) return false;
  // If the counts of a secret ballot are withheld, the answer must not reveal whether there was a tie.
  if (votesFor === null || votesAgainst === null) return after.length > 0;
  return votesFor >= votesAgainst && after.includes(votesFor === votesAgainst ? "TIE" : "MISSED_MAJORITY");
}
