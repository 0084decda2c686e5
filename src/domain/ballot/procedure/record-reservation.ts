import type { Transaction } from "../../../event-log/transactions.js";
import { requireText } from "../../../platform/graphql/input.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuseInput, refuseState, refuseViewer } from "../../refusals.js";
import { viewerRoleOf } from "../../round-table/admission.policy.js";
import { SpokenEntryKind } from "../../spoken-entries/spoken-entry.entity.js";
import {
  addEntry,
  findEntry,
  refuseOwnAnswer,
  replaceEntries,
  takeBackEntry,
} from "../../spoken-entries/write-entries.js";
import { RESERVATION_ROWS } from "../ballot.audit.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotMode, BallotState, Outcome, VoteChoice } from "../ballot.enums.js";
import { Decision } from "../decisions/decision.entity.js";
import type { LockedBallot } from "../lock-ballot.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import { VoteIntentionRecordedEvent } from "./procedure.events.js";
import type { RecordVoteIntentionInput } from "./procedure.inputs.js";
import { ConsensusReservation } from "./reservation.entity.js";
import { otherDelegation, requireNamedVoter, requireVoterOf } from "./voter-checks.js";

/** A delegation's own reservation is final. One that staff have entered can be corrected, taken back, or replaced by its own. */
export async function recordReservation(
  tx: Transaction,
  locked: LockedBallot,
  input: RecordVoteIntentionInput,
): Promise<void> {
  const { ballot, admission } = locked;
  const namedId = otherDelegation(admission, input.onBehalfOfId);
  const isByStaff = namedId !== null;
  if (isByStaff && viewerRoleOf(admission) !== "STAFF")
    refuseViewer("STAFF_ONLY", "Only the staff of the round table can enter the reservation of another delegation.");
  const { delegationId, delegateId } = await (isByStaff
    ? requireNamedVoter(tx, locked, namedId)
    : requireVoterOf(tx, ballot, admission));
  await requireConsensus(tx, ballot);
  if (input.choice !== VoteChoice.FOR)
    refuseInput("VALUES_CONFLICT", "choice", "A reservation does not leave the consensus, so send FOR.");
  const statement =
    isByStaff && input.statement === null ? null : requireText("statement", input.statement ?? "", 2000);

  const own = { ballotId: ballot.id, delegationId };
  const key = { subjectId: ballot.id, delegationId };
  const earlier = await tx.findOne(ConsensusReservation, { where: own, order: { number: "DESC" } });
  const entry = await findEntry(tx, key);
  const isSame = statement === (earlier?.statement ?? null);
  if (earlier?.statement && !entry) {
    if (isByStaff) refuseOwnAnswer(delegationId);
    if (isSame) return;
    refuseState(
      "RESERVATION_RECORDED",
      ballot,
      "Your delegation has already recorded its reservation. It cannot be changed.",
    );
  }
  if (isByStaff && isSame) return;

  if (!isByStaff) await replaceEntries(tx, ballot.id, [delegationId]);
  else if (statement === null) await takeBackEntry(tx, entry!);
  else await addEntry(tx, admission, SpokenEntryKind.RESERVATION, key);
  const id = uuidv7();
  await tx.insert(ConsensusReservation, { id, ...own, number: (earlier?.number ?? 0) + 1, delegateId, statement });
  await tx.audit(RESERVATION_ROWS, { id });
  publishBallotEvent(tx, VoteIntentionRecordedEvent, ballot, own);
}

async function requireConsensus(tx: Transaction, ballot: Ballot): Promise<void> {
  const { id: ballotId, mode, state } = ballot;
  if (mode !== BallotMode.CONSENSUS)
    refuseState("BALLOT_MODE", mode, `This ballot is ${mode}. Only a consensus takes a reservation.`, [ballot]);
  if (state !== BallotState.CLOSED && state !== BallotState.DECLARED)
    refuseState("BALLOT_STATE", ballot, `The ballot is ${state}. A reservation needs one that is CLOSED or DECLARED.`);
  if (!(await tx.existsBy(Decision, { ballotId, outcome: Outcome.ADOPTED })))
    refuseState("NO_CONSENSUS", ballot, "Nothing was adopted by consensus in this ballot, so it takes no reservation.");
}
