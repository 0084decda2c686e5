import type { Reader } from "../../platform/database/database.js";
import { type Context, joinKey, orderByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { byDelegation } from "../conference/delegations/delegation.loaders.js";
import { type BallotCounts, countBallots } from "./ballot-counts.js";
import { Ballot } from "./ballot.entity.js";
import { Decision } from "./decisions/decision.entity.js";
import { Vote } from "./votes/vote.entity.js";

export const ballotById = rowBy(Ballot, "id");

export const ballotByMotion = rowBy(Ballot, "motionId");

/** Ballots on each recommendation and on its amendments, oldest first. */
export const ballotsOf = rowsBy(Ballot, "recommendationId", { where: "motion_id IS NULL", orderBy: "opened_at, id" });

/** The same with the ballots on motions. */
export const allBallotsOf = rowsBy(Ballot, "recommendationId", { orderBy: "opened_at, id" });

/** Motions are numbered in the order of their opening, with cancelled ones, so a symbol never changes. */
export async function motionSymbol(context: Context, { id, recommendationId }: Ballot): Promise<string> {
  const [text, number] = await Promise.all([
    context.load(recommendationById, recommendationId),
    context.load(motionNumbers, id),
  ]);
  return `${text!.symbol}/MOTION.${number}`;
}

async function motionNumbers(reader: Reader, ballotIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; number: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT b.id, count(*)::int AS number FROM ballot b JOIN ballot e USING (round_table_id, recommendation_id)
       WHERE b.id = ANY($1) AND e.motion_id IS NOT NULL AND (e.opened_at, e.id) <= (b.opened_at, b.id) GROUP BY b.id`,
      [ballotIds],
    ),
  );
  return orderByKey(ballotIds, rows, (row) => row.id).map((row) => row!.number);
}

/** Counts by ballot. The caller must check which of them the viewer may see. */
export async function countsOf(reader: Reader, ballotIds: readonly string[]): Promise<(BallotCounts | null)[]> {
  return reader.read((tx) => countBallots(tx, ballotIds));
}

/** What the transaction of a vote has read and written. */
export interface AfterVote {
  /** The counts including the vote. */
  readonly counts: BallotCounts;
  readonly vote: Vote;
}

const ballotsAfterVotes = new WeakMap<Ballot, AfterVote>();

/**
 * Returns a copy of the ballot for the response to a vote. Its counts and the viewer's vote come from the transaction of
 * the vote. Loading them again would take most of the time when many delegations vote at once. If the response contains
 * the same ballot in another place, that one is loaded from the database.
 */
export function withVote(ballot: Ballot, afterVote: AfterVote | null): Ballot {
  if (!afterVote) return ballot;
  const copy = Object.assign(new Ballot(), ballot);
  ballotsAfterVotes.set(copy, afterVote);
  return copy;
}

/** Returns the vote that the viewer has just cast, if the ballot is from `withVote()`. */
export function voteJustCast(ballot: Ballot): Vote | undefined {
  return ballotsAfterVotes.get(ballot)?.vote;
}

/** Returns the counts of a ballot, from `withVote()` or from the database. */
export async function countsIn(context: Context, ballot: Ballot): Promise<BallotCounts> {
  return ballotsAfterVotes.get(ballot)?.counts ?? (await context.load(countsOf, ballot.id))!;
}

export const openBallotsAt = rowsBy(Ballot, "roundTableId", {
  where: "state IN ('OPEN', 'LOCKING')",
  orderBy: "opened_at, id",
});

export const decisionOf = rowBy(Decision, "ballotId");

/** Recorded votes by ballot, in the order of the delegations. This order does not reveal who voted first. */
export const votesOf = rowsBy(Vote, "ballotId", {
  orderBy: byDelegation("vote"),
});

/** Recorded votes of single delegations. The caller must check whether the viewer may see them. */
export const voteByDelegation = rowBy(Vote, ["ballotId", "delegationId"]);

/** The vote of the viewer's own delegation; null if there is none. */
export async function ownVote(context: Context, ballot: Ballot): Promise<Vote | null> {
  const seat = (await admissionOf(context, ballot.roundTableId))?.seat;
  return seat ? context.load(voteByDelegation, joinKey(ballot.id, seat.delegationId)) : null;
}
