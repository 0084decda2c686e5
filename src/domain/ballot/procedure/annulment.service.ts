import { IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { InvalidState } from "../../../platform/graphql/domain-errors.js";
import { requireText } from "../../../platform/graphql/input.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentState } from "../../recommendation/amendments/amendment.enums.js";
import { refuseState } from "../../refusals.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import type { Ballot } from "../ballot.entity.js";
import { officeOf, requireSecondPerson } from "../../round-table/second-person.js";
import { endCorrigendaWithAdoption } from "../../corrigenda/end-with-adoption.js";
import { BallotState } from "../ballot.enums.js";
import { notifyAboutAnnulment } from "./notify-about-annulment.js";
import { Annulment } from "./procedure.entity.js";
import { type LockedBallot, withLockedBallotAsChair } from "../lock-ballot.js";
import { reopenSubject } from "../opening/ballot-subject.js";
import { AnnulmentProposedEvent, AnnulmentWithdrawnEvent, BallotAnnulledEvent } from "./procedure.events.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import { RESULT_CONTENT } from "../ballot.audit.js";

/**
 * Annuls closed ballots. The chair and the secretariat must agree: one proposes and the other confirms. The ballot and
 * its votes stay on record, and a new ballot may replace it.
 */
export class AnnulmentService {
  constructor(private readonly transactions: Transactions) {}

  /**
   * Proposes an annulment, unless later steps rest on the decision. Does nothing if the same person has proposed it with the same
   * reason.
   */
  async propose(viewer: Viewer, ballotId: string, reason: string): Promise<Ballot> {
    const why = requireText("reason", reason, 500);
    return this.withLockedAnnulment(viewer, ballotId, async (tx, { ballot, admission, roundTable }, current) => {
      const proposedById = admission.participationId;
      if (current?.reason === why && current.proposedById === proposedById) return;
      requireClosed(ballot);
      if (current)
        refuseState(
          "ANNULMENT_PROPOSED",
          "PROPOSED",
          "The annulment of this ballot is already proposed. Confirm or withdraw it.",
          [ballot],
        );
      const number = 1 + (await tx.countBy(Annulment, { ballotId: ballot.id }));
      await tx.insert(Annulment, {
        ballotId: ballot.id,
        number,
        reason: why,
        proposedById,
        proposedAs: officeOf(admission),
      });
      await requireReopenable(tx, roundTable, ballot);
      await notifyAboutAnnulment(tx, ballot);
      publishBallotEvent(tx, AnnulmentProposedEvent, ballot, { ballotId: ballot.id, reason: why });
    });
  }

  /** Withdraws a proposal. Everyone who may conduct the ballot can do this. Another proposal may follow. */
  async withdraw(viewer: Viewer, ballotId: string): Promise<Ballot> {
    return this.withLockedAnnulment(viewer, ballotId, async (tx, { ballot }, current) => {
      if (!current) return;
      requireClosed(ballot);
      await tx.query("UPDATE annulment SET withdrawn_at = clock_timestamp() WHERE ballot_id = $1 AND number = $2", [
        ballot.id,
        current.number,
      ]);
      await notifyAboutAnnulment(tx, ballot);
      publishBallotEvent(tx, AnnulmentWithdrawnEvent, ballot, { ballotId: ballot.id });
    });
  }

  /** Confirms a proposal and annuls the ballot. Does nothing if the same person has confirmed it. */
  async confirm(viewer: Viewer, ballotId: string): Promise<Ballot> {
    return this.withLockedAnnulment(viewer, ballotId, async (tx, locked, current) => {
      const { ballot, admission } = locked;
      if (!current)
        return refuseState(
          "ANNULMENT_NOT_PROPOSED",
          ballot,
          "There is no proposal to annul this ballot. Propose it first.",
        );
      if (current.confirmedById === admission.participationId) return;
      requireClosed(ballot);
      requireSecondPerson(admission, current, "annulment");
      await endCorrigendaWithAdoption(tx, ballot.recommendationId, admission.participationId, () =>
        annul(tx, locked, current),
      );
    });
  }

  /** Locks the ballot and passes its annulment to `work`; null if there is none or it was withdrawn. */
  private withLockedAnnulment(
    viewer: Viewer,
    ballotId: string,
    work: (tx: Transaction, locked: LockedBallot, current: Annulment | null) => Promise<void>,
  ): Promise<Ballot> {
    return withLockedBallotAsChair(this.transactions, viewer, ballotId, "Annulling a ballot", async (tx, locked) => {
      const where = { ballotId: locked.ballot.id, withdrawnAt: IsNull() };
      await work(tx, locked, await tx.findOneBy(Annulment, where));
    });
  }
}

/** Annuls the ballot of an agreement, which needs no second person. No proposal to annul it may be waiting. */
export async function annulAlone(tx: Transaction, locked: LockedBallot, reason: string): Promise<void> {
  const { ballot, admission } = locked;
  const number = 1 + (await tx.countBy(Annulment, { ballotId: ballot.id }));
  await tx.insert(Annulment, {
    ballotId: ballot.id,
    number,
    reason,
    proposedById: admission.participationId,
    proposedAs: officeOf(admission),
    undoesAgreement: true,
  });
  await annul(tx, locked, { number, reason });
}

async function annul(
  tx: Transaction,
  { ballot, admission, roundTable }: LockedBallot,
  { number, reason }: Pick<Annulment, "number" | "reason">,
): Promise<void> {
  publishBallotEvent(tx, BallotAnnulledEvent, ballot, { ballotId: ballot.id, reason });
  await reopenSubject(tx, roundTable, ballot);
  await tx.query(
    "UPDATE annulment SET confirmed_at = clock_timestamp(), confirmed_by_id = $3 WHERE ballot_id = $1 AND number = $2",
    [ballot.id, number, admission.participationId],
  );
  await tx.auditChange(RESULT_CONTENT, ballot.id);
  await tx.query("UPDATE ballot SET state = 'ANNULLED' WHERE id = $1", [ballot.id]);
  await notifyAboutAnnulment(tx, ballot);
}

const PASSING = ["BALLOT_OPEN", "DECISION_NOT_DECLARED"];

/**
 * Throws what the confirmation would throw. A proposal may wait for the end of another ballot, unless it takes an
 * amendment out of the text that this other ballot is about.
 */
async function requireReopenable(tx: Transaction, roundTable: RoundTable, ballot: Ballot): Promise<void> {
  try {
    await tx.tryOut((trial) => reopenSubject(trial, roundTable, ballot));
  } catch (error) {
    const mayWait =
      error instanceof Refusal && error.reason instanceof InvalidState && PASSING.includes(error.reason.errorReason);
    const { amendmentId: id } = ballot;
    if (!mayWait || (id !== null && (await tx.existsBy(Amendment, { id, state: AmendmentState.ADOPTED })))) throw error;
  }
}

function requireClosed(ballot: Ballot): void {
  if (ballot.state === BallotState.CLOSED || ballot.state === BallotState.DECLARED) return;
  refuseState(
    "BALLOT_STATE",
    ballot,
    `The ballot is ${ballot.state}. Only a CLOSED or DECLARED ballot can be annulled.`,
  );
}
