import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireText } from "../../../platform/graphql/input.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput, refuseState } from "../../refusals.js";
import type { ExtendBallotInput } from "../schedule/ballot-schedule.inputs.js";
import type { Ballot } from "../ballot.entity.js";
import {
  BallotCancelledEvent,
  BallotExtendedEvent,
  BallotLockingEvent,
  CountdownStoppedEvent,
} from "../ballot.events.js";
import { BallotMode, BallotState } from "../ballot.enums.js";
import {
  isPastClose,
  lockBallot,
  requireAcceptingVotes,
  requireBeforeClose,
  withLockedBallotAsChair,
} from "../lock-ballot.js";
import type { DeadlineWatch } from "../schedule/deadline-watch.js";
import { closeBallot } from "./close-ballot.js";
import { Decision } from "./decision.entity.js";
import { declareDecision } from "./declare-decision.js";
import type { SealingService } from "../secret/sealing.service.js";
import { isSettled, releaseSubject } from "../opening/ballot-subject.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import { auditEnd } from "../ballot.audit.js";

/** Allowed length of a countdown. */
const COUNTDOWN_SECONDS = { minimum: 3, maximum: 600 };

/** The maximum number of seconds that one request can add to a ballot. */
const MOST_SECONDS_ADDED = 3_600;

const NOBODY_ELIGIBLE = "No delegation is eligible in this ballot, so it cannot decide anything.";
const VOTE_AGAIN = "Accept pending credentials with acceptCredentials, then open a new ballot.";

