import type { Transactions } from "../../../event-log/transactions.js";
import { requireText } from "../../../platform/graphql/input.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput, refuseState } from "../../refusals.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotMode, BallotState } from "../ballot.enums.js";
import { VoteIntention } from "./procedure.entity.js";
import { withLockedBallot } from "../lock-ballot.js";
import { VoteIntentionRecordedEvent } from "./procedure.events.js";
import { otherDelegation, requireVoterOf } from "./voter-checks.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import { RESULT_CONTENT } from "../ballot.audit.js";
import type { RecordVoteIntentionInput } from "./procedure.inputs.js";
import { recordReservation } from "./record-reservation.js";

/** Records, after the close, how a delegation intended to vote, or its reservation. The result does not change. */
export class VoteIntentionService {
  constructor(private readonly transactions: Transactions) {}

  /** Records one intention for each delegation and ballot. A retry with the same input does nothing. */
  async record(viewer: Viewer, input: RecordVoteIntentionInput): Promise<Ballot> {
    const { ballotId, choice, statement } = input;
    if (input.isReservation)
      return withLockedBallot(this.transactions, viewer, ballotId, (tx, locked) =>
        recordReservation(tx, locked, input),
      );
    const text = statement == null ? null : requireText("statement", statement, 2000);
    return withLockedBallot(this.transactions, viewer, ballotId, async (tx, { ballot, admission }) => {
      if (otherDelegation(admission, input.onBehalfOfId))
        refuseInput(
          "VALUES_CONFLICT",
          "onBehalfOfId",
          "Staff can enter a reservation to a consensus, but no intended vote.",
        );
      const { delegationId, delegateId } = await requireVoterOf(tx, ballot, admission);
      if (ballot.mode !== BallotMode.RECORDED && ballot.mode !== BallotMode.ROLL_CALL)
        refuseState(
          "BALLOT_MODE",
          ballot.mode,
          `This ballot is ${ballot.mode}. Intentions can be recorded only in the modes RECORDED and ROLL_CALL. For a reservation to a consensus, send isReservation.`,
          [ballot],
        );
      if (ballot.state !== BallotState.CLOSED && ballot.state !== BallotState.DECLARED)
        refuseState(
          "BALLOT_STATE",
          ballot,
          `The ballot is ${ballot.state}. An intention can be recorded only after the close.`,
        );
      const earlier = await tx.findOneBy(VoteIntention, { ballotId: ballot.id, delegationId });
      if (earlier?.choice === choice && earlier.statement === text) return;
      if (earlier)
        refuseState(
          "INTENTION_RECORDED",
          earlier.choice,
          "Your delegation has already recorded its intention. It cannot be changed.",
          [ballot],
        );
      await tx.auditChange(RESULT_CONTENT, ballot.id);
      await tx.insert(VoteIntention, { ballotId: ballot.id, delegationId, delegateId, choice, statement: text });
      publishBallotEvent(tx, VoteIntentionRecordedEvent, ballot, { ballotId: ballot.id, delegationId });
    });
  }
}
