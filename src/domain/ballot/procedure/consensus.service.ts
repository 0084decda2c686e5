import type { Transactions } from "../../../event-log/transactions.js";
import { requireText } from "../../../platform/graphql/input.js";
import { Stance } from "../../recommendation/amendments/positions/position.enums.js";
import { readSharedWordings, writePosition } from "../../recommendation/amendments/positions/stored-positions.js";
import { refuseState } from "../../refusals.js";
import { requireCheckedIn } from "../../round-table/presence.service.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotMode } from "../ballot.enums.js";
import { requireAcceptingVotes, requireBeforeClose, withLockedBallot } from "../lock-ballot.js";
import { ConsensusObjection } from "./procedure.entity.js";
import { closeBallot } from "../close-ballot.js";
import { ConsensusObjectedEvent } from "./procedure.events.js";
import { requireVoterOf } from "./voter-checks.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

/** Records objections to a consensus. Without an objection, the text is adopted when the chair closes the ballot. */
export class ConsensusService {
  constructor(private readonly transactions: Transactions) {}

  /** Records an objection and closes the ballot in the same transaction. A recorded ballot may follow. */
  async object(viewer: Viewer, ballotId: string, reason?: string | null): Promise<Ballot> {
    const why = reason == null ? null : requireText("reason", reason, 2000);
    return withLockedBallot(this.transactions, viewer, ballotId, async (tx, { ballot, admission }) => {
      const seat = await requireVoterOf(tx, ballot, admission);
      if (ballot.mode !== BallotMode.CONSENSUS)
        refuseState("BALLOT_MODE", ballot.mode, `This ballot is ${ballot.mode}. Cast a vote against instead.`, [
          ballot,
        ]);
      const earlier = await tx.findOneBy(ConsensusObjection, { ballotId: ballot.id, delegationId: seat.delegationId });
      // This request is a retry.
      if (earlier) return;
      requireAcceptingVotes(ballot);
      await requireBeforeClose(tx, ballot);
      await requireCheckedIn(tx, seat);
      const { delegationId, delegateId } = seat;
      await tx.insert(ConsensusObjection, { ballotId: ballot.id, delegationId, delegateId, reason: why });
      publishBallotEvent(tx, ConsensusObjectedEvent, ballot, { ballotId: ballot.id, delegationId });
      if (ballot.amendmentId !== null) {
        // Otherwise the chair could next agree the amendment as unopposed.
        const wordings = await readSharedWordings(tx, ballot.amendmentId);
        await writePosition(tx, wordings, { delegationId, isByStaff: false }, Stance.OPPOSE);
      }
      await closeBallot(tx, ballot, admission.participationId, null);
    });
  }
}
