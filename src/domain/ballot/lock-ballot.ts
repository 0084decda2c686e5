import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId } from "../../platform/graphql/input.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { refuseState } from "../refusals.js";
import { acquireRoundTableLock, lockRoundTable, requireChair, type RoundTableAccess } from "../round-table/access.js";
import { Ballot } from "./ballot.entity.js";
import { BallotClosed } from "./ballot.errors.js";
import { BallotState } from "./ballot.enums.js";

/** A locked ballot, its round table and the viewer's admission to it. */
export interface LockedBallot extends RoundTableAccess {
  readonly ballot: Ballot;
}

/**
 * Runs `work` in a transaction that has locked the round table, the recommendation and the ballot exclusively. Nobody
 * can check in or out until it ends. Returns the ballot after the change. Throws `NotFound` if the viewer is not
 * admitted.
 */
export function withLockedBallot(
  transactions: Transactions,
  viewer: Viewer,
  ballotId: string,
  work: (tx: Transaction, locked: LockedBallot) => Promise<void>,
): Promise<Ballot> {
  const id = requireId(ballotId);
  return transactions.run(viewer, async (tx) => {
    await work(tx, await lockBallotFor(tx, viewer, id));
    return tx.findOneByOrFail(Ballot, { id });
  });
}

/** Like `lockBallot()`, for a viewer. Throws `NotFound` if the viewer is not admitted. */
export async function lockBallotFor(tx: Transaction, viewer: Viewer, id: string): Promise<LockedBallot> {
  const seen = await tx.findOneBy(Ballot, { id });
  if (!seen) return refuse(new NotFound());
  const access = await lockRoundTable(tx, viewer, seen.roundTableId, "write");
  return { ...access, ballot: await lockBallotRow(tx, seen) };
}

/**
 * Like `withLockedBallot()`, but throws `NotEntitled` unless the viewer may conduct the ballot. `action` is the start
 * of the error message, for example "Closing a ballot".
 */
export function withLockedBallotAsChair(
  transactions: Transactions,
  viewer: Viewer,
  ballotId: string,
  action: string,
  work: (tx: Transaction, locked: LockedBallot) => Promise<void>,
): Promise<Ballot> {
  return withLockedBallot(transactions, viewer, ballotId, (tx, locked) => {
    requireChair(locked.admission, action);
    return work(tx, locked);
  });
}

/**
 * Locks the round table, the recommendation and the ballot, in the order that all mutations use. Nobody can check in or
 * out until the transaction ends. Returns null if there is no such ballot.
 */
export async function lockBallot(tx: EntityManager, ballotId: string): Promise<Ballot | null> {
  const seen = await tx.findOneBy(Ballot, { id: ballotId });
  if (!seen) return null;
  await acquireRoundTableLock(tx, seen.roundTableId, "write");
  return lockBallotRow(tx, seen);
}

async function lockBallotRow(tx: EntityManager, { id, recommendationId }: Ballot): Promise<Ballot> {
  const lock = { mode: "pessimistic_write" } as const;
  await tx.findOneOrFail(Recommendation, { where: { id: recommendationId }, lock });
  return tx.findOneOrFail(Ballot, { where: { id }, lock });
}

export function requireAcceptingVotes(ballot: Ballot): void {
  if (ballot.state === BallotState.CANCELLED) refuseState("BALLOT_STATE", ballot, "The ballot was cancelled.");
  if (ballot.closedAt) refuse(new BallotClosed(ballot.closedAt), [ballot]);
}

/** Throws `BallotClosed` if `closesAt` has passed, even if the ballot has not been closed and counted yet. */
export async function requireBeforeClose(tx: EntityManager, ballot: Ballot): Promise<void> {
  if (ballot.closesAt && (await isPastClose(tx, ballot))) refuse(new BallotClosed(ballot.closesAt), [ballot]);
}

/** Returns whether `closesAt` of a locked ballot has passed, by the clock of the database. */
export async function isPastClose(tx: EntityManager, { id }: Ballot): Promise<boolean> {
  const [row]: { due: boolean | null }[] = await tx.query(
    "SELECT closes_at <= clock_timestamp() AS due FROM ballot WHERE id = $1",
    [id],
  );
  return row?.due === true;
}
