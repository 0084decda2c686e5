import { IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { adoptByConsensus } from "../ballot/decisions/adopt-by-consensus.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BallotState } from "../ballot/ballot.enums.js";
import { withLockedBallotAsChair } from "../ballot/lock-ballot.js";
import { annulAlone } from "../ballot/procedure/annulment.service.js";
import { Annulment } from "../ballot/procedure/procedure.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { openingWordingGuard } from "../recommendation/amendments/amendment-guards.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { Stance } from "../recommendation/amendments/positions/position.enums.js";
import { hashIn } from "../recommendation/amendments/positions/positions.rules.js";
import * as stored from "../recommendation/amendments/positions/stored-positions.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { openingGuard } from "../recommendation/versions/version-guards.js";
import { refuseState } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { lockRow, requireChair, requireOpen } from "../round-table/access.js";
import { AGREEMENT_ROWS } from "./agreement.audit.js";
import { Agreement } from "./agreement.entity.js";
import type { AgreeAmendmentInput } from "./agreement.inputs.js";
import { isLastChange, lastChangedVersion, obstacleToAgreement } from "./agreement.rules.js";
import { EditorialCorrection } from "./corrections/editorial-correction.entity.js";

/** Adopts amendments that nobody opposes, and takes that back. */
export class AgreementService {
  constructor(private readonly transactions: Transactions) {}

  agree(viewer: Viewer, input: AgreeAmendmentInput): Promise<{ amendment: Amendment; ballot: Ballot }> {
    const amendmentId = requireId(input.amendmentId);
    return this.transactions.run(viewer, async (tx) => {
      const { recommendationId } = (await tx.findOneBy(Amendment, { id: amendmentId })) ?? refuse(new NotFound());
      // The exclusive lock waits for the positions that are being written, and makes later ones wait.
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, recommendationId, "write");
      requireChair(access.admission, "Agreeing an amendment");
      requireOpen(access.roundTable);
      const { amendment, wordingHash } = await requireAgreeable(tx, recommendationId, amendmentId);
      requireSeen(
        await openingWordingGuard(tx, amendment, input.wordingHash),
        await openingGuard(tx, recommendation, input.expectedVersion, access.admission.participationId),
      );
      const ballotId = uuidv7();
      await adoptByConsensus(tx, access, recommendation, { ballotId, amendmentId });
      await tx.insert(Agreement, { ballotId, wordingHash });
      await tx.audit(AGREEMENT_ROWS, { ballot_id: ballotId });
      return {
        amendment: await tx.findOneByOrFail(Amendment, { id: amendmentId }),
        ballot: await tx.findOneByOrFail(Ballot, { id: ballotId }),
      };
    });
  }

  /** Annuls the ballot of an agreement without a second person. Safe to repeat. */
  async undo(viewer: Viewer, ballotId: string): Promise<Amendment> {
    let amendment: Amendment | undefined;
    await withLockedBallotAsChair(this.transactions, viewer, ballotId, "Undoing an agreement", async (tx, locked) => {
      const { ballot } = locked;
      if (!(await tx.existsBy(Agreement, { ballotId: ballot.id })))
        refuseState("NOT_AN_AGREEMENT", ballot, "This ballot was held in the usual way. Use proposeAnnulment.");
      if (ballot.state !== BallotState.ANNULLED) {
        await requireUndoable(tx, ballot);
        await annulAlone(tx, locked, "The chair undid the agreement.");
      }
      amendment = await tx.findOneByOrFail(Amendment, { id: ballot.amendmentId! });
    });
    return amendment!;
  }
}

/** Returns the amendment with the hash of the wording that nobody opposes. */
async function requireAgreeable(
  tx: Transaction,
  recommendationId: string,
  amendmentId: string,
): Promise<{ amendment: Amendment; wordingHash: string }> {
  const all = await tx.findBy(Amendment, { recommendationId });
  const amendment = all.find(({ id }) => id === amendmentId)!;
  const wordings = await stored.readSharedWordings(tx, amendmentId);
  const positions = await stored.readPositions(tx, wordings);
  const opponentIds = positions.flatMap(({ stance, delegationId }) => (stance === Stance.OPPOSE ? delegationId : []));
  const obstacle = obstacleToAgreement(amendment, all, opponentIds);
  if (obstacle) refuseState(obstacle.reason, amendment.state, obstacle.message, obstacle.objects);
  return { amendment, wordingHash: hashIn(wordings, amendmentId) };
}

async function requireUndoable(tx: Transaction, ballot: Ballot): Promise<void> {
  const { currentVersion } = await tx.findOneByOrFail(Recommendation, { id: ballot.recommendationId });
  const amendment = await tx.findOneByOrFail(Amendment, { id: ballot.amendmentId! });
  const corrections = await tx.findBy(EditorialCorrection, { recommendationId: ballot.recommendationId });
  if (!isLastChange(ballot, amendment, lastChangedVersion(currentVersion, corrections)))
    refuseState(
      "AGREEMENT_NOT_LAST",
      ballot,
      "The text has changed since the agreement. Now the chair and the secretariat must annul its ballot together.",
    );
  if (await tx.existsBy(Annulment, { ballotId: ballot.id, withdrawnAt: IsNull() }))
    refuseState("ANNULMENT_PROPOSED", ballot, "The annulment of this ballot is proposed. Confirm or withdraw it.");
}