/** Ends ballots: schedules the close, closes and counts, cancels, and declares decisions. */
export class BallotClosingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly secrecy: SealingService,
    private readonly deadlines: DeadlineWatch,
  ) {}

  /** Starts the countdown. The ballot accepts votes until it ends by the database clock. Then `closeDue()` runs. */
  async lock(viewer: Viewer, ballotId: string, seconds?: number | null): Promise<Ballot> {
    return withLockedBallotAsChair(this.transactions, viewer, ballotId, "Locking a ballot", async (tx, { ballot }) => {
      requireAcceptingVotes(ballot);
      await requireBeforeClose(tx, ballot);
      if (ballot.state === BallotState.LOCKING)
        refuseState("COUNTDOWN_RUNNING", ballot, "The countdown of this ballot is already running.");
      if (ballot.mode === BallotMode.CONSENSUS)
        refuseState("BALLOT_MODE", ballot.mode, "A consensus has no countdown. Close the ballot if nobody objects.", [
          ballot,
        ]);
      const { rules } = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
      const length = seconds ?? rules.lockSeconds;
      if (length < COUNTDOWN_SECONDS.minimum || length > COUNTDOWN_SECONDS.maximum)
        refuseInput(
          "VALUE_OUT_OF_RANGE",
          "seconds",
          `seconds must be between ${COUNTDOWN_SECONDS.minimum} and ${COUNTDOWN_SECONDS.maximum}.`,
        );
      const [row]: { closes_at: Date }[] = await tx
        .query(
          `UPDATE ballot SET state = 'LOCKING', locking_at = clock_timestamp(),
                closes_at = least(coalesce(closes_at, 'infinity'), clock_timestamp() + make_interval(secs => $2)),
                closes_at_before_countdown = closes_at
         WHERE id = $1 AND coalesce(closes_at, 'infinity') > clock_timestamp() + make_interval(secs => $2) RETURNING closes_at`,
          [ballot.id, length],
        )
        .then((result: [{ closes_at: Date }[], number]) => result[0]);
      if (!row)
        refuseState(
          "BALLOT_CLOSES_EARLIER",
          ballot,
          "The ballot is scheduled to close before this countdown would end. Choose a shorter countdown.",
        );
      const details = { seconds: length, closesAt: row!.closes_at.toISOString() };
      publishBallotEvent(tx, BallotLockingEvent, ballot, { ballotId: ballot.id, ...details });
    });
  }

  /** Stops the countdown and restores the scheduled close from before it. Repeating it changes nothing. */
  async stopCountdown(viewer: Viewer, ballotId: string): Promise<Ballot> {
    const action = "Stopping the countdown of a ballot";
    return withLockedBallotAsChair(this.transactions, viewer, ballotId, action, async (tx, { ballot }) => {
      requireAcceptingVotes(ballot);
      await requireBeforeClose(tx, ballot);
      if (ballot.state !== BallotState.LOCKING) return;
      await tx.query(
        `UPDATE ballot SET state = 'OPEN', closes_at = closes_at_before_countdown,
                closes_at_before_countdown = NULL WHERE id = $1`,
        [ballot.id],
      );
      publishBallotEvent(tx, CountdownStoppedEvent, ballot, { ballotId: ballot.id });
    });
  }

  /** Schedules the close of a ballot later by some seconds or, if no close is scheduled, that many seconds from now. */
  async extend(viewer: Viewer, input: ExtendBallotInput): Promise<Ballot> {
    const { seconds } = input;
    const action = "Extending a ballot";
    return withLockedBallotAsChair(this.transactions, viewer, input.ballotId, action, async (tx, { ballot }) => {
      const { id } = ballot;
      if (seconds < 1 || seconds > MOST_SECONDS_ADDED)
        refuseInput("VALUE_OUT_OF_RANGE", "seconds", `seconds must be between 1 and ${MOST_SECONDS_ADDED}.`);
      requireAcceptingVotes(ballot);
      await requireBeforeClose(tx, ballot);
      if (ballot.state === BallotState.LOCKING)
        refuseState("COUNTDOWN_RUNNING", ballot, "The countdown of this ballot is running. Use stopCountdown first.");
      const [[row]]: [[{ closes_at: Date }], number] = await tx.query(
        `UPDATE ballot SET closes_at = coalesce(closes_at, clock_timestamp()) + make_interval(secs => $2)
         WHERE id = $1 RETURNING closes_at`,
        [id, seconds],
      );
      publishBallotEvent(tx, BallotExtendedEvent, ballot, {
        ballotId: ballot.id,
        closesAt: row.closes_at.toISOString(),
      });
    });
  }

  /** Closes a ballot and stores its decision. All votes that were confirmed to voters are counted. */
  async close(viewer: Viewer, ballotId: string): Promise<Ballot> {
    try {
      return await withLockedBallotAsChair(
        this.transactions,
        viewer,
        ballotId,
        "Closing a ballot",
        async (tx, { ballot, admission }) => {
          requireAcceptingVotes(ballot);
          if (await hasEmptyList(tx, ballot))
            refuseState("BALLOT_LIST_EMPTY", ballot, `${NOBODY_ELIGIBLE} End it with cancelBallot. ${VOTE_AGAIN}`);
          await closeBallot(tx, ballot, admission.participationId, this.secrecy);
        },
      );
    } catch (error) {
      await this.secrecy.recordFault(ballotId, error);
      throw error;
    }
  }

  /** Ends a ballot without counting it. A new ballot on the same text may follow. */
  async cancel(viewer: Viewer, ballotId: string, reason: string): Promise<Ballot> {
    const why = requireText("reason", reason, 500);
    return withLockedBallotAsChair(
      this.transactions,
      viewer,
      ballotId,
      "Cancelling a ballot",
      async (tx, { ballot, admission }) => {
        requireAcceptingVotes(ballot);
        // A secret ballot that cannot be counted can only be cancelled, so this is allowed even after its scheduled
        // close.
        if (!(await this.secrecy.isFaulty(tx, ballot.id))) await requireBeforeClose(tx, ballot);
        await this.endWithoutCount(tx, ballot, admission.participationId, why);
      },
    );
  }

  /** Declares a decision. Everyone admitted can then see it, and the votes too unless the ballot was secret. */
  async declare(viewer: Viewer, ballotId: string): Promise<Ballot> {
    return withLockedBallotAsChair(
      this.transactions,
      viewer,
      ballotId,
      "Declaring a decision",
      async (tx, { ballot }) => {
        if (ballot.state !== BallotState.CLOSED)
          refuseState(
            "BALLOT_STATE",
            ballot,
            `The ballot is ${ballot.state}. Only the decision of a CLOSED ballot can be declared.`,
          );
        const { eligible, outcome } = await tx.findOneByOrFail(Decision, { ballotId: ballot.id });
        if (eligible === 0 && isSettled(ballot, outcome))
          refuseState(
            "BALLOT_LIST_EMPTY",
            ballot,
            `${NOBODY_ELIGIBLE} Unless the round table is closed, annul it with proposeAnnulment and confirmAnnulment. ${VOTE_AGAIN}`,
          );
        await declareDecision(tx, ballot);
      },
    );
  }

  /** Closes all ballots whose scheduled close has passed. Returns their number. Several servers may do this at once. */
  closeDue(): Promise<number> {
    return this.deadlines.check((ids) => this.closeAll(ids));
  }

  private async closeAll(ids: readonly string[]): Promise<number> {
    let closed = 0;
    const failures: unknown[] = [];
    for (const id of ids) {
      const closing = this.transactions.run(null, async (tx) => {
        const ballot = await lockBallot(tx, id);
        // The ballot may have been extended while this transaction waited for the lock.
        if (!ballot || ballot.closedAt || !(await isPastClose(tx, ballot))) return;
        if (await hasEmptyList(tx, ballot)) await this.endWithoutCount(tx, ballot, null, NOBODY_ELIGIBLE);
        else await closeBallot(tx, ballot, null, this.secrecy);
        closed += 1;
      });
      // A ballot that cannot be closed must not keep the others open.
      await closing.catch(async (error: unknown) => {
        if (!(await this.secrecy.recordFault(id, error))) failures.push(error);
      });
    }
    if (failures.length > 0) throw new AggregateError(failures, `${failures.length} ballots could not be closed`);
    return closed;
  }

  /** Cancels a locked ballot. `participationId` is null if the server does it. */
  private async endWithoutCount(
    tx: Transaction,
    ballot: Ballot,
    participationId: string | null,
    reason: string,
  ): Promise<void> {
    await tx.query(
      "UPDATE ballot SET state = 'CANCELLED', closed_at = clock_timestamp(), closed_by_id = $2, cancel_reason = $3 WHERE id = $1",
      [ballot.id, participationId, reason],
    );
    auditEnd(tx, ballot.id);
    if (ballot.mode === BallotMode.SECRET) await this.secrecy.emptyBox(tx, ballot);
    await releaseSubject(tx, ballot);
    publishBallotEvent(tx, BallotCancelledEvent, ballot, { ballotId: ballot.id, reason });
  }
}

/** Only releases up to 0.3.0 open a ballot without an eligible delegation. */
async function hasEmptyList(tx: Transaction, { id }: Ballot): Promise<boolean> {
  const listed: unknown[] = await tx.query("SELECT FROM ballot_eligibility WHERE ballot_id = $1 LIMIT 1", [id]);
  return listed.length === 0;
}
