import type { Transactions } from "../../../event-log/transactions.js";
import { requireText } from "../../../platform/graphql/input.js";
import { Stance } from "../../recommendation/amendments/positions/position.enums.js";
import { readSharedWordings, writePosition } from "../../recommendation/amendments/positions/stored-positions.js";
import { refuseState } from "../../refusals.js";
import { requireCheckedIn } from "../../round-table/attendance/presence.service.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { requireChair } from "../../round-table/access.js";
import { isDelegationPresent } from "../../round-table/quorum-status.js";
import { refuseAbsent } from "../../spoken-entries/speaking-delegate.js";
import { SpokenEntryKind } from "../../spoken-entries/spoken-entry.entity.js";
import { addEntry, findEntry, refuseOwnAnswer } from "../../spoken-entries/write-entries.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotMode } from "../ballot.enums.js";
import { requireAcceptingVotes, requireBeforeClose, withLockedBallot } from "../lock-ballot.js";
import { ConsensusObjection } from "./procedure.entity.js";
import { closeBallot } from "../decisions/close-ballot.js";
import { ConsensusObjectedEvent } from "./procedure.events.js";
import { otherDelegation, requireNamedVoter, requireVoterOf } from "./voter-checks.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import type { ObjectToConsensusInput } from "./procedure.inputs.js";

/** Records objections to a consensus. Without an objection, the text is adopted when the chair closes the ballot. */
export class ConsensusService {
  constructor(private readonly transactions: Transactions) {}

  /** Records an objection and closes the ballot in the same transaction. A recorded ballot may follow. */
  async object(viewer: Viewer, { ballotId, reason, onBehalfOfId }: ObjectToConsensusInput): Promise<Ballot> {
    const why = reason == null ? null : requireText("reason", reason, 2000);
    return withLockedBallot(this.transactions, viewer, ballotId, async (tx, locked) => {
      const { ballot, admission } = locked;
      const namedId = otherDelegation(admission, onBehalfOfId);
      const isByStaff = namedId !== null;
      if (isByStaff) requireChair(admission, "Entering an objection");
      const seat = await (isByStaff ? requireNamedVoter(tx, locked, namedId) : requireVoterOf(tx, ballot, admission));
      if (ballot.mode !== BallotMode.CONSENSUS)
        refuseState("BALLOT_MODE", ballot.mode, `This ballot is ${ballot.mode}. Cast a vote against instead.`, [
          ballot,
        ]);
      const earlier = await tx.findOneBy(ConsensusObjection, { ballotId: ballot.id, delegationId: seat.delegationId });
      if (earlier) {
        const isEntered = (await findEntry(tx, { subjectId: ballot.id, delegationId: seat.delegationId })) !== null;
        if (isEntered === isByStaff) return; // a retry
        if (isByStaff) refuseOwnAnswer(seat.delegationId);
      }
      requireAcceptingVotes(ballot);
      await requireBeforeClose(tx, ballot);
      const { delegationId, delegateId } = seat;
      if (!isByStaff) await requireCheckedIn(tx, seat);
      else if (!(await isDelegationPresent(tx, ballot.roundTableId, delegationId))) refuseAbsent(delegationId);
      if (isByStaff) await addEntry(tx, admission, SpokenEntryKind.OBJECTION, { subjectId: ballot.id, delegationId });
      await tx.insert(ConsensusObjection, { ballotId: ballot.id, delegationId, delegateId, reason: why });
      publishBallotEvent(tx, ConsensusObjectedEvent, ballot, { ballotId: ballot.id, delegationId });
      if (ballot.amendmentId !== null) {
        // Otherwise the chair could next agree the amendment as unopposed. The objection is later than any support.
        const wordings = await readSharedWordings(tx, ballot.amendmentId);
        await writePosition(tx, wordings, { delegationId, isByStaff }, Stance.OPPOSE);
      }
      await closeBallot(tx, ballot, admission.participationId, null);
    });
  }
}
