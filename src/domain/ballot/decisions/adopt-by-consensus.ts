import type { Transaction } from "../../../event-log/transactions.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import type { RoundTableAccess } from "../../round-table/access.js";
import { QuorumNotMet } from "../../round-table/round-table.errors.js";
import { BallotMode, Outcome } from "../ballot.enums.js";
import { refuseQuorum } from "../eligibility/entitled-delegations.js";
import { closeBallot } from "./close-ballot.js";
import { createBallot } from "../opening/create-ballot.js";
import { Decision } from "./decision.entity.js";
import { declareDecision } from "./declare-decision.js";

/**
 * Opens, closes and declares a consensus ballot on an amendment. Throws `QuorumNotMet` without the quorum, also where the rules
 * would let a ballot open. The caller must hold the locks of `createBallot()`.
 */
export async function adoptByConsensus(
  tx: Transaction,
  access: RoundTableAccess,
  recommendation: Recommendation,
  { ballotId, amendmentId }: { readonly ballotId: string; readonly amendmentId: string },
): Promise<void> {
  const request = {
    id: ballotId,
    recommendationId: recommendation.id,
    amendmentId,
    mode: BallotMode.CONSENSUS,
    question: null,
    firstCalledId: null,
    motion: null,
  };
  const { ballot } = await createBallot(tx, access, recommendation, request, null);
  await closeBallot(tx, ballot, access.admission.participationId, null);
  const { outcome, presentAtClose, quorum, quorumBase } = await tx.findOneByOrFail(Decision, { ballotId });
  if (outcome !== Outcome.ADOPTED)
    await refuseQuorum(tx, ballot.roundTableId, new QuorumNotMet(presentAtClose, quorum, quorumBase!));
  await declareDecision(tx, ballot);
}
